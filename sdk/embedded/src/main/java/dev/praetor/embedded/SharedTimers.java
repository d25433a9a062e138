package dev.praetor.embedded;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.time.OwnedTimers;
import dev.praetor.base.time.Timers;
import java.time.Duration;

/**
 * One agent's view of shared timers, which it can close without affecting other agents. Closing waits for a running
 * task, which holds this object's lock. Thread-safe.
 */
final class SharedTimers implements OwnedTimers {

    private final Timers timers;

    @GuardedBy("this")
    private boolean closed;

    SharedTimers(Timers timers) {
        this.timers = timers;
    }

    @Override
    public Timeout schedule(Duration delay, Runnable task) {
        return timers.schedule(delay, () -> run(task));
    }

    private synchronized void run(Runnable task) {
        if (!closed) {
            task.run();
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
    }
}
