package dev.praetor.client.watch;

import dev.praetor.client.PraetorException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Delivers the values of a watch to one consumer, one at a time, on an executor. A slow consumer gets the latest value
 * instead of a backlog. State is guarded by {@code this}.
 */
abstract class WatchReader<T> {

    private static final System.Logger LOG = System.getLogger("dev.praetor.client");

    private final Executor executor;
    private @Nullable Numbered<T> pending;
    private long newest;
    private long demand;
    private boolean running;
    private boolean ended;
    private boolean finished;
    private @Nullable PraetorException reason;

    /**
     * @param initialDemand the initial demand, in values
     */
    WatchReader(Executor executor, long initialDemand) {
        this.executor = executor;
        this.demand = initialDemand;
    }

    /** Consumes a value. Exceptions are logged. */
    abstract void consume(Numbered<T> value);

    /** Signals the end of the values. The reason is null if the watch was closed. */
    void finish(@Nullable PraetorException reason) {}

    /** Offers a value. It is ignored unless it is newer than the previous one. */
    final void offer(Numbered<T> value) {
        synchronized (this) {
            if (value.sequence() <= newest) {
                return;
            }
            newest = value.sequence();
            pending = value;
        }
        wake();
    }

    final void addDemand(long more) {
        synchronized (this) {
            demand = demand + more < 0 ? Long.MAX_VALUE : demand + more;
        }
        wake();
    }

    /** Ends delivery and drops any pending value. */
    final void end(@Nullable PraetorException endReason) {
        synchronized (this) {
            if (!ended) {
                ended = true;
                reason = endReason;
            }
        }
        wake();
    }

    /** Stops all signals, including the final one, after a cancellation. */
    final synchronized void mute() {
        ended = true;
        finished = true;
    }

    private void wake() {
        synchronized (this) {
            if (running || !hasWork()) {
                return;
            }
            running = true;
        }
        executor.execute(this::run);
    }

    private boolean hasWork() {
        return ended ? !finished : pending != null && demand > 0;
    }

    private void run() {
        while (true) {
            Numbered<T> value;
            synchronized (this) {
                if (!hasWork()) {
                    running = false;
                    return;
                }
                value = pending;
                pending = null;
                finished = ended;
                demand = demand == Long.MAX_VALUE ? demand : demand - 1;
            }
            try {
                if (finished) {
                    finish(reason);
                } else if (value != null) {
                    consume(value);
                }
            } catch (RuntimeException error) {
                LOG.log(System.Logger.Level.WARNING, "a listener failed", error);
            }
        }
    }
}
