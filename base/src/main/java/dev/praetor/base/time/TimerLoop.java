package dev.praetor.base.time;

import dev.praetor.base.task.Tasks;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * What the thread of {@link SleepingTimers} does. The heap is owned by that thread; all else is for any thread.
 *
 * <h2>How tasks come in</h2>
 *
 * A new task is put onto a list, by one atomic exchange of the list's head. At its next wake-up the loop takes the whole list and sorts it into the heap. A
 * task wakes the loop only when it is due well before the time until which the loop sleeps. No wake-up is missed: the loop first writes that time and then
 * looks at the list once more before it sleeps; scheduling first changes the list and then reads the time. Both are volatile, so one sees the other.
 *
 * <h2>How tasks go out</h2>
 *
 * Nearly all tasks are cancelled: a blocking read may wait for minutes but is answered within seconds, and most calls end long before their deadline.
 * Cancelling removes the task's action, so that everything the action refers to can be collected. The empty task stays in the heap until it reaches the top,
 * or until the loop removes all empty ones at once. It does that when as many were cancelled as were alive after the last time, but at least
 * {@link #FEWEST}. So each task costs a constant amount of work, and empty ones take no more room than live ones.
 */
final class TimerLoop implements Runnable {

    /** Between two wake-ups at least, so also how late a task may be. */
    static final long RESOLUTION_NANOS = 10_000_000;

    /** How many cancelled tasks are always left where they are. */
    static final int FEWEST = 1024;

    /** Who cancels looks only each so many times whether to wake the loop, as it may need a moment to come. A power of two. */
    private static final int BETWEEN_CALLS = 256;

    /** In place of a time to sleep until: nobody need wake the loop. Before any task is due, as the clock begins at 0. */
    private static final long AWAKE = 0;

    private final long origin = System.nanoTime();
    private final DueHeap heap = new DueHeap();
    private final AtomicReference<@Nullable WaitingTask> arrived = new AtomicReference<>();
    private final AtomicInteger cancelled = new AtomicInteger();
    private volatile int mostCancelled = FEWEST;
    private volatile long sleepsUntil = AWAKE;
    private volatile @Nullable Thread thread;
    private volatile boolean closed;

    WaitingTask add(long delayNanos, Runnable action) {
        long now = now();
        WaitingTask task = new WaitingTask(this, now + Math.min(delayNanos, Long.MAX_VALUE - now), action);
        if (closed) {
            return task;
        }
        WaitingTask before;
        do {
            before = arrived.get();
            task.next = before;
        } while (!arrived.compareAndSet(before, task));
        if (sleepsUntil - RESOLUTION_NANOS > task.dueNanos) {
            wake();
        }
        return task;
    }

    /** A task was cancelled. */
    void cancelled() {
        int count = cancelled.incrementAndGet();
        if (count >= mostCancelled && count % BETWEEN_CALLS == 0) {
            wake();
        }
    }

    void close() {
        closed = true;
        wake();
    }

    private void wake() {
        LockSupport.unpark(thread);
    }

    /** Nanoseconds since this loop was made, so that times can be compared as they are. */
    private long now() {
        return System.nanoTime() - origin;
    }

    @Override
    public void run() {
        thread = Thread.currentThread();
        while (!closed) {
            long now = now();
            sortIn();
            if (cancelled.get() >= mostCancelled) {
                clearCancelled();
            }
            runDue(now);
            sleep(now);
        }
    }

    private void sortIn() {
        WaitingTask task = arrived.getAndSet(null);
        while (task != null) {
            WaitingTask before = task.next;
            task.next = null;
            if (task.isTaken()) {
                cancelled.decrementAndGet();
            } else {
                heap.add(task);
            }
            task = before;
        }
    }

    private void clearCancelled() {
        cancelled.addAndGet(-heap.removeTaken());
        mostCancelled = Math.max(FEWEST, heap.size());
    }

    private void runDue(long now) {
        while (!closed) {
            WaitingTask task = heap.first();
            if (task == null || !task.isTaken() && task.dueNanos > now) {
                return;
            }
            heap.removeFirst();
            Runnable action = task.take();
            if (action == null) {
                cancelled.decrementAndGet();
                continue;
            }
            Tasks.run("timer", action);
        }
    }

    private void sleep(long woken) {
        long until = Math.max(heap.firstDue(), woken + RESOLUTION_NANOS);
        sleepsUntil = until;
        // All reasons to wake are looked at right before, as a task that waited for a lock may have used up the permit
        // of who called.
        if (arrived.get() == null && !closed && cancelled.get() < mostCancelled) {
            LockSupport.parkNanos(this, until - now());
        }
        sleepsUntil = AWAKE;
    }
}
