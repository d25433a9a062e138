package dev.praetor.server.suspicion;

import dev.praetor.state.catalog.CheckKey;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Predicate;

/** The checks that may be about to fail. Pure: times are monotonic nanoseconds from the caller, which serializes the calls. */
final class Doubts {

    static final Duration FIRST_DELAY = Duration.ofMillis(200);

    /** How long a false suspicion is remembered. */
    static final Duration MEMORY = Duration.ofMinutes(10);

    private static final int MAX_DOUBLINGS = 9;

    private record Doubt(long countsFrom, long endsAt) {}

    private record Mistakes(int count, long lastAt) {}

    private final Map<CheckKey, Doubt> open = new LinkedHashMap<>();

    /** The oldest first. */
    private final SequencedMap<CheckKey, Mistakes> mistakes = new LinkedHashMap<>();

    /** Starts a doubt, or renews its lease. */
    void raise(CheckKey check, Duration lease, long now) {
        while (!mistakes.isEmpty() && now - mistakes.firstEntry().getValue().lastAt() > MEMORY.toNanos()) {
            mistakes.pollFirstEntry();
        }
        Doubt doubt = open.get(check);
        long countsFrom = doubt == null ? now + (FIRST_DELAY.toNanos() << mistakesOf(check)) : doubt.countsFrom();
        open.put(check, new Doubt(countsFrom, now + lease.toNanos()));
    }

    /** Continues the doubt behind a stored mark. */
    void adopt(CheckKey check, Duration lease, long now) {
        open.put(check, new Doubt(now, now + lease.toNanos()));
    }

    /** Replaces the lease of a doubt, if there is one. */
    void expireIn(CheckKey check, Duration lease, long now) {
        open.computeIfPresent(check, (_, doubt) -> new Doubt(doubt.countsFrom(), now + lease.toNanos()));
    }

    /** Ends a doubt that has proved wrong. */
    void refute(CheckKey check, long now) {
        Doubt doubt = open.remove(check);
        if (doubt != null && now - doubt.countsFrom() >= 0) {
            mistakes.putLast(check, new Mistakes(Math.min(mistakesOf(check) + 1, MAX_DOUBLINGS), now));
        }
    }

    private int mistakesOf(CheckKey check) {
        Mistakes earlier = mistakes.get(check);
        return earlier == null ? 0 : earlier.count();
    }

    /**
     * Drops the doubts that have ended, and returns those that count. The oldest come first, so that a new one displaces no mark.
     *
     * @param settled whether a check has failed or is gone
     */
    List<CheckKey> counting(Predicate<CheckKey> settled, long now) {
        open.entrySet().removeIf(entry -> now - entry.getValue().endsAt() >= 0 || settled.test(entry.getKey()));
        return open.entrySet().stream()
                .filter(entry -> now - entry.getValue().countsFrom() >= 0)
                .sorted(Comparator.comparingLong(entry -> entry.getValue().countsFrom() - now))
                .map(Map.Entry::getKey)
                .toList();
    }

    boolean isEmpty() {
        return open.isEmpty();
    }
}
