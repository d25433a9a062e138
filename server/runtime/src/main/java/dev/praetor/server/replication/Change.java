package dev.praetor.server.replication;

import org.jspecify.annotations.Nullable;

/**
 * The deletion or the new version of one replicated object.
 *
 * @param version the primary's modify index, or 0 for a deletion
 * @param object null for a deletion
 */
record Change<R>(String key, long version, @Nullable R object) {
    static <R> Change<R> deletion(String key) {
        return new Change<>(key, 0, null);
    }
}
