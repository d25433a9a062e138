package dev.praetor.consensus.jraft;

import dev.praetor.base.time.Backoff;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * Decides when an unreachable or stuck leader transfers its leadership, and to which server.
 *
 * <p>A transfer can fail every time: if the followers cannot open any connection, they cannot collect votes either, and
 * the same leader is elected again. Each attempt interrupts the clients that reach it directly, so the wait doubles
 * after a failure. Not thread-safe; the caller supplies the time.
 */
final class HandoverPolicy {

    private static final int MIN_CHECKS = 3;

    /** Followers first connect to a new leader for these checks, and TLS takes seconds in a cold JVM. */
    private static final Duration MIN_OUTAGE = Duration.ofSeconds(5);

    /** Limits the wait to about five minutes. */
    private static final Backoff BACKOFF = new Backoff(MIN_OUTAGE, Duration.ofSeconds(320));

    /** The number of consecutive failed checks, which began in {@link #term} at {@link #sinceNanos}. */
    private int failedChecks;

    private long term;
    private long sinceNanos;

    /** Outlasts terms, because a failed transfer usually ends one. */
    private int failedTransfers;

    private Map<String, Long> previouslyWaiting = Map.of();

    /**
     * Returns whether a quorum has been waiting for entries since the previous check, and has received none.
     *
     * @param waiting the last indexes of that quorum by ID, or none. Its members may differ from check to check
     */
    boolean isStuck(Map<String, Long> waiting) {
        Map<String, Long> before = previouslyWaiting;
        previouslyWaiting = waiting;
        return !Collections.disjoint(before.keySet(), waiting.keySet())
                && waiting.entrySet().stream()
                        .allMatch(voter -> before.getOrDefault(voter.getKey(), voter.getValue())
                                .equals(voter.getValue()));
    }

    /** Returns the voters with the longest log, because the rest would not get their votes. */
    static List<String> electable(Map<String, Long> lastIndexes) {
        long longest = Collections.max(lastIndexes.values());
        return lastIndexes.entrySet().stream()
                .filter(voter -> voter.getValue() == longest)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Records a check that found no fault. */
    void checkPassed() {
        failedChecks = 0;
        failedTransfers = 0;
    }

    /** Records a failed check, and returns whether a transfer is due. */
    boolean checkFailed(long checkedTerm, long nowNanos) {
        if (failedChecks == 0 || checkedTerm != term) {
            failedChecks = 0;
            term = checkedTerm;
            sinceNanos = nowNanos;
        }
        failedChecks++;
        long wait = BACKOFF.exact(failedTransfers + 1L).toNanos();
        return failedChecks >= MIN_CHECKS && nowNanos - sinceNanos >= wait;
    }

    /** Chooses another voter after each failure, in case one is too far behind or cannot collect votes. */
    String successor(List<String> candidates) {
        return candidates.stream().sorted().toList().get(failedTransfers % candidates.size());
    }

    void transferFailed() {
        failedChecks = 0;
        failedTransfers++;
    }
}
