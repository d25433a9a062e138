package dev.praetor.client.time;

import java.time.Duration;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** A {@link ClientThread} backed by a daemon thread and the system clock. */
public final class RealThread implements ClientThread, AutoCloseable {

    private static final System.Logger LOG = System.getLogger("dev.praetor.client");

    private final ScheduledThreadPoolExecutor thread;

    /** The thread starts with the first task. */
    public RealThread() {
        thread = new ScheduledThreadPoolExecutor(
                1, new DaemonThreadFactory("praetor-client"), new ThreadPoolExecutor.DiscardPolicy());
        thread.setRemoveOnCancelPolicy(true);
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public void execute(Runnable task) {
        thread.execute(logFailures(task));
    }

    @Override
    public Timer after(Duration delay, Runnable task) {
        ScheduledFuture<?> scheduled = thread.schedule(logFailures(task), delay.toNanos(), TimeUnit.NANOSECONDS);
        return () -> scheduled.cancel(false);
    }

    /** A failing task is a bug in the client. Logs it and keeps the thread running. */
    private static Runnable logFailures(Runnable task) {
        return () -> {
            try {
                task.run();
            } catch (RuntimeException | Error error) {
                LOG.log(System.Logger.Level.ERROR, "a client task failed", error);
            }
        };
    }

    /** Cancels scheduled tasks. Tasks submitted later are discarded. */
    @Override
    public void close() {
        thread.shutdownNow();
    }
}
