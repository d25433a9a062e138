package dev.praetor.client.time;

import java.time.Duration;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** A {@link ClientThread} with a manual clock. Advancing the clock runs all tasks that fall due. */
public final class ManualClientThread implements ClientThread, AutoCloseable {

    private final ThreadPoolExecutor thread = new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            new DaemonThreadFactory("pushed"),
            new ThreadPoolExecutor.DiscardPolicy());
    private final PriorityBlockingQueue<ScheduledTask> timers = new PriorityBlockingQueue<>();
    private final AtomicLong order = new AtomicLong();
    private final AtomicInteger tasks = new AtomicInteger();
    private volatile long now;

    private record ScheduledTask(long at, long order, Runnable task) implements Comparable<ScheduledTask> {
        @Override
        public int compareTo(ScheduledTask other) {
            return at == other.at ? Long.compare(order, other.order) : Long.compare(at, other.at);
        }
    }

    @Override
    public long nanoTime() {
        return now;
    }

    @Override
    public void execute(Runnable task) {
        tasks.incrementAndGet();
        thread.execute(() -> {
            try {
                task.run();
            } finally {
                tasks.decrementAndGet();
            }
        });
    }

    @Override
    public Timer after(Duration delay, Runnable task) {
        if (delay.isZero() || delay.isNegative()) {
            AtomicBoolean cancelled = new AtomicBoolean();
            execute(() -> {
                if (!cancelled.get()) {
                    task.run();
                }
            });
            return () -> cancelled.set(true);
        }
        ScheduledTask timer = new ScheduledTask(now + delay.toNanos(), order.incrementAndGet(), task);
        timers.add(timer);
        return () -> timers.remove(timer);
    }

    /** Advances the clock. Returns once all due tasks, and the tasks they submit, have run. */
    public void advance(Duration time) {
        long end = now + time.toNanos();
        settle();
        for (ScheduledTask next = timers.peek(); next != null && next.at <= end; next = timers.peek()) {
            if (timers.remove(next)) {
                now = Math.max(now, next.at);
                execute(next.task);
                settle();
            }
        }
        now = end;
    }

    /** Returns whether a timer is due within the given time. */
    public boolean isDueWithin(Duration time) {
        ScheduledTask next = timers.peek();
        return next != null && next.at - now <= time.toNanos();
    }

    /** Waits until the thread is idle. */
    public void settle() {
        while (tasks.get() > 0 && !thread.isShutdown()) {
            Thread.onSpinWait();
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
