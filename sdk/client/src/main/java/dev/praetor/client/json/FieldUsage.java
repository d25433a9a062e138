package dev.praetor.client.json;

import java.util.Set;
import java.util.TreeSet;

/**
 * Collects the paths, such as {@code pool.size}, that binding a tree uses and ignores. Not thread-safe.
 *
 * @param bound the record components that the tree sets
 * @param unknown the fields that match no component
 */
public record FieldUsage(Set<String> bound, Set<String> unknown) {
    /** Starts with no paths. */
    public FieldUsage() {
        this(new TreeSet<>(), new TreeSet<>());
    }
}
