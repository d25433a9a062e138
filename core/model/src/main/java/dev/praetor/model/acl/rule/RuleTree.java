package dev.praetor.model.acl.rule;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rules for one resource, as a trie over the UTF-8 bytes of their names. A lookup is linear in the length of the
 * name, regardless of the number of rules, and does not allocate. Immutable.
 *
 * <p>Nodes are array indexes. The children of node {@code n} are contiguous, from {@code children[n]} (inclusive) to
 * {@code children[n + 1]} (exclusive), sorted by byte. A lookup ends at a position: a node, or {@code ~node} if the
 * name leaves the trie after that node.
 */
final class RuleTree {

    /** The node of the empty name. */
    static final int ROOT = 0;

    /** Most resources of a narrow token have no rule, and a server caches a token for each agent. */
    private static final Map<Level, RuleTree> UNIFORM = Stream.of(Level.values())
            .collect(Collectors.toUnmodifiableMap(
                    level -> level,
                    level -> new RuleTree(new byte[1], new int[] {1, 1}, new Level[] {level}, new Level[] {level})));

    private final byte[] labels;
    private final int[] children;

    private final Level[] at;
    private final Level[] beyond;

    /** Per node, the lowest level of all names with that prefix. */
    private final Level[] lowest;

    private final Level highest;

    RuleTree(byte[] labels, int[] children, Level[] at, Level[] beyond) {
        this.labels = labels;
        this.children = children;
        this.at = at;
        this.beyond = beyond;
        this.lowest = lowest(children, at, beyond);
        this.highest = highest(at, beyond);
    }

    /** Returns a tree that gives every name the same level. */
    static RuleTree of(Level level) {
        return Objects.requireNonNull(UNIFORM.get(level));
    }

    /** Estimates the heap usage: five arrays, each with one element per node. */
    long retainedBytes() {
        return 144 + 17L * at.length;
    }

    /** Children have higher numbers than their parents. */
    private static Level[] lowest(int[] children, Level[] at, Level[] beyond) {
        Level[] lowest = new Level[at.length];
        for (int node = at.length - 1; node >= 0; node--) {
            Level level = lower(at[node], beyond[node]);
            for (int child = children[node]; child < children[node + 1]; child++) {
                level = lower(level, lowest[child]);
            }
            lowest[node] = level;
        }
        return lowest;
    }

    private static Level lower(Level one, Level other) {
        return one.compareTo(other) <= 0 ? one : other;
    }

    private static Level highest(Level[] at, Level[] beyond) {
        Level highest = Level.DENY;
        for (int node = 0; node < at.length; node++) {
            highest = at[node].compareTo(highest) > 0 ? at[node] : highest;
            highest = beyond[node].compareTo(highest) > 0 ? beyond[node] : highest;
        }
        return highest;
    }

    Level level(String name) {
        return level(position(name));
    }

    Level level(byte[] name) {
        return level(position(name));
    }

    private Level level(int position) {
        return position < 0 ? beyond[~position] : at[position];
    }

    /** Returns the lowest level of all names with a prefix. */
    Level lowestBelow(String prefix) {
        return lowestBelow(position(prefix));
    }

    Level lowestBelow(byte[] prefix) {
        return lowestBelow(position(prefix));
    }

    private Level lowestBelow(int position) {
        return position < 0 ? beyond[~position] : lowest[position];
    }

    Level lowest() {
        return lowest[ROOT];
    }

    /** The last byte of the name that ends at a node. */
    int label(int node) {
        return Byte.toUnsignedInt(labels[node]);
    }

    /** Returns a node's first child. Its children end where those of the next node begin. */
    int firstChild(int node) {
        return children[node];
    }

    /** The level of the name that ends at a node. */
    Level at(int node) {
        return at[node];
    }

    /** Returns the level of names that leave the trie after a node. */
    Level beyond(int node) {
        return beyond[node];
    }

    Level highest() {
        return highest;
    }

    private int position(byte[] name) {
        int position = ROOT;
        for (int index = 0; index < name.length && position >= 0; index++) {
            position = next(position, name[index]);
        }
        return position;
    }

    private int position(String name) {
        int position = ROOT;
        for (int index = 0; index < name.length() && position >= 0; index++) {
            char character = name.charAt(index);
            if (character < 0x80) {
                position = next(position, character);
            } else {
                int codePoint = name.codePointAt(index);
                position = nextNonAscii(position, codePoint);
                index += Character.charCount(codePoint) - 1;
            }
        }
        return position;
    }

    /** Follows the UTF-8 bytes of a character. A lone surrogate, which UTF-8 cannot encode, is treated as U+FFFD. */
    private int nextNonAscii(int from, int character) {
        int codePoint =
                character >= Character.MIN_SURROGATE && character <= Character.MAX_SURROGATE ? 0xfffd : character;
        if (codePoint < 0x800) {
            return next(next(from, 0xc0 | (codePoint >> 6)), 0x80 | (codePoint & 0x3f));
        }
        int position = codePoint < 0x10000
                ? next(from, 0xe0 | (codePoint >> 12))
                : next(next(from, 0xf0 | (codePoint >> 18)), 0x80 | ((codePoint >> 12) & 0x3f));
        return next(next(position, 0x80 | ((codePoint >> 6) & 0x3f)), 0x80 | (codePoint & 0x3f));
    }

    /** Advances by one byte. A position that has left the trie stays unchanged. */
    private int next(int position, int label) {
        if (position < 0) {
            return position;
        }
        int from = children[position];
        int to = children[position + 1];
        while (from < to) {
            int middle = (from + to) >>> 1;
            int difference = (labels[middle] & 0xff) - (label & 0xff);
            if (difference == 0) {
                return middle;
            }
            if (difference < 0) {
                from = middle + 1;
            } else {
                to = middle;
            }
        }
        return ~position;
    }

    /** Adds everything that {@link #equals} compares to a digest. */
    void addTo(MessageDigest digest) {
        ByteBuffer shape =
                ByteBuffer.allocate(Integer.BYTES * (children.length + 1)).putInt(children.length);
        shape.asIntBuffer().put(children);
        digest.update(shape.array());
        digest.update(labels);
        for (int node = 0; node < at.length; node++) {
            digest.update((at[node].name() + beyond[node].name()).getBytes(StandardCharsets.US_ASCII));
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof RuleTree tree
                && Arrays.equals(labels, tree.labels)
                && Arrays.equals(children, tree.children)
                && Arrays.equals(at, tree.at)
                && Arrays.equals(beyond, tree.beyond);
    }

    @Override
    public int hashCode() {
        return 31 * (31 * Arrays.hashCode(labels) + Arrays.hashCode(at)) + Arrays.hashCode(beyond);
    }
}
