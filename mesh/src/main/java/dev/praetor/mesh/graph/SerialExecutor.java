package dev.praetor.mesh.graph;

import dev.praetor.base.task.Tasks;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/** Runs tasks one at a time and in order on a shared pool, giving up its thread after each. Thread-safe. */
public final class SerialExecutor implements Executor {

    private final Executor pool;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicInteger unfinished = new AtomicInteger();

    public SerialExecutor(Executor pool) {
        this.pool = pool;
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        if (unfinished.getAndIncrement() == 0) {
            pool.execute(this::runNext);
        }
    }

    private void runNext() {
        Tasks.run("xds_graph", tasks.remove());
        if (unfinished.decrementAndGet() > 0) {
            pool.execute(this::runNext);
        }
    }
}
