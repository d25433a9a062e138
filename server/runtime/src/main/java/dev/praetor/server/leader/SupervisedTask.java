package dev.praetor.server.leader;

import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Backoff;
import dev.praetor.base.time.Timers;
import java.time.Duration;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Runs one leader task and restarts it when it throws. The failure may have broken the task's timer chain or left its
 * state half updated, so the task is stopped and started again after a delay that doubles with each failure in a term.
 * Owned by the leader's executor.
 */
final class SupervisedTask implements LeaderTask {

    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));

    private final String name;
    private final Executor executor;
    private final Timers timers;

    private @Nullable LeaderTask delegate;
    private Timers.@Nullable Timeout restart;
    private int failures;
    private boolean leading;
    private long term;

    SupervisedTask(String name, Executor executor, Timers timers) {
        this.name = name;
        this.executor = executor;
        this.timers = timers;
    }

    /** Returns the executor that the task must use so that its failures are detected. Thread-safe. */
    Executor executor() {
        return task -> executor.execute(() -> run(task));
    }

    /** Sets the task, once, before the first term. */
    void supervise(LeaderTask supervised) {
        delegate = supervised;
    }

    private LeaderTask delegate() {
        if (delegate == null) {
            throw new IllegalStateException("leader task " + name + " was not set");
        }
        return delegate;
    }

    @Override
    public void start(long newTerm) {
        leading = true;
        term = newTerm;
        failures = 0;
        run(() -> delegate().start(newTerm));
    }

    @Override
    public void restored(long sameTerm) {
        run(() -> delegate().restored(sameTerm));
    }

    @Override
    public void setPaused(boolean paused) {
        run(() -> delegate().setPaused(paused));
    }

    @Override
    public void stop() {
        leading = false;
        if (restart != null) {
            restart.cancel();
            restart = null;
        }
        Tasks.run(name, delegate()::stop);
    }

    private void run(Runnable task) {
        if (Tasks.run(name, task) || !leading || restart != null) {
            return;
        }
        long failedTerm = term;
        failures++;
        restart = timers.schedule(BACKOFF.exact(failures), () -> executor.execute(() -> restart(failedTerm)));
    }

    private void restart(long failedTerm) {
        if (!leading || term != failedTerm) {
            return;
        }
        restart = null;
        Tasks.run(name, delegate()::stop);
        run(() -> delegate().start(failedTerm));
    }
}
