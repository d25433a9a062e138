package dev.praetor.mesh.graph;

import dev.praetor.envoy.resource.Key;
import dev.praetor.envoy.resource.UnavailableException;
import org.jspecify.annotations.Nullable;

/** The value of a key, or the reason why it has none. */
public sealed interface Result<T> {

    /**
     * Returns the value.
     *
     * @throws UnavailableException if there is none
     */
    T get();

    /** A value. */
    record Available<T>(T get) implements Result<T> {}

    /** A missing value. Equal reasons make equal results. */
    record Unavailable<T>(UnavailableException reason) implements Result<T> {

        @Override
        public T get() {
            throw reason;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Unavailable<?> that
                    && reason.waiting() == that.reason.waiting()
                    && reason.getMessage().equals(that.reason.getMessage());
        }

        @Override
        public int hashCode() {
            return reason.getMessage().hashCode();
        }
    }

    static <T> Result<T> of(T value) {
        return new Available<>(value);
    }

    static <T> Result<T> waitingFor(Key<?> input) {
        return new Unavailable<>(UnavailableException.waitingFor(input));
    }

    static <T> Result<T> failed(String message) {
        return new Unavailable<>(UnavailableException.failed(message));
    }

    static <T> Result<T> oversized(String message) {
        return new Unavailable<>(UnavailableException.oversized(message));
    }
}
