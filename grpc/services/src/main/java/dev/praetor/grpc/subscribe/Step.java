package dev.praetor.grpc.subscribe;

import org.jspecify.annotations.Nullable;

/**
 * A node in a linked list of encoded changes, shared by all subscribers. Each subscriber holds its last step, and steps
 * that no subscriber can reach are garbage collected.
 */
final class Step {

    private final byte[] events;
    private volatile @Nullable Step next;

    /** Creates an initial step with no events. */
    Step() {
        this.events = new byte[0];
    }

    private Step(byte[] events) {
        this.events = events;
    }

    /** Appends and returns the next step. */
    Step append(byte[] nextEvents) {
        Step added = new Step(nextEvents);
        next = added;
        return added;
    }

    /** Returns the framed events of this step. */
    byte[] events() {
        return events;
    }

    /** Returns the next step, or {@code null} if this is the latest. */
    @Nullable
    Step next() {
        return next;
    }
}
