package dev.praetor.base.time;

import java.time.Duration;

/**
 * Timers on one daemon thread that sleeps until the next task is due, so idle timers cost nothing. A task never runs
 * early, and runs at most 10 ms late on an idle machine. Tasks due within that window share a wake-up, so the thread
 * wakes at most about 100 times a second. Scheduling costs one allocation and one atomic exchange, and canceling costs
 * two exchanges; neither takes a lock. One instance per process is enough. An exception from a task is logged and does
 * not affect other tasks.
 */
public final class SleepingTimers implements OwnedTimers {

    private final TimerLoop loop = new TimerLoop();
    private final Thread thread;

    /** Starts the thread. */
    public SleepingTimers(String threadName) {
        thread = Thread.ofPlatform().daemon().name(threadName).start(loop);
    }

    @Override
    public Timeout schedule(Duration delay, Runnable task) {
        return loop.add(Math.max(0, nanos(delay)), task);
    }

    /** A delay beyond 292 years never expires. */
    private static long nanos(Duration delay) {
        try {
            return delay.toNanos();
        } catch (ArithmeticException tooLong) {
            return delay.isNegative() ? 0 : Long.MAX_VALUE;
        }
    }

    @Override
    public void close() {
        if (Thread.currentThread().equals(thread)) {
            throw new IllegalStateException("a task cannot close the timers that run it");
        }
        loop.close();
        boolean interrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException cause) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
