package dev.praetor.base.time;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import org.jspecify.annotations.Nullable;

/**
 * A task of a {@link TimerLoop}. Its action is taken exactly once, by the loop or by cancellation, after which the task
 * retains nothing. Thread-safe; {@link #next} is written by the scheduling thread and then used only by the loop.
 */
final class WaitingTask implements Timers.Timeout {

    private static final VarHandle ACTION;

    static {
        try {
            ACTION = MethodHandles.lookup().findVarHandle(WaitingTask.class, "action", Runnable.class);
        } catch (ReflectiveOperationException cause) {
            throw new ExceptionInInitializerError(cause);
        }
    }

    /** When to run, in nanoseconds on the loop's clock. */
    final long dueNanos;

    /** The previously added task, until the loop moves this one into its heap. */
    @Nullable
    WaitingTask next;

    private final TimerLoop loop;
    private volatile @Nullable Runnable action;

    WaitingTask(TimerLoop loop, long dueNanos, Runnable action) {
        this.loop = loop;
        this.dueNanos = dueNanos;
        this.action = action;
    }

    /** Returns the action to the first caller, and {@code null} afterwards. */
    @Nullable
    Runnable take() {
        return (Runnable) ACTION.getAndSet(this, null);
    }

    /** Whether the task has been run or canceled. */
    boolean isTaken() {
        return action == null;
    }

    @Override
    public void cancel() {
        if (take() != null) {
            loop.cancelled();
        }
    }
}
