package dev.praetor.server.leader;

import dev.praetor.base.time.Timers;
import java.time.Duration;
import java.util.concurrent.Executor;

/**
 * Schedules the next step of a periodic leader task. {@link #cancel} also discards steps and callbacks that are already
 * on their way, so a restarted task never runs two timer chains. Owned by the leader's executor.
 */
public final class TaskSchedule {

    private final Timers timers;
    private final Executor executor;
    private Timers.Timeout next = () -> {};
    private long generation;

    public TaskSchedule(Timers timers, Executor executor) {
        this.timers = timers;
        this.executor = executor;
    }

    /** Runs a step after a delay. A task schedules one step at a time. */
    public void after(Duration delay, Runnable step) {
        Executor callbacks = callbacks();
        next = timers.schedule(delay, () -> callbacks.execute(step));
    }

    /** Returns a thread-safe view of the leader's executor that drops its tasks after the next {@link #cancel}. */
    public Executor callbacks() {
        long started = generation;
        return step -> executor.execute(() -> {
            if (generation == started) {
                step.run();
            }
        });
    }

    public void cancel() {
        generation++;
        next.cancel();
    }
}
