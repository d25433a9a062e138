package dev.praetor.client.time;

import java.time.Duration;
import java.util.concurrent.Executor;

/**
 * The client's event loop. All state that changes with responses or timers is confined to it and needs no locks. Tasks
 * must not block.
 *
 * <p>It is also the client's only clock, so tests can skip ahead in time.
 */
public interface ClientThread extends Executor {

    /** Returns monotonic time in nanoseconds, from an arbitrary origin. */
    long nanoTime();

    /** Runs a task on this thread after a delay. */
    Timer after(Duration delay, Runnable task);

    /** A scheduled task. */
    interface Timer {

        /** Prevents the task from starting. */
        void cancel();
    }

    /** Returns the time elapsed since an earlier {@link #nanoTime}. */
    default Duration since(long nanoTime) {
        return Duration.ofNanos(nanoTime() - nanoTime);
    }
}
