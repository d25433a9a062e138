package dev.praetor.base.time;

import dev.praetor.base.task.Tasks;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The loop of the {@link SleepingTimers} thread. The heap is confined to that thread; everything else is thread-safe.
 *
 * <p>A new task is pushed onto a list with one atomic exchange. At its next wake-up the loop moves the whole list into
 * the heap. A task wakes the loop only if it is due well before the loop's sleep deadline. No wake-up is lost: the loop
 * writes the deadline and then checks the list again, while a scheduler updates the list and then reads the deadline.
 * Both are volatile, so at least one sees the other's write.
 *
 * <p>Nearly all tasks are canceled, because most blocking queries and RPCs finish long before their deadlines.
 * Canceling clears the task's action so that everything it references can be collected. The empty task stays in the
 * heap until it reaches the top or the loop purges all empty tasks. A purge happens when as many tasks have been
 * canceled as were live after the previous purge, but at least {@link #MIN_CANCELLED}. Each task therefore costs
 * constant amortized work, and empty tasks use no more memory than live ones.
 */
final class TimerLoop implements Runnable {

    /** The minimum time between wake-ups, and so the most that a task may be late. */
    static final long RESOLUTION_NANOS = 10_000_000;

    /** The minimum number of canceled tasks that triggers a purge. */
    static final int MIN_CANCELLED = 1024;

    /** Only every nth cancellation wakes the loop, because the loop may be slow to respond. A power of two. */
    private static final int CANCELLATIONS_PER_WAKEUP = 256;

    /** The sleep deadline while the loop is awake. It precedes every due time, because the clock starts at 0. */
    private static final long AWAKE = 0;

    private final long origin = System.nanoTime();
    private final DueHeap heap = new DueHeap();
    private final AtomicReference<@Nullable WaitingTask> incoming = new AtomicReference<>();
    private final AtomicInteger cancelled = new AtomicInteger();
    private volatile int maxCancelled = MIN_CANCELLED;
    private volatile long sleepDeadline = AWAKE;
    private volatile @Nullable Thread thread;
    private volatile boolean closed;

    WaitingTask add(long delayNanos, Runnable action) {
        long now = now();
        WaitingTask task = new WaitingTask(this, now + Math.min(delayNanos, Long.MAX_VALUE - now), action);
        if (closed) {
            return task;
        }
        WaitingTask previous;
        do {
            previous = incoming.get();
            task.next = previous;
        } while (!incoming.compareAndSet(previous, task));
        if (sleepDeadline - RESOLUTION_NANOS > task.dueNanos) {
            wake();
        }
        return task;
    }

    /** Counts a canceled task. */
    void cancelled() {
        int count = cancelled.incrementAndGet();
        if (count >= maxCancelled && count % CANCELLATIONS_PER_WAKEUP == 0) {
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

    /** Returns nanoseconds since this loop was created, so that times can be compared directly. */
    private long now() {
        return System.nanoTime() - origin;
    }

    @Override
    public void run() {
        thread = Thread.currentThread();
        while (!closed) {
            long now = now();
            drainIncoming();
            if (cancelled.get() >= maxCancelled) {
                purgeCancelled();
            }
            runDue(now);
            sleep(now);
        }
    }

    private void drainIncoming() {
        WaitingTask task = incoming.getAndSet(null);
        while (task != null) {
            WaitingTask previous = task.next;
            task.next = null;
            if (task.isTaken()) {
                cancelled.decrementAndGet();
            } else {
                heap.add(task);
            }
            task = previous;
        }
    }

    private void purgeCancelled() {
        cancelled.addAndGet(-heap.removeCancelled());
        maxCancelled = Math.max(MIN_CANCELLED, heap.size());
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

    private void sleep(long wokenAt) {
        long until = Math.max(heap.firstDue(), wokenAt + RESOLUTION_NANOS);
        sleepDeadline = until;
        // Check every wake-up condition just before parking, because a task that waited for a lock may have consumed
        // the permit.
        if (incoming.get() == null && !closed && cancelled.get() < maxCancelled) {
            LockSupport.parkNanos(this, until - now());
        }
        sleepDeadline = AWAKE;
    }
}
