package dev.praetor.model.request;

import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.CallerToken;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Unsigned;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The options of every read (wire-rpc.md section 4).
 *
 * @param token the caller's secret; empty for the anonymous token
 * @param minQueryIndex if above 0, the query blocks until the result's index exceeds it
 * @param maxQueryTime how long to block; 0 or less for the default of 300 s; at most 600 s
 * @param allowStale whether any server may respond from its own state
 * @param requireConsistent whether the leader confirms its leadership first
 * @param useCache whether the agent may respond from its cache; servers ignore this and the next four fields
 * @param maxStaleDuration how stale a response may be before the agent retries on the leader
 * @param maxAge the maximum age of a cached response
 * @param staleIfError how much older it may be if the servers are unreachable
 * @param filter a bexpr expression; empty for all
 * @param allowNotModifiedResponse whether a blocking query may omit unchanged data
 * @param at the past point to read at, as the client wrote it; null for the latest state
 * @param minAppliedIndex the index that the responding server must have applied; null for any
 */
@GoStruct("QueryOptions")
public record QueryOptions(
        @CallerToken String token,
        @Unsigned long minQueryIndex,
        Duration maxQueryTime,
        boolean allowStale,
        boolean requireConsistent,
        boolean useCache,
        Duration maxStaleDuration,
        Duration maxAge,
        boolean mustRevalidate,
        Duration staleIfError,
        String filter,
        boolean allowNotModifiedResponse,
        @Addition @Nullable String at,
        @Addition @Nullable MinIndex minAppliedIndex) {

    /** Omits the token. */
    @Override
    public String toString() {
        return "QueryOptions[minQueryIndex=" + Long.toUnsignedString(minQueryIndex) + ", filter=" + filter + "]";
    }
}
