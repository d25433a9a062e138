package dev.praetor.server.failing;

import dev.praetor.base.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/** The failing entries of all leader tasks on one server. Empty on a follower. Thread-safe. */
public final class FailingEntries {
    private final Clock clock;
    private final BooleanSupplier isLeader;

    /** Only the tasks that have failures, so that a task needs no deregistration. */
    private final Set<Failures> failing = ConcurrentHashMap.newKeySet();

    /** An entry for which some work, such as {@code replication}, keeps failing. */
    public record Failure(String work, Subject subject, String error) {}

    /** @param isLeader false from the moment that the server starts to stop or loses its leadership; must not block */
    public FailingEntries(Clock clock, BooleanSupplier isLeader) {
        this.isLeader = isLeader;
        this.clock = clock;
    }

    /**
     * Returns a new record for one task, which must clear it when it stops.
     *
     * @param work what the task does with an entry, such as {@code replication}; any operator may read it
     */
    public Failures of(String work) {
        return new Failures(work, clock, isLeader, failing);
    }

    /** Returns the entries that have been failing for more than a moment, in a stable order. */
    public List<Failure> lasting() {
        return failing.stream()
                .flatMap(task -> task.lasting().stream())
                .sorted(Comparator.comparing(Failure::work)
                        .thenComparing(failure -> failure.subject().description()))
                .toList();
    }
}
