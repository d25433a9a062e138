package dev.praetor.cli.command.snapshot;

import dev.praetor.base.json.JsonText;
import dev.praetor.model.snapshot.SnapshotMeta;
import dev.praetor.model.wire.JsonWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

/** Formats the output of {@code snapshot inspect} as tables or JSON (cli.md section 2.5). */
final class InspectReport {

    private static final int PADDING = 6;
    private static final String[] UNITS = {"KB", "MB", "GB", "TB"};

    private final SnapshotMeta meta;
    private final SnapshotStats stats;

    InspectReport(SnapshotMeta meta, SnapshotStats stats) {
        this.meta = meta;
        this.stats = stats;
    }

    String pretty() {
        StringBuilder out = new StringBuilder();
        line(out, "ID", meta.id());
        line(out, "Size", Long.toString(meta.size()));
        line(out, "Index", Long.toUnsignedString(meta.index()));
        line(out, "Term", Long.toUnsignedString(meta.term()));
        line(out, "Version", Long.toString(meta.version()));
        table(out, "Type", stats.types(), stats.total());
        if (!stats.keys().isEmpty()) {
            table(out, "Key Name", stats.keys(), stats.keyTotal());
        }
        return out.toString();
    }

    private static void line(StringBuilder out, String name, String value) {
        out.append(' ')
                .append(padded(name, "Version".length() + PADDING))
                .append(value)
                .append('\n');
    }

    private static void table(StringBuilder out, String title, List<SnapshotStats.Row> rows, long total) {
        int nameWidth = Math.max(title.length(), "Total".length());
        int countWidth = "Count".length();
        for (SnapshotStats.Row row : rows) {
            nameWidth = Math.max(nameWidth, width(row.name().utf8()));
            countWidth = Math.max(countWidth, Long.toString(row.count()).length());
        }
        nameWidth += PADDING;
        countWidth += PADDING;
        out.append('\n');
        row(out, nameWidth, countWidth, title, "Count", "Size");
        row(out, nameWidth, countWidth, "----", "----", "----");
        for (SnapshotStats.Row row : rows) {
            row(out, nameWidth, countWidth, row.name().utf8(), Long.toString(row.count()), size(row.sum()));
        }
        row(out, nameWidth, countWidth, "----", "----", "----");
        row(out, nameWidth, countWidth, "Total", "", size(total));
    }

    private static void row(StringBuilder out, int nameWidth, int countWidth, String name, String count, String size) {
        out.append(' ')
                .append(padded(name, nameWidth))
                .append(padded(count, countWidth))
                .append(size)
                .append('\n');
    }

    private static int width(String text) {
        return text.codePointCount(0, text.length());
    }

    private static String padded(String text, int width) {
        return text + " ".repeat(Math.max(0, width - width(text)));
    }

    /** Formats a size with one decimal place, omitted if it is zero. */
    static String size(long bytes) {
        if (bytes < 1024) {
            return bytes == 0 ? "0" : bytes + "B";
        }
        double value = bytes;
        int unit = -1;
        while (value >= 1024 && unit < UNITS.length - 1) {
            value /= 1024;
            unit++;
        }
        String text = String.format(Locale.ROOT, "%.1f", value);
        return (text.endsWith(".0") ? text.substring(0, text.length() - 2) : text) + UNITS[unit];
    }

    /** Returns the report as JSON, indented by three spaces. */
    String json() {
        StringBuilder out = new StringBuilder("{\n   \"Meta\": {\n      \"ID\": ");
        JsonText.quote(out, meta.id());
        out.append(",\n      \"Size\": ").append(meta.size());
        out.append(",\n      \"Index\": ").append(Long.toUnsignedString(meta.index()));
        out.append(",\n      \"Term\": ").append(Long.toUnsignedString(meta.term()));
        out.append(",\n      \"Version\": ").append(meta.version()).append("\n   },\n   \"Stats\": ");
        rows(out, stats.types(), "[]");
        out.append(",\n   \"StatsKV\": ");
        rows(out, stats.keys(), "null");
        out.append(",\n   \"TotalSize\": ").append(stats.total());
        out.append(",\n   \"TotalSizeKV\": ").append(stats.keyTotal());
        return out.append("\n}\n").toString();
    }

    private static void rows(StringBuilder out, List<SnapshotStats.Row> rows, String emptyValue) {
        if (rows.isEmpty()) {
            out.append(emptyValue);
            return;
        }
        String separator = "[";
        for (SnapshotStats.Row row : rows) {
            out.append(separator).append("\n      {\n         \"Name\": ");
            JsonWriter name = new JsonWriter();
            name.rawString(row.name());
            out.append(new String(name.toByteArray(), StandardCharsets.UTF_8));
            out.append(",\n         \"Sum\": ").append(row.sum());
            out.append(",\n         \"Count\": ").append(row.count()).append("\n      }");
            separator = ",";
        }
        out.append("\n   ]");
    }
}
