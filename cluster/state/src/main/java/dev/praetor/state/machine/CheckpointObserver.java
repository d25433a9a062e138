package dev.praetor.state.machine;

import dev.praetor.model.replicas.Checkpoint;
import dev.praetor.state.StateSnapshot;

/** Receives the state at each {@link Checkpoint} command, even in the middle of a batch. */
@FunctionalInterface
public interface CheckpointObserver {
    /** Runs on the apply thread. Must be fast and must not throw. */
    void reached(long raftIndex, Checkpoint checkpoint, StateSnapshot state);
}
