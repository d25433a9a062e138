package dev.praetor.grpc.subscribe;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A position in a linked list of updates, shared by all subscribers. Each subscriber holds the step that it has reached,
 * and a step holds only what follows it, so an update is garbage once every subscriber has sent it.
 */
final class Step {

    /** Published by the write to {@link #next}. */
    private @Nullable Update update;

    private volatile @Nullable Step next;

    /** Appends an update, and returns the step after it. */
    Step append(Update following) {
        Step added = new Step();
        update = following;
        next = added;
        return added;
    }

    /** Returns the update that leads to the next step, which must exist. */
    Update update() {
        return Objects.requireNonNull(update);
    }

    /** Returns the next step, or {@code null} if this is the latest. */
    @Nullable
    Step next() {
        return next;
    }
}
