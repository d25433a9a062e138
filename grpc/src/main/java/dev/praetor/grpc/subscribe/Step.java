package dev.praetor.grpc.subscribe;

import org.jspecify.annotations.Nullable;

/**
 * One change of a result, encoded for all who follow it, and the way to the next one. Whoever holds a step can go on from there; steps that nobody holds are gone.
 */
final class Step {

    private final byte[] events;
    private volatile @Nullable Step next;

    /** The first one, to which nothing led. */
    Step() {
        this.events = new byte[0];
    }

    private Step(byte[] events) {
        this.events = events;
    }

    /** Adds the one after this. */
    Step then(byte[] following) {
        Step added = new Step(following);
        next = added;
        return added;
    }

    /** The framed events that lead here. */
    byte[] events() {
        return events;
    }

    /** The next one; {@code null} while this is the newest. */
    @Nullable
    Step next() {
        return next;
    }
}
