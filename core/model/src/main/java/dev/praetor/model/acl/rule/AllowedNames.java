package dev.praetor.model.acl.rule;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The names on which an access is allowed, in byte order. Lets a scan skip hidden ranges without checking each name.
 * Immutable.
 */
public final class AllowedNames {

    /**
     * The range boundaries, ascending. Access is allowed from the first (inclusive) to the second (exclusive), from the
     * third to the fourth, and so on.
     */
    private final List<byte[]> bounds;

    private AllowedNames(List<byte[]> bounds) {
        this.bounds = bounds;
    }

    static AllowedNames of(RuleTree tree, Access access) {
        return new Walk(tree, access).names();
    }

    /** Returns the first allowed name at or after {@code name}, or {@code null} if there is none. */
    public byte @Nullable [] firstAllowed(byte[] name) {
        int next = next(name);
        if (next % 2 == 1) {
            return name;
        }
        return next < bounds.size() ? bounds.get(next) : null;
    }

    /** Returns the first denied name after the allowed {@code name}, or {@code null} if there is none. */
    public byte @Nullable [] firstDenied(byte[] name) {
        int next = next(name);
        return next < bounds.size() ? bounds.get(next) : null;
    }

    /** Returns whether every name that is allowed here is also allowed there. */
    boolean isWithin(AllowedNames other) {
        return Stream.concat(bounds.stream(), other.bounds.stream())
                .allMatch(bound -> next(bound) % 2 == 0 || other.next(bound) % 2 == 1);
    }

    /** Returns the index of the first bound greater than {@code name}. */
    private int next(byte[] name) {
        int from = 0;
        int to = bounds.size();
        while (from < to) {
            int middle = (from + to) >>> 1;
            if (Arrays.compareUnsigned(bounds.get(middle), name) <= 0) {
                from = middle + 1;
            } else {
                to = middle;
            }
        }
        return from;
    }

    /** Traverses the rule tree in name order. */
    private static final class Walk {

        private static final int LABEL_COUNT = 256;

        private final RuleTree tree;
        private final Access access;
        private final List<byte[]> bounds = new ArrayList<>();

        /** The current name. */
        private byte[] name = new byte[16];

        /** Per prefix of the current name: the node, its next child, and the next byte not yet covered. */
        private int[] nodes = new int[17];

        private int[] children = new int[17];
        private int[] labels = new int[17];
        private int depth = -1;

        Walk(RuleTree tree, Access access) {
            this.tree = tree;
            this.access = access;
        }

        AllowedNames names() {
            enter(RuleTree.ROOT);
            while (depth >= 0) {
                int node = nodes[depth];
                int child = children[depth];
                boolean last = child == tree.firstChild(node + 1);
                int label = last ? LABEL_COUNT : tree.label(child);
                if (labels[depth] < label) {
                    recordNext(labels[depth], tree.beyond(node));
                }
                if (last) {
                    depth--;
                } else {
                    children[depth] = child + 1;
                    labels[depth] = label + 1;
                    name[depth] = (byte) label;
                    enter(child);
                }
            }
            return new AllowedNames(List.copyOf(bounds));
        }

        private void enter(int node) {
            depth++;
            if (depth == name.length) {
                name = Arrays.copyOf(name, depth * 2);
                nodes = Arrays.copyOf(nodes, depth * 2 + 1);
                children = Arrays.copyOf(children, depth * 2 + 1);
                labels = Arrays.copyOf(labels, depth * 2 + 1);
            }
            nodes[depth] = node;
            children[depth] = tree.firstChild(node);
            labels[depth] = 0;
            if (changes(tree.at(node))) {
                bounds.add(Arrays.copyOf(name, depth));
            }
        }

        /** Records the level that starts at the current name extended by one byte. */
        private void recordNext(int label, Level level) {
            if (changes(level)) {
                byte[] next = Arrays.copyOf(name, depth + 1);
                next[depth] = (byte) label;
                bounds.add(next);
            }
        }

        private boolean changes(Level level) {
            return access.isGrantedBy(level) != (bounds.size() % 2 == 1);
        }
    }
}
