package dev.praetor.consensus;

import dev.praetor.base.task.Tasks;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs a task on an executor whenever it is woken, without overlapping runs or lost wake-ups. Waking a running loop
 * costs one atomic addition and makes the task run again.
 */
public final class SerialLoop {

    private final Executor executor;
    private final Runnable body;
    private final AtomicInteger wakeUps = new AtomicInteger();

    /**
     * The body handles all work that it finds. If it throws, the failure is reported and the next wake-up runs it
     * again.
     */
    public SerialLoop(Executor executor, Runnable body) {
        this.executor = executor;
        this.body = body;
    }

    /** Ensures that the body runs after this call. Thread-safe. */
    public void wake() {
        if (wakeUps.getAndIncrement() == 0) {
            executor.execute(this::run);
        }
    }

    private void run() {
        int seen;
        do {
            seen = wakeUps.get();
            Tasks.run("raft_loop", body);
        } while (wakeUps.addAndGet(-seen) > 0);
    }
}
