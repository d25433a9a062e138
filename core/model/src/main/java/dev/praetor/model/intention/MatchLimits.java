package dev.praetor.model.intention;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Limits of an intention match. Wildcard intentions appear once per name, so an unbounded request could multiply them
 * until the heap is full.
 */
public final class MatchLimits {

    public static final int MAX_NAMES = 1_024;

    /** The UTF-8 length of all names together. */
    public static final int MAX_NAME_BYTES = 128 * 1024;

    /**
     * The encoded size of all second and later copies of intentions in a result. A match for one name has no copies, so
     * it always fits.
     */
    public static final int MAX_REPEATED_BYTES = 4 * 1024 * 1024;

    public static final String RESULT_TOO_LARGE = "intention match result repeats more than " + MAX_REPEATED_BYTES
            + " bytes of intentions; request fewer names at a time";

    private MatchLimits() {}

    /** The error message if the names exceed a limit, else an empty string. */
    public static String violation(List<String> names) {
        if (names.size() > MAX_NAMES) {
            return "intention match has " + names.size() + " names, the limit is " + MAX_NAMES;
        }
        long bytes = names.stream()
                .mapToLong(name -> name.getBytes(StandardCharsets.UTF_8).length)
                .sum();
        return bytes > MAX_NAME_BYTES
                ? "intention match has " + bytes + " bytes of names, the limit is " + MAX_NAME_BYTES
                : "";
    }
}
