package dev.praetor.state.search;

import org.jspecify.annotations.Nullable;

/** The quality of a match, best first. */
enum MatchQuality {
    /** An exact match. */
    EQUAL,
    /** A prefix match. */
    BEGINNING,
    /** A match at the start of a word. */
    WORD,
    /** A match anywhere else. */
    INSIDE,
    /** A match with a typo. */
    APPROXIMATE;

    /** Returns the better of two; {@code null} means no match. */
    static @Nullable MatchQuality better(@Nullable MatchQuality one, @Nullable MatchQuality other) {
        if (one == null || other == null) {
            return one == null ? other : one;
        }
        return one.compareTo(other) <= 0 ? one : other;
    }
}
