package dev.praetor.gossip.swim;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** All nodes that have not been reaped, in their random probe order. Confined to the pool's thread. */
final class NodeTable {

    private final RandomGenerator random;
    private final List<NodeRecord> list = new ArrayList<>();
    private final NodeIndex byName = new NodeIndex();
    private final List<Runnable> addListeners = new ArrayList<>();

    NodeTable(RandomGenerator random) {
        this.random = random;
    }

    @Nullable
    NodeRecord get(String name) {
        return byName.get(name);
    }

    int size() {
        return list.size();
    }

    NodeRecord at(int position) {
        return list.get(position);
    }

    List<NodeRecord> all() {
        return Collections.unmodifiableList(list);
    }

    /** Returns the nodes in the order in which they were added, which shuffling does not change. */
    Collection<NodeRecord> inInsertionOrder() {
        return byName.inInsertionOrder();
    }

    /** Inserts a node at a random position (wire-gossip.md 4.2). */
    void add(NodeRecord node) {
        byName.add(node);
        list.add(node);
        Collections.swap(list, random.nextInt(list.size()), list.size() - 1);
        addListeners.forEach(Runnable::run);
    }

    /** Registers a listener that runs after each insertion. */
    void onAdded(Runnable listener) {
        addListeners.add(listener);
    }

    /** Removes the matching nodes and shuffles the rest. */
    void reapAndShuffle(Predicate<NodeRecord> expired) {
        byName.removeIf(expired);
        list.removeIf(node -> {
            if (!expired.test(node)) {
                return false;
            }
            node.suspicion(null);
            return true;
        });
        for (int position = list.size() - 1; position > 0; position--) {
            Collections.swap(list, position, random.nextInt(position + 1));
        }
    }

    /** Returns the number of nodes that are neither dead nor left. */
    int alive() {
        int count = 0;
        for (NodeRecord node : list) {
            if (!node.isDeadOrLeft()) {
                count++;
            }
        }
        return count;
    }

    /**
     * Picks up to {@code count} distinct random nodes, with at most three draws per node in the table (wire-gossip.md
     * 6.10).
     */
    List<NodeRecord> pickRandom(int count, Predicate<NodeRecord> filter) {
        List<NodeRecord> chosen = new ArrayList<>(count);
        int size = list.size();
        for (int draw = 0; draw < 3 * size && chosen.size() < count; draw++) {
            NodeRecord node = list.get(random.nextInt(size));
            if (filter.test(node) && !chosen.contains(node)) {
                chosen.add(node);
            }
        }
        return chosen;
    }
}
