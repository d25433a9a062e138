package dev.praetor.server.replicas;

import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.CommitListener;
import dev.praetor.model.replicas.Checkpoint;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.machine.CheckpointObserver;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** The jobs of this server's latest checkpoints. Only the newest can hold a state. Thread-safe. */
final class Checkpoints implements CheckpointObserver, CommitListener {
    /** A server confirms its verdict before a repair, and further comparisons may have run by then. */
    private static final int KEPT = 32;

    private final Timers timers;
    private final Executor executor;
    private final long maxRetainedBytes;
    private final Deque<HashJob> jobs = new ConcurrentLinkedDeque<>();
    private volatile boolean open;

    Checkpoints(Timers timers, Executor executor, long maxRetainedBytes) {
        this.maxRetainedBytes = maxRetainedBytes;
        this.timers = timers;
        this.executor = executor;
    }

    /** Accepts checkpoints from now on. Until the server has started, nobody can request their hashes. */
    void open() {
        open = true;
    }

    void close() {
        open = false;
        abort("it is shutting down");
    }

    @Nullable
    HashJob find(String checkpoint) {
        return jobs.stream()
                .filter(job -> job.checkpoint().equals(checkpoint))
                .findFirst()
                .orElse(null);
    }

    @Override
    public void reached(long raftIndex, Checkpoint checkpoint, StateSnapshot state) {
        if (!open) {
            return;
        }
        Tasks.run("replica_checkpoint", () -> {
            abort("a later comparison has started");
            jobs.addFirst(new HashJob(raftIndex, checkpoint, state, timers, executor));
            if (jobs.size() > KEPT) {
                jobs.removeLast();
            }
        });
    }

    @Override
    public void committed(StateSnapshot snapshot, ChangeSet changes) {
        HashJob newest = jobs.peekFirst();
        if (newest != null) {
            newest.limitRetention(changes, maxRetainedBytes);
        }
    }

    @Override
    public void replaced(StateSnapshot snapshot) {
        discarded();
    }

    @Override
    public void discarded() {
        abort("a snapshot replaced its state");
    }

    private void abort(String reason) {
        HashJob newest = jobs.peekFirst();
        if (newest != null) {
            newest.abort(reason);
        }
    }
}
