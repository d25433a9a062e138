package dev.praetor.consensus;

import dev.praetor.state.ChangeSet;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** A listener that records its callbacks. */
final class Recorder implements CommitListener {

    final List<Long> indexes = new CopyOnWriteArrayList<>();
    /** The commit latency of each command; negative for commands proposed by other members. */
    final List<Long> commitLatencies = new CopyOnWriteArrayList<>();

    final AtomicInteger replaced = new AtomicInteger();
    volatile long lastIndex;

    /** The member applies nothing further until this completes. */
    volatile CompletableFuture<Boolean> resumed = CompletableFuture.completedFuture(true);

    @Override
    public void applied(Command command, long waitedNanos, long tookNanos) {
        resumed.join();
        commitLatencies.add(tookNanos < 0 ? Long.MIN_VALUE : waitedNanos);
    }

    @Override
    public void committed(StateSnapshot snapshot, ChangeSet changes) {
        indexes.add(snapshot.index());
        lastIndex = snapshot.index();
    }

    @Override
    public void replaced(StateSnapshot snapshot) {
        replaced.incrementAndGet();
        lastIndex = snapshot.index();
    }
}
