package dev.praetor.agent.cache;

import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.request.QueryOptions;
import java.time.Duration;

/** Freshness and expiry rules for cached responses. Pure. */
final class Freshness {

    /** An entry expires after this long without a read (semantics.md, end of section 1). */
    static final Duration IDLE_EXPIRY = Duration.ofDays(3);

    /** The wait time of a background blocking query. Also the default and maximum wait time of a reader. */
    static final Duration BACKGROUND_WAIT = Duration.ofMinutes(10);

    private Freshness() {}

    /** Whether a response with this index satisfies a blocking query. Indexes are unsigned. */
    static boolean isAfter(long index, long minimum) {
        return minimum == 0 || Long.compareUnsigned(index, minimum) > 0;
    }

    /**
     * Whether a response of this age can be served without revalidation. Without {@code max-age}, any age is accepted.
     */
    static boolean isFresh(QueryOptions options, Duration age) {
        return !options.mustRevalidate() && (options.maxAge().isZero() || age.compareTo(options.maxAge()) <= 0);
    }

    /** Whether {@code stale-if-error} allows a response of this age to be served when the servers are unavailable. */
    static boolean allowsStaleOnError(QueryOptions options, Duration age) {
        return !options.mustRevalidate()
                && options.staleIfError().isPositive()
                && age.compareTo(options.maxAge().plus(options.staleIfError())) <= 0;
    }

    /** Returns how long a blocking reader waits for a newer response. */
    static Duration timeout(QueryOptions options) {
        Duration requested = options.maxQueryTime();
        return requested.isPositive() && requested.compareTo(BACKGROUND_WAIT) < 0 ? requested : BACKGROUND_WAIT;
    }

    /** Whether an error means that the token lacks read permission, so its cached response must be discarded. */
    static boolean revokesAccess(Throwable cause) {
        return ErrorCode.of(cause).revokesAccess();
    }
}
