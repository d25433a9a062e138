package dev.praetor.embedded;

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
 * A clock that runs on like the machine's and can be pushed ahead, with timers that follow it. Tasks run one after the other on a thread of its own, in the order of
 * their times. State is guarded by this object's lock, which is not held while a task runs. Any thread.
 */
final class PushedTime implements Clock, OwnedTimers {

    private static final long NANOS_A_MILLI = 1_000_000;

    private record Task(long due, long sequence, Runnable action) {}

    private final TreeSet<Task> waiting =
            new TreeSet<>(Comparator.comparingLong(Task::due).thenComparingLong(Task::sequence));
    private final long origin = System.nanoTime();
    private final ExecutorService thread = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("timers").factory());
    private volatile long ahead;
    private long sequence;
    private boolean working;
    private boolean closed;

    PushedTime() {
        thread.execute(this::work);
    }

    @Override
    public long wallMillis() {
        return System.currentTimeMillis() + ahead / NANOS_A_MILLI;
    }

    /** From 0, so that times can be compared as they are. */
    @Override
    public long nanoTime() {
        return System.nanoTime() - origin + ahead;
    }

    @Override
    public synchronized Timeout schedule(Duration delay, Runnable action) {
        if (closed) {
            throw new IllegalStateException("the timers are closed");
        }
        long now = nanoTime();
        // A delay beyond 292 years is never.
        long nanos = delay.toDays() > 100_000 ? Long.MAX_VALUE - now : Math.max(0, delay.toNanos());
        Task task = new Task(now + nanos, sequence++, action);
        waiting.add(task);
        if (task.equals(waiting.first())) {
            notifyAll();
        }
        return () -> cancel(task);
    }

    private synchronized void cancel(Task task) {
        waiting.remove(task);
    }

    private void work() {
        for (Task task = next(); task != null; task = next()) {
            Tasks.run("timer", task.action());
        }
    }

    /** Waits for the next task that is due; {@code null} at the end. */
    private synchronized @Nullable Task next() {
        working = false;
        notifyAll();
        try {
            while (!closed) {
                long rest = waiting.isEmpty() ? Long.MAX_VALUE : waiting.first().due() - nanoTime();
                if (rest <= 0) {
                    working = true;
                    return waiting.pollFirst();
                }
                wait(rest == Long.MAX_VALUE ? 0 : rest / NANOS_A_MILLI + 1);
            }
        } catch (InterruptedException stopped) {
            closed = true;
        }
        return null;
    }

    /**
     * Pushes the clock to the next task that is due until a time, or to that time. Waits first until all is done that was due before.
     *
     * @return whether there is such a task
     */
    synchronized boolean push(long end) throws InterruptedException {
        awaitDue();
        boolean more = !waiting.isEmpty() && waiting.first().due() <= end;
        long target = more ? waiting.first().due() : end;
        ahead += Math.max(0, target - nanoTime());
        notifyAll();
        return more;
    }

    /** Waits until no task is due. Answers whether one was. */
    synchronized boolean awaitDue() throws InterruptedException {
        boolean any = false;
        while (!closed && (working || !waiting.isEmpty() && waiting.first().due() <= nanoTime())) {
            any = true;
            wait();
        }
        return any;
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            waiting.clear();
            notifyAll();
        }
        thread.close();
    }
}
