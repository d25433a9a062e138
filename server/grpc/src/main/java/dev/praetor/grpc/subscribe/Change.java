package dev.praetor.grpc.subscribe;

import dev.praetor.model.catalog.CheckServiceNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A change to one instance.
 *
 * @param instance the current state, or the last state if the instance was removed
 * @param renamedFrom the previous state if it had another service name, which other tokens may be able to read
 */
record Change(
        CheckServiceNode instance,
        boolean removed,
        @Nullable CheckServiceNode renamedFrom) {

    Change(CheckServiceNode instance, boolean removed) {
        this(instance, removed, null);
    }

    /** The identity of an instance for clients. */
    private record Key(String node, String serviceId) {

        static Key of(CheckServiceNode instance) {
            return new Key(
                    instance.node() == null ? "" : instance.node().node(),
                    instance.service() == null ? "" : instance.service().id());
        }
    }

    /** Returns the differences between two lists, removals first. Both lists must be in the same order. */
    static List<Change> between(List<CheckServiceNode> before, List<CheckServiceNode> after) {
        int start = 0;
        int shorter = Math.min(before.size(), after.size());
        // Unchanged rows are the same objects, so skipping the common prefix and suffix is fast.
        while (start < shorter && Objects.equals(before.get(start), after.get(start))) {
            start++;
        }
        int end = 0;
        while (end < shorter - start
                && Objects.equals(before.get(before.size() - 1 - end), after.get(after.size() - 1 - end))) {
            end++;
        }
        Map<Key, CheckServiceNode> known = new LinkedHashMap<>();
        for (CheckServiceNode instance : before.subList(start, before.size() - end)) {
            known.put(Key.of(instance), instance);
        }
        List<Change> upserts = new ArrayList<>();
        for (CheckServiceNode instance : after.subList(start, after.size() - end)) {
            CheckServiceNode previous = known.remove(Key.of(instance));
            if (!Objects.equals(instance, previous)) {
                boolean renamed = previous != null && !serviceOf(previous).equals(serviceOf(instance));
                upserts.add(new Change(instance, false, renamed ? previous : null));
            }
        }
        List<Change> changes = new ArrayList<>();
        known.values().forEach(instance -> changes.add(new Change(instance, true)));
        changes.addAll(upserts);
        return changes;
    }

    private static String serviceOf(CheckServiceNode instance) {
        return instance.service() == null ? "" : instance.service().service();
    }
}
