package dev.praetor.cli.format;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** Compares two texts line by line, with Myers' O(ND) algorithm. */
public final class LineDiff {

    private static final int CONTEXT_LINES = 3;

    /** Bounds the search to 8 MB. Texts that differ in more lines are shown as removed and added in full. */
    private static final int MAX_EDITS = 2_000;

    private LineDiff() {}

    /** Returns the changed lines with some context. {@code ...} replaces the other lines. */
    public static List<String> withContext(List<String> before, List<String> after) {
        List<String> lines = full(before, after);
        BitSet shown = new BitSet();
        for (int i = 0; i < lines.size(); i++) {
            if (!lines.get(i).startsWith(" ")) {
                shown.set(Math.max(0, i - CONTEXT_LINES), i + CONTEXT_LINES + 1);
            }
        }
        List<String> result = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            if (shown.get(i)) {
                result.add(lines.get(i));
            } else if (!shown.isEmpty() && (i == 0 || shown.get(i - 1))) {
                result.add("  ...");
            }
        }
        return result;
    }

    /** Describes a result of {@link #full} without its text, such as {@code (2 lines added, 1 removed)}. */
    public static String counts(List<String> lines) {
        long added = lines.stream().filter(line -> line.startsWith("+")).count();
        long removed = lines.stream().filter(line -> line.startsWith("-")).count();
        return "(" + added + (added == 1 ? " line" : " lines") + " added, " + removed + " removed)";
    }

    /** Returns every line, prefixed with {@code "- "}, {@code "+ "} or two spaces. */
    public static List<String> full(List<String> before, List<String> after) {
        // Entry i of row d is the position in "before" that is reached by removing i lines and adding d - i.
        List<int[]> rows = new ArrayList<>();
        for (int edits = 0; edits <= MAX_EDITS; edits++) {
            int[] row = new int[edits + 1];
            for (int removed = 0; removed <= edits; removed++) {
                int x = edits == 0 ? 0 : afterEdit(rows.getLast(), removed);
                int y = x + edits - 2 * removed;
                while (x < before.size() && y < after.size() && before.get(x).equals(after.get(y))) {
                    x++;
                    y++;
                }
                if (x == before.size() && y == after.size()) {
                    return trace(before, after, rows, removed);
                }
                row[removed] = x;
            }
            rows.add(row);
        }
        List<String> lines = new ArrayList<>();
        before.forEach(line -> lines.add("- " + line));
        after.forEach(line -> lines.add("+ " + line));
        return lines;
    }

    /** Returns whether the furthest path with this many removals ends in a removal rather than an addition. */
    private static boolean endsInRemoval(int[] previous, int removed) {
        return removed == previous.length || (removed > 0 && previous[removed - 1] >= previous[removed]);
    }

    private static int afterEdit(int[] previous, int removed) {
        return endsInRemoval(previous, removed) ? previous[removed - 1] + 1 : previous[removed];
    }

    /** Follows the edits backwards from the end of both texts. */
    private static List<String> trace(List<String> before, List<String> after, List<int[]> rows, int totalRemoved) {
        List<String> lines = new ArrayList<>();
        int x = before.size();
        int y = after.size();
        int removed = totalRemoved;
        for (int[] previous : rows.reversed()) {
            for (int start = afterEdit(previous, removed); x > start; y--) {
                lines.add("  " + before.get(--x));
            }
            if (endsInRemoval(previous, removed)) {
                lines.add("- " + before.get(--x));
                removed--;
            } else {
                lines.add("+ " + after.get(--y));
            }
        }
        while (x > 0) {
            lines.add("  " + before.get(--x));
        }
        return lines.reversed();
    }
}
