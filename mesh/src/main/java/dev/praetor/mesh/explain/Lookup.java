package dev.praetor.mesh.explain;

import org.jspecify.annotations.Nullable;

/**
 * The result of a read that may fail without failing the whole explanation.
 *
 * @param value null if the read failed or was skipped
 * @param error why there is no value
 */
record Lookup<T>(@Nullable T value, String error) {

    static <T> Lookup<T> of(T value) {
        return new Lookup<>(value, "");
    }

    static <T> Lookup<T> missing(String error) {
        return new Lookup<>(null, error);
    }
}
