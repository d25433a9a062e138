package dev.praetor.model.acl.rule;

import java.util.Arrays;
import java.util.List;

/**
 * Numbers the nodes of a {@link RuleTree} breadth-first, so that each node's children are contiguous. Each node covers
 * a contiguous range of the sorted names, which share a prefix. Runs in time linear in the total length of the names.
 * Not thread-safe.
 */
final class RuleTreeLayout {

    private final List<NameLevels> names;
    private final byte[] labels;
    private final int[] children;
    private final Level[] at;
    private final Level[] beyond;

    /** The depth of each node in bytes. */
    private final int[] depths;

    /** The start of each node's range of names. */
    private final int[] starts;

    /** The end of that range, exclusive. */
    private final int[] ends;

    /** The number of the next node. */
    private int next;

    private RuleTreeLayout(List<NameLevels> names) {
        this.names = names;
        int size = size(names);
        labels = new byte[size];
        children = new int[size + 1];
        at = new Level[size];
        beyond = new Level[size];
        depths = new int[size];
        starts = new int[size];
        ends = new int[size];
    }

    /**
     * Builds the tree.
     *
     * @param names distinct and in byte order
     * @param defaultLevel the level of names that none of them is a prefix of
     */
    static RuleTree tree(List<NameLevels> names, Level defaultLevel) {
        RuleTreeLayout layout = new RuleTreeLayout(names);
        layout.addNode((byte) 0, 0, defaultLevel, 0, names.size());
        for (int node = 0; node < layout.next; node++) {
            layout.fill(node);
        }
        layout.children[layout.next] = layout.next;
        return new RuleTree(layout.labels, layout.children, layout.at, layout.beyond);
    }

    /** Counts the nodes: the root and one per distinct prefix. */
    private static int size(List<NameLevels> names) {
        int size = 1;
        byte[] previous = new byte[0];
        for (NameLevels each : names) {
            int shared = Arrays.mismatch(previous, each.name());
            size += shared < 0 ? 0 : each.name().length - shared;
            previous = each.name();
        }
        return size;
    }

    private void addNode(byte label, int depth, Level inherited, int start, int end) {
        labels[next] = label;
        depths[next] = depth;
        at[next] = inherited;
        beyond[next] = inherited;
        starts[next] = start;
        ends[next] = end;
        next++;
    }

    /** Sets the levels of a node, if a name ends there, and adds its children. */
    private void fill(int node) {
        int depth = depths[node];
        int index = starts[node];
        if (index < ends[node] && names.get(index).name().length == depth) {
            at[node] = names.get(index).at();
            beyond[node] = names.get(index).beyond();
            index++;
        }
        children[node] = next;
        while (index < ends[node]) {
            int start = index;
            byte label = names.get(index).name()[depth];
            while (index < ends[node] && names.get(index).name()[depth] == label) {
                index++;
            }
            addNode(label, depth + 1, beyond[node], start, index);
        }
    }
}
