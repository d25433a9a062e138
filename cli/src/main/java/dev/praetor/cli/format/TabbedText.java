package dev.praetor.cli.format;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Expands tabs into aligned columns, as Consul does for a key's details, including tabs inside the value. A column is
 * made of the tab-terminated cells in adjacent lines, and is six spaces wider than its widest cell.
 */
public final class TabbedText {

    private static final int GAP = 6;

    private TabbedText() {}

    /** Returns the text with tabs expanded. A form feed ends the line and all columns. */
    public static byte[] expand(byte[] text) {
        ByteArrayOutputStream out = new ByteArrayOutputStream(text.length);
        List<List<byte[]>> block = new ArrayList<>();
        List<byte[]> line = new ArrayList<>();
        int start = 0;
        for (int at = 0; at < text.length; at++) {
            byte b = text[at];
            boolean ends = b == '\n' || b == '\f';
            if (!ends && b != '\t' && b != 0x0b) {
                continue;
            }
            line.add(Arrays.copyOfRange(text, start, at));
            start = at + 1;
            if (ends) {
                block.add(line);
                line = new ArrayList<>();
            }
            if (b == '\f') {
                write(block, out);
                out.write('\n');
                block.clear();
            }
        }
        line.add(Arrays.copyOfRange(text, start, text.length));
        block.add(line);
        write(block, out);
        return out.toByteArray();
    }

    private static void write(List<List<byte[]>> block, ByteArrayOutputStream out) {
        // The columns that continue from the previous line. Each is measured once, in its first line.
        List<Integer> widths = new ArrayList<>();
        for (int row = 0; row < block.size(); row++) {
            if (row > 0) {
                out.write('\n');
            }
            List<byte[]> cells = block.get(row);
            int columns = cells.size() - 1;
            widths.subList(Math.min(columns, widths.size()), widths.size()).clear();
            for (int column = 0; column < columns; column++) {
                if (column == widths.size()) {
                    widths.add(width(block, row, column));
                }
                byte[] cell = cells.get(column);
                out.writeBytes(cell);
                out.writeBytes(" ".repeat(widths.get(column) - width(cell)).getBytes(StandardCharsets.UTF_8));
            }
            out.writeBytes(cells.getLast());
        }
    }

    /** Returns the width of a column that starts in the row {@code first}. */
    private static int width(List<List<byte[]>> block, int first, int column) {
        int width = 0;
        for (int at = first; at < block.size() && block.get(at).size() - 1 > column; at++) {
            width = Math.max(width, width(block.get(at).get(column)) + GAP);
        }
        return width;
    }

    /** Counts characters, with each invalid UTF-8 byte counting as one. */
    private static int width(byte[] text) {
        String decoded = new String(text, StandardCharsets.UTF_8);
        return decoded.codePointCount(0, decoded.length());
    }
}
