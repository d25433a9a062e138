package dev.praetor.base.time;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Timers driven by a {@link ManualClock}, for tests and simulation. Tasks run on the thread that calls
 * {@link #advance}, ordered by due time and then by scheduling order. While a task runs, the clock shows its due time.
 * The lock is not held while a task runs.
 */
public final class ManualTimers implements Timers {

    private record Task(long dueNanos, long sequence, Runnable action) {}

    private final ManualClock clock;

    @GuardedBy("this")
    private final PriorityQueue<Task> waiting =
            new PriorityQueue<>(Comparator.comparingLong(Task::dueNanos).thenComparingLong(Task::sequence));

    @GuardedBy("this")
    private long sequence;

    public ManualTimers(ManualClock clock) {
        this.clock = clock;
    }

    @Override
    public synchronized Timeout schedule(Duration delay, Runnable action) {
        long delayNanos = delay.isNegative() ? 0 : delay.toNanos();
        Task task = new Task(clock.nanoTime() + delayNanos, sequence++, action);
        waiting.add(task);
        return () -> remove(task);
    }

    /** Advances the clock and runs the tasks that become due, including any that they schedule. */
    public void advance(Duration step) {
        long end = clock.nanoTime() + step.toNanos();
        for (Task task = pollDueAt(end); task != null; task = pollDueAt(end)) {
            moveTo(task.dueNanos());
            task.action().run();
        }
        moveTo(end);
    }

    /** Advances to the next due time and runs its tasks. Returns false if no task is scheduled. */
    public boolean advanceToNext() {
        long due;
        synchronized (this) {
            Task next = waiting.peek();
            if (next == null) {
                return false;
            }
            due = next.dueNanos();
        }
        advance(Duration.ofNanos(Math.max(0, due - clock.nanoTime())));
        return true;
    }

    /** Returns the number of scheduled tasks. */
    public synchronized int waiting() {
        return waiting.size();
    }

    private synchronized void remove(Task task) {
        waiting.remove(task);
    }

    private synchronized @Nullable Task pollDueAt(long nanos) {
        Task next = waiting.peek();
        if (next == null || next.dueNanos() > nanos) {
            return null;
        }
        return waiting.poll();
    }

    private void moveTo(long nanos) {
        long ahead = nanos - clock.nanoTime();
        if (ahead > 0) {
            clock.advance(Duration.ofNanos(ahead));
        }
    }
}
