package dev.praetor.gossip.swim;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Nodes by name, in insertion order. A {@link java.util.LinkedHashMap} would take more memory than the records
 * themselves. Confined to the pool's thread.
 */
final class NodeIndex {

    private static final int MIN_SLOTS = 16;

    private final List<NodeRecord> ordered = new ArrayList<>();

    /** Mixed into every hash, so that the names that collide differ between agents. It affects no result. */
    private final long seed = System.identityHashCode(this);

    /** A hash table with linear probing, at most two thirds full. The length is a power of two. */
    private @Nullable NodeRecord[] slots = new NodeRecord[MIN_SLOTS];

    @Nullable
    NodeRecord get(String name) {
        return slots[slot(name)];
    }

    /** Adds a node whose name is new. */
    void add(NodeRecord node) {
        ordered.add(node);
        if (3 * ordered.size() > 2 * slots.length) {
            rehash(2 * slots.length);
        } else {
            slots[slot(node.name)] = node;
        }
    }

    void removeIf(Predicate<NodeRecord> filter) {
        if (ordered.removeIf(filter)) {
            rehash(slots.length);
        }
    }

    List<NodeRecord> inInsertionOrder() {
        return Collections.unmodifiableList(ordered);
    }

    private void rehash(int length) {
        slots = new NodeRecord[length];
        for (NodeRecord node : ordered) {
            slots[slot(node.name)] = node;
        }
    }

    /** Returns the slot that holds the name, or the free slot for it. */
    private int slot(String name) {
        int mask = slots.length - 1;
        for (int slot = hash(name) & mask; ; slot = slot + 1 & mask) {
            NodeRecord node = slots[slot];
            if (node == null || node.name.equals(name)) {
                return slot;
            }
        }
    }

    private int hash(String name) {
        long hash = seed;
        for (int index = 0; index < name.length(); index++) {
            hash = (hash ^ name.charAt(index)) * 0x9e37_79b9_7f4a_7c15L;
            hash ^= hash >>> 32;
        }
        return (int) hash;
    }
}
