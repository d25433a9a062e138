package dev.praetor.embedded;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.OwnedTimers;
import java.time.Duration;
import java.util.Comparator;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/**
 * A clock that follows the system clock and can be advanced, together with its timers. Tasks run sequentially on a
 * dedicated thread, ordered by due time. Thread-safe. The lock is not held while a task runs.
 */
final class AdvanceableClock implements Clock, OwnedTimers {

    private static final long NANOS_PER_MILLI = 1_000_000;

    private record Task(long due, long sequence, Runnable action) {}

    @GuardedBy("this")
    private final TreeSet<Task> tasks =
            new TreeSet<>(Comparator.comparingLong(Task::due).thenComparingLong(Task::sequence));

    private final long origin = System.nanoTime();
    private final ExecutorService thread = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("timers").factory());
    private volatile long offsetNanos;
    private volatile long wallOffsetNanos;

    @GuardedBy("this")
    private long sequence;

    @GuardedBy("this")
    private boolean taskRunning;

    @GuardedBy("this")
    private boolean closed;

    AdvanceableClock() {
        thread.execute(this::runTasks);
    }

    @Override
    public long wallMillis() {
        return System.currentTimeMillis() + wallOffsetNanos / NANOS_PER_MILLI;
    }

    /** Returns how far the wall time is ahead of the system's. */
    Duration wallOffset() {
        return Duration.ofNanos(wallOffsetNanos);
    }

    /** Sets the wall time. The monotonic time and the timers are unaffected. */
    synchronized void setWallOffset(Duration offset) {
        wallOffsetNanos = offset.toNanos();
    }

    /** Starts at 0, so that times can be compared directly. */
    @Override
    public long nanoTime() {
        return System.nanoTime() - origin + offsetNanos;
    }

    @Override
    public synchronized Timeout schedule(Duration delay, Runnable action) {
        long now = nanoTime();
        // Treat a delay that could overflow (292 years in nanoseconds) as infinite.
        long nanos = delay.toDays() > 100_000 ? Long.MAX_VALUE - now : Math.max(0, delay.toNanos());
        Task task = new Task(now + nanos, sequence++, action);
        if (closed) {
            // As with real timers, a task that is scheduled during shutdown never runs.
            return () -> {};
        }
        tasks.add(task);
        if (task.equals(tasks.first())) {
            notifyAll();
        }
        return () -> cancel(task);
    }

    private synchronized void cancel(Task task) {
        tasks.remove(task);
    }

    private void runTasks() {
        for (Task task = next(); task != null; task = next()) {
            Tasks.run("timer", task.action());
        }
    }

    /** Waits for the next due task. Returns {@code null} once closed. */
    private synchronized @Nullable Task next() {
        taskRunning = false;
        notifyAll();
        try {
            while (!closed) {
                long remaining =
                        tasks.isEmpty() ? Long.MAX_VALUE : tasks.first().due() - nanoTime();
                if (remaining <= 0) {
                    taskRunning = true;
                    return tasks.pollFirst();
                }
                wait(remaining == Long.MAX_VALUE ? 0 : remaining / NANOS_PER_MILLI + 1);
            }
        } catch (InterruptedException stopped) {
            closed = true;
        }
        return null;
    }

    /**
     * Waits for all due tasks to finish, then advances the clock to the next task due by {@code end}, or to {@code end}
     * if there is none.
     *
     * @return whether there is such a task
     */
    synchronized boolean advanceToNextTask(long end) throws InterruptedException {
        awaitDue();
        boolean more = !tasks.isEmpty() && tasks.first().due() <= end;
        long target = more ? tasks.first().due() : end;
        long step = Math.max(0, target - nanoTime());
        offsetNanos += step;
        wallOffsetNanos += step;
        notifyAll();
        return more;
    }

    /** Waits until no task is due or running. Returns whether it had to wait. */
    synchronized boolean awaitDue() throws InterruptedException {
        boolean waited = false;
        while (!closed && (taskRunning || !tasks.isEmpty() && tasks.first().due() <= nanoTime())) {
            waited = true;
            wait();
        }
        return waited;
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            tasks.clear();
            notifyAll();
        }
        thread.close();
    }
}
