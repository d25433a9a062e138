package dev.praetor.server;

import java.util.ArrayDeque;
import java.util.concurrent.Executor;

/**
 * A deterministic stand-in for a thread. Runs tasks sequentially on the calling thread, including tasks submitted by
 * other tasks. Not thread-safe.
 */
public final class RunToCompletion implements Executor {

    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private boolean running;

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        if (running) {
            return;
        }
        running = true;
        try {
            for (Runnable next = tasks.poll(); next != null; next = tasks.poll()) {
                next.run();
            }
        } finally {
            running = false;
        }
    }
}
