package dev.praetor.server;

import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.consensus.CommitListener;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.StateSnapshot;

/** Counts the state against the heap, so that pools and caches leave room for it. */
final class StateMemory implements CommitListener {

    private final HeapPool memory = HeapPool.of(HeapShare.STATE);

    @Override
    public void committed(StateSnapshot snapshot, ChangeSet changes) {
        memory.set(snapshot.heapBytes());
    }

    @Override
    public void replaced(StateSnapshot snapshot) {
        memory.set(snapshot.heapBytes());
    }
}
