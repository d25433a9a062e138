package dev.praetor.mesh.explain;

import dev.praetor.model.error.ErrorCode;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The result of a read that may fail without failing the whole explanation.
 *
 * @param value null if the read failed or was skipped
 * @param error why there is no value
 */
record Lookup<T>(@Nullable T value, String error, ErrorCode code) {

    static <T> Lookup<T> of(T value) {
        return new Lookup<>(value, "", ErrorCode.OTHER);
    }

    static <T> Lookup<T> missing(String error) {
        return new Lookup<>(null, error, ErrorCode.OTHER);
    }

    static <T> Lookup<T> failed(Throwable cause) {
        return new Lookup<>(
                null, Objects.requireNonNullElse(cause.getMessage(), cause.toString()), ErrorCode.of(cause));
    }
}
