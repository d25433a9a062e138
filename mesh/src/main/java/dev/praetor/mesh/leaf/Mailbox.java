package dev.praetor.mesh.leaf;

import dev.praetor.base.task.Tasks;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks one at a time, in order, without a thread of its own: the caller that finds it idle drains the queue.
 * Thread-safe.
 */
final class Mailbox implements Executor {

    private final String name;
    private final Queue<Runnable> queue = new ArrayDeque<>();
    private boolean draining;

    /**
     * @param name identifies failed tasks in the log
     */
    Mailbox(String name) {
        this.name = name;
    }

    @Override
    public void execute(Runnable task) {
        synchronized (this) {
            queue.add(task);
            if (draining) {
                return;
            }
            draining = true;
        }
        for (Runnable next = next(); next != null; next = next()) {
            Tasks.run(name, next);
        }
    }

    private synchronized @Nullable Runnable next() {
        Runnable next = queue.poll();
        draining = next != null;
        return next;
    }
}
