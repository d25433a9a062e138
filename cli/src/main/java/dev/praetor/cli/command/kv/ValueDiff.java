package dev.praetor.cli.command.kv;

import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoQuote;
import dev.praetor.cli.format.LineDiff;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Describes how a value changes, for a plan that may end up in a CI log. Pure. */
final class ValueDiff {

    private static final String BYTE_ORDER_MARK = "\ufeff";

    private ValueDiff() {}

    /** Returns the removed and added lines or only their number, and notes for changes that lines do not show. */
    static List<String> lines(Bytes before, Bytes after, boolean withText) {
        String from = text(before);
        String to = text(after);
        if (from == null || to == null) {
            return List.of("(not UTF-8 text: " + before.length() + " -> " + after.length() + " bytes)");
        }
        List<String> changed = LineDiff.full(split(from), split(to)).stream()
                .filter(line -> !line.startsWith(" "))
                .toList();
        List<String> lines = new ArrayList<>();
        if (withText) {
            changed.forEach(line -> lines.add(escape(line)));
        } else if (!changed.isEmpty()) {
            lines.add(LineDiff.counts(changed));
        }
        if (from.isEmpty() || to.isEmpty()) {
            return List.copyOf(lines);
        }
        note(lines, from.startsWith(BYTE_ORDER_MARK), to.startsWith(BYTE_ORDER_MARK), "a byte order mark");
        note(lines, from.contains("\r\n"), to.contains("\r\n"), "CRLF line endings");
        note(lines, from.endsWith("\n"), to.endsWith("\n"), "a final line ending");
        return lines.isEmpty() ? List.of("(only line endings change)") : List.copyOf(lines);
    }

    /** Returns null for binary data, which includes UTF-16. */
    static @Nullable String text(Bytes value) {
        String text = value.utf8();
        return text.indexOf('\0') < 0 && Bytes.of(text).equals(value) ? text : null;
    }

    private static List<String> split(String text) {
        return text.substring(text.startsWith(BYTE_ORDER_MARK) ? 1 : 0).lines().toList();
    }

    private static void note(List<String> lines, boolean before, boolean after, String trait) {
        if (before != after) {
            lines.add("(" + (after ? "adds " : "removes ") + trait + ")");
        }
    }

    /** Makes control characters and invisible spaces visible. */
    private static String escape(String line) {
        StringBuilder escaped = new StringBuilder(line.length());
        line.codePoints().forEach(character -> {
            if (character == '\t' || GoQuote.isPrintable(character)) {
                escaped.appendCodePoint(character);
            } else {
                String quoted = GoQuote.quote(Character.toString(character));
                escaped.append(quoted, 1, quoted.length() - 1);
            }
        });
        return escaped.toString();
    }
}
