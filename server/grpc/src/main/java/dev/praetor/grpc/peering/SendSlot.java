package dev.praetor.grpc.peering;

import java.util.concurrent.atomic.AtomicReference;

/**
 * Lets a stream have one batch outstanding. The sender is notified of a finished batch only if it has more to send,
 * which saves waking its thread after most batches. Thread-safe, with one sender.
 */
final class SendSlot {

    private enum State {
        FREE,
        TAKEN,
        WANTED
    }

    private final AtomicReference<State> state = new AtomicReference<>(State.FREE);
    private final Runnable retry;

    /** @param retry runs when the slot is released after a failed {@link #take} */
    SendSlot(Runnable retry) {
        this.retry = retry;
    }

    /** Takes the slot, or returns false if a batch is outstanding. */
    boolean take() {
        return state.getAndUpdate(now -> now == State.FREE ? State.TAKEN : State.WANTED) == State.FREE;
    }

    void release() {
        if (state.getAndSet(State.FREE) == State.WANTED) {
            retry.run();
        }
    }
}
