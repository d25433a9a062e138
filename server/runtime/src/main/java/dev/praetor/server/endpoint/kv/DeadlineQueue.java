package dev.praetor.server.endpoint.kv;

import dev.praetor.state.kv.Deadline;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The deadlines of keys, in the order in which they become due. Those written in the current term run on the monotonic
 * clock, so setting the wall clock does not move them. For inherited ones, only the wall time is known. Not thread-safe.
 */
final class DeadlineQueue {

    private record Timed(long dueNanos, Deadline deadline) {}

    private static final Comparator<Deadline> ORDER =
            Comparator.comparingLong(Deadline::millis).thenComparing(Deadline::key);

    private final NavigableSet<Deadline> inherited = new TreeSet<>(ORDER);
    private final NavigableSet<Timed> timed =
            new TreeSet<>(Comparator.comparingLong(Timed::dueNanos).thenComparing(Timed::deadline, ORDER));
    private final Map<Deadline, Timed> byDeadline = new HashMap<>();

    void inherit(List<Deadline> deadlines) {
        inherited.addAll(deadlines);
    }

    void add(Deadline deadline, long dueNanos) {
        remove(deadline);
        Timed entry = new Timed(dueNanos, deadline);
        timed.add(entry);
        byDeadline.put(deadline, entry);
    }

    void remove(Deadline deadline) {
        inherited.remove(deadline);
        Timed entry = byDeadline.remove(deadline);
        if (entry != null) {
            timed.remove(entry);
        }
    }

    boolean isEmpty() {
        return inherited.isEmpty() && timed.isEmpty();
    }

    /** Returns the milliseconds until the next deadline; at most 0 if one is due. */
    long millisUntilDue(long wallMillis, long nanos) {
        return Math.min(
                inherited.isEmpty() ? Long.MAX_VALUE : inherited.first().millis() - wallMillis,
                timed.isEmpty() ? Long.MAX_VALUE : Math.ceilDiv(timed.first().dueNanos() - nanos, 1_000_000));
    }

    List<Deadline> due(long wallMillis, long nanos, int limit) {
        return Stream.concat(
                        inherited.stream().takeWhile(deadline -> deadline.millis() <= wallMillis),
                        timed.stream()
                                .takeWhile(entry -> entry.dueNanos() <= nanos)
                                .map(Timed::deadline))
                .limit(limit)
                .toList();
    }
}
