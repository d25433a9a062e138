package dev.praetor.model.filter;

/**
 * Estimates the memory of a compiled filter from its text, without parsing it. Repetitions make a short regular
 * expression compile to megabytes.
 */
public final class FilterSize {

    private static final String OPERATOR = "matches";
    private static final int CHARACTER_BYTES = 32;
    private static final int STATE_BYTES = 96;

    /** The most states that {@link RegexpBounds} lets repetitions add to one regular expression. */
    private static final long MAX_ADDED_STATES = 4000;

    /** {@link PatternBudget} allows a filter this many times as much. */
    private static final int MAX_LARGE_PATTERNS = 10;

    private FilterSize() {}

    /** The estimate in bytes. It errs on the high side, and the text may contain more than the filter. */
    public static long of(String text) {
        long size = (long) CHARACTER_BYTES * text.length();
        int patterns = 0;
        for (int at = text.indexOf(OPERATOR); at >= 0; at = text.indexOf(OPERATOR, at + 1)) {
            patterns++;
        }
        if (patterns == 0) {
            return size;
        }
        long added = Math.min(
                MAX_ADDED_STATES * Math.min(patterns, MAX_LARGE_PATTERNS), text.length() * (expansion(text) - 1));
        return size + STATE_BYTES * (text.length() + added);
    }

    /** An upper bound on the number of states that one character compiles to. */
    private static long expansion(String text) {
        long product = 1;
        for (int at = 0; at + 1 < text.length() && product < MAX_ADDED_STATES; at++) {
            char character = text.charAt(at);
            // A Unicode class, or an escape in a quoted string that may spell one or a repetition.
            if (character == '\\' && "pPxuU01".indexOf(text.charAt(at + 1)) >= 0) {
                return MAX_ADDED_STATES;
            }
            if (character == '{') {
                product *= repetitions(text, at + 1);
            }
        }
        return product;
    }

    private static long repetitions(String text, int from) {
        long max = 1;
        long number = 0;
        for (int at = from; at < text.length() && max < MAX_ADDED_STATES; at++) {
            char character = text.charAt(at);
            if (character != ',' && (character < '0' || character > '9')) {
                break;
            }
            number = character == ',' ? 0 : number * 10 + character - '0';
            max = Math.max(max, number);
        }
        return max;
    }
}
