package dev.praetor.server.peering;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Runs the tasks of the peering streams one at a time, in the order of their submission. Waking a thread costs more
 * than importing a small change, so a task can also wait for a later one, or run on the submitting thread. Thread-safe.
 */
public final class StreamExecutor implements Executor {

    private final Executor leader;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final ReentrantLock running = new ReentrantLock();

    /** @param leader runs the tasks that need a thread, and receives the exceptions of all tasks */
    public StreamExecutor(Executor leader) {
        this.leader = leader;
    }

    @Override
    public void execute(Runnable task) {
        Submitted submitted = submit(task);
        leader.execute(() -> {
            running.lock();
            runThrough(submitted);
        });
    }

    /** Queues a task that runs just before the next one that is not deferred. */
    public void defer(Runnable task) {
        tasks.add(task);
    }

    /** Runs a task and all earlier ones on this thread. If a task is already running, acts like {@link #execute}. */
    public void executeHere(Runnable task) {
        if (!running.isHeldByCurrentThread() && running.tryLock()) {
            runThrough(submit(task));
        } else {
            execute(task);
        }
    }

    /** Runs a task on this thread if no other task is running or queued, and otherwise acts like {@link #execute}. */
    public void executeHereIfIdle(Runnable task) {
        if (running.isHeldByCurrentThread() || !running.tryLock()) {
            execute(task);
            return;
        }
        try {
            if (tasks.isEmpty()) {
                run(task);
            } else {
                execute(task);
            }
        } finally {
            running.unlock();
        }
    }

    private Submitted submit(Runnable task) {
        Submitted submitted = new Submitted(task);
        tasks.add(submitted);
        return submitted;
    }

    /** Runs tasks up to the given one, which another thread may already have run, and releases the lock. */
    private void runThrough(Submitted last) {
        try {
            while (!last.started) {
                run(tasks.remove());
            }
        } finally {
            running.unlock();
        }
    }

    private void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error failure) {
            leader.execute(() -> {
                throw failure;
            });
        }
    }

    private static final class Submitted implements Runnable {
        private final Runnable task;

        /** Guarded by the lock. */
        private boolean started;

        Submitted(Runnable task) {
            this.task = task;
        }

        @Override
        public void run() {
            started = true;
            task.run();
        }
    }
}
