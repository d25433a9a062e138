package dev.praetor.cli.format;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** A table of left-aligned columns separated by two spaces. The last column is not padded. Not thread-safe. */
public final class Table {

    private final List<List<String>> rows = new ArrayList<>();

    public Table row(String... cells) {
        rows.add(List.of(cells));
        return this;
    }

    /** Returns a copy with {@code change} applied to every cell. */
    public Table withCells(UnaryOperator<String> change) {
        Table changed = new Table();
        rows.forEach(row -> changed.rows.add(row.stream().map(change).toList()));
        return changed;
    }

    /** Renders the table in the wider layout of {@link TabbedText}, ending each row with a newline. */
    public String tabbed() {
        String text = rows.stream().map(row -> String.join("\t", row) + "\n").collect(Collectors.joining());
        return new String(TabbedText.expand(text.getBytes(StandardCharsets.UTF_8)), StandardCharsets.UTF_8);
    }

    /** Renders the table, ending each row with a newline. */
    @Override
    public String toString() {
        List<Integer> widths = new ArrayList<>();
        for (List<String> row : rows) {
            for (int column = 0; column < row.size(); column++) {
                int width = row.get(column).codePointCount(0, row.get(column).length());
                if (column == widths.size()) {
                    widths.add(width);
                } else {
                    widths.set(column, Math.max(widths.get(column), width));
                }
            }
        }
        StringBuilder out = new StringBuilder();
        for (List<String> row : rows) {
            for (int column = 0; column < row.size(); column++) {
                String cell = row.get(column);
                out.append(cell);
                if (column < row.size() - 1) {
                    out.append(" ".repeat(widths.get(column) - cell.codePointCount(0, cell.length()) + 2));
                }
            }
            out.append('\n');
        }
        return out.toString();
    }
}
