package dev.praetor.consensus.jraft;

import dev.praetor.state.StateSnapshot;
import java.util.concurrent.CompletableFuture;

/** The latest state. The apply thread sets it, and any thread reads it. */
final class PublishedState {
    private volatile CompletableFuture<StateSnapshot> latest;

    PublishedState(StateSnapshot initial) {
        latest = CompletableFuture.completedFuture(initial);
    }

    /** Returns at once, except between {@link #withdraw} and {@link #set}. */
    StateSnapshot get() {
        return latest.join();
    }

    void set(StateSnapshot state) {
        if (!latest.complete(state)) {
            latest = CompletableFuture.completedFuture(state);
        }
    }

    /** Makes readers wait for the next state. Returns false if they already do. */
    boolean withdraw() {
        if (!latest.isDone()) {
            return false;
        }
        latest = new CompletableFuture<>();
        return true;
    }
}
