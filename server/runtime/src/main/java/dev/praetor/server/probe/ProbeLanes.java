package dev.praetor.server.probe;

import dev.praetor.base.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;

/**
 * Limits concurrent probes so that slow targets cannot starve the others. A job whose last run was slow waits in a
 * separate lane. When jobs are waiting for the fast lane, runs that have turned slow there are aborted and repeated in
 * the slow lane. Guarded by the worker's lock.
 *
 * @param <J> a job, which is queued or running at most once
 */
final class ProbeLanes<J> {

    static final int FAST_SLOTS = 512;
    static final int SLOW_SLOTS = 1024;
    static final Duration SLOW_AFTER = Duration.ofSeconds(1);

    private final Clock clock;
    private final Function<J, Runnable> starter;
    private final Lane fast = new Lane(FAST_SLOTS);
    private final Lane slow = new Lane(SLOW_SLOTS);
    private final Set<J> slowJobs = new HashSet<>();

    private enum Phase {
        RUNNING,
        PREEMPTED,
        REMOVED
    }

    private record Run(long startedNanos, Runnable abort, Phase phase) {

        Run aborted(Phase reason) {
            abort.run();
            return new Run(startedNanos, abort, reason);
        }
    }

    private final class Lane {
        final int slots;
        final SequencedSet<J> waiting = new LinkedHashSet<>();
        final Map<J, Run> running = new HashMap<>();

        Lane(int slots) {
            this.slots = slots;
        }

        void fill() {
            while (running.size() < slots && !waiting.isEmpty()) {
                J job = waiting.removeFirst();
                running.put(job, new Run(clock.nanoTime(), starter.apply(job), Phase.RUNNING));
            }
        }

        void remove(J job) {
            waiting.remove(job);
            running.computeIfPresent(job, (_, run) -> run.aborted(Phase.REMOVED));
        }
    }

    /** @param starter starts a run and returns the action that aborts it; every run must end in {@link #finish} */
    ProbeLanes(Clock clock, Function<J, Runnable> starter) {
        this.clock = clock;
        this.starter = starter;
    }

    void submit(J job) {
        Lane lane = slowJobs.contains(job) ? slow : fast;
        lane.waiting.add(job);
        lane.fill();
    }

    /** Frees a run's slot, and returns whether its result is valid. */
    boolean finish(J job) {
        Lane lane = fast.running.containsKey(job) ? fast : slow;
        Run run = Objects.requireNonNull(lane.running.remove(job));
        if (run.phase() != Phase.REMOVED && isSlow(run)) {
            slowJobs.add(job);
        } else {
            slowJobs.remove(job);
        }
        if (run.phase() == Phase.PREEMPTED) {
            submit(job);
        }
        lane.fill();
        return run.phase() == Phase.RUNNING;
    }

    /** Makes room in the fast lane if jobs are waiting for it. Call it several times per second. */
    void preemptSlowRuns() {
        if (!fast.waiting.isEmpty()) {
            fast.running.replaceAll(
                    (_, run) -> run.phase() == Phase.RUNNING && isSlow(run) ? run.aborted(Phase.PREEMPTED) : run);
        }
    }

    /** Passes each running job to an action, with the nanoseconds since its start. */
    void forEachRunning(ObjLongConsumer<J> action) {
        long now = clock.nanoTime();
        for (Lane lane : List.of(fast, slow)) {
            lane.running.forEach((job, run) -> {
                if (run.phase() == Phase.RUNNING) {
                    action.accept(job, now - run.startedNanos());
                }
            });
        }
    }

    void remove(J job) {
        fast.remove(job);
        slow.remove(job);
        slowJobs.remove(job);
    }

    private boolean isSlow(Run run) {
        return clock.nanoTime() - run.startedNanos() >= SLOW_AFTER.toNanos();
    }
}
