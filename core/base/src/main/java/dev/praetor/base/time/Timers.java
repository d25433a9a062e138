package dev.praetor.base.time;

import java.time.Duration;

/**
 * Schedules delayed tasks. One implementation has its own thread; another follows a manual clock for tests and
 * simulation. Tasks run on the timer's thread and must not block, so longer work belongs on an executor.
 */
public interface Timers {

    /**
     * Runs the task once after a delay. A negative delay counts as zero. The real implementation has a resolution of 10
     * ms.
     */
    Timeout schedule(Duration delay, Runnable task);

    /** A handle to a scheduled task. */
    interface Timeout {

        /** Prevents the task from running unless it has already started. Idempotent and thread-safe. */
        void cancel();
    }
}
