package dev.praetor.state.search;

import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds a word with one typo: a missing, extra or wrong character, or two adjacent characters swapped. Uses the bitap
 * algorithm, so the time is linear in the input. Ignores ASCII case. Immutable.
 */
final class TypoMatcher {

    /** Shorter words would match too much, and a different digit means a different address or node, not a typo. */
    private static final Pattern ELIGIBLE = Pattern.compile("[A-Za-z_./-]{5,64}");

    /** For each byte, the positions in the word that hold it. */
    private final long[] positions = new long[256];

    private final long lastPosition;

    private TypoMatcher(String word) {
        String lower = word.toLowerCase(Locale.ROOT);
        for (int i = 0; i < lower.length(); i++) {
            positions[lower.charAt(i)] |= 1L << i;
            positions[Character.toUpperCase(lower.charAt(i))] |= 1L << i;
        }
        lastPosition = 1L << (lower.length() - 1);
    }

    /** Returns {@code null} for a word that must match exactly. */
    static @Nullable TypoMatcher of(String word) {
        return ELIGIBLE.matcher(word).matches() ? new TypoMatcher(word) : null;
    }

    boolean occursIn(byte[] text, int from) {
        // Bit i is set if the first i + 1 characters of the word end at the current offset.
        long exact = 0;
        long withTypo = 1;
        long earlierExact = 0;
        long previous = 0;
        for (int at = from; at < text.length; at++) {
            long current = positions[text[at] & 0xff];
            long nextExact = advance(exact) & current;
            long swapped = ((advance(earlierExact) & current) << 1) & previous;
            long extraWrongOrMissing = exact | advance(exact) | advance(nextExact);
            withTypo = (advance(withTypo) & current) | extraWrongOrMissing | swapped;
            if ((withTypo & lastPosition) != 0) {
                return true;
            }
            earlierExact = exact;
            exact = nextExact;
            previous = current;
        }
        return false;
    }

    private static long advance(long state) {
        return (state << 1) | 1;
    }
}
