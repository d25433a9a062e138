package dev.praetor.model.acl.rule;

import java.util.Arrays;

/**
 * The rules about one resource, as a tree with a node for each byte of their names (UTF-8). A name is followed byte by byte from the root: the cost is
 * that of its length, whatever the number of rules, and nothing is allocated. Immutable.
 *
 * <p>Nodes are numbers. The children of a node are in a row, those of node {@code n} from {@code children[n]} to before {@code children[n + 1]}, and
 * sorted by their byte. Following a name ends at a place: a node, or {@code ~node} where the name goes on behind that node and no rule's name does.
 */
final class RuleTree {

    /** The node of the empty name. */
    static final int ROOT = 0;

    private final byte[] letters;
    private final int[] children;

    private final Level[] at;
    private final Level[] beyond;

    /** The lowest level of all names that begin with that of a node. */
    private final Level[] lowest;

    private final Level highest;

    RuleTree(byte[] letters, int[] children, Level[] at, Level[] beyond) {
        this.letters = letters;
        this.children = children;
        this.at = at;
        this.beyond = beyond;
        this.lowest = lowest(children, at, beyond);
        this.highest = highest(at, beyond);
    }

    /** The same level for every name. */
    static RuleTree of(Level level) {
        return new RuleTree(new byte[1], new int[] {1, 1}, new Level[] {level}, new Level[] {level});
    }

    /** An estimate of the heap that the tree takes: five arrays, with an element per node in each. */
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
        return level(place(name));
    }

    Level level(byte[] name) {
        return level(place(name));
    }

    private Level level(int place) {
        return place < 0 ? beyond[~place] : at[place];
    }

    /** The lowest level of all names that begin with a prefix. */
    Level lowestBelow(String prefix) {
        return lowestBelow(place(prefix));
    }

    Level lowestBelow(byte[] prefix) {
        return lowestBelow(place(prefix));
    }

    private Level lowestBelow(int place) {
        return place < 0 ? beyond[~place] : lowest[place];
    }

    Level lowest() {
        return lowest[ROOT];
    }

    /** The last byte of the name that ends at a node. */
    int letter(int node) {
        return Byte.toUnsignedInt(letters[node]);
    }

    /** The first child of a node. Its last one stands before the first of the next node. */
    int firstChild(int node) {
        return children[node];
    }

    /** The level of the name that ends at a node. */
    Level at(int node) {
        return at[node];
    }

    /** The level of names that go on behind a node where no rule's name does. */
    Level beyond(int node) {
        return beyond[node];
    }

    Level highest() {
        return highest;
    }

    private int place(byte[] name) {
        int place = ROOT;
        for (int index = 0; index < name.length && place >= 0; index++) {
            place = next(place, name[index]);
        }
        return place;
    }

    private int place(String name) {
        int place = ROOT;
        for (int index = 0; index < name.length() && place >= 0; index++) {
            char character = name.charAt(index);
            if (character < 0x80) {
                place = next(place, character);
            } else {
                int point = name.codePointAt(index);
                place = nextBeyondAscii(place, point);
                index += Character.charCount(point) - 1;
            }
        }
        return place;
    }

    /** Follows the UTF-8 bytes of a character. A lone surrogate, which UTF-8 cannot say, counts as U+FFFD. */
    private int nextBeyondAscii(int from, int character) {
        int point = character >= Character.MIN_SURROGATE && character <= Character.MAX_SURROGATE ? 0xfffd : character;
        if (point < 0x800) {
            return next(next(from, 0xc0 | (point >> 6)), 0x80 | (point & 0x3f));
        }
        int place = point < 0x10000
                ? next(from, 0xe0 | (point >> 12))
                : next(next(from, 0xf0 | (point >> 18)), 0x80 | ((point >> 12) & 0x3f));
        return next(next(place, 0x80 | ((point >> 6) & 0x3f)), 0x80 | (point & 0x3f));
    }

    /** The place one byte further. Once no rule's name goes on, none does later. */
    private int next(int place, int letter) {
        if (place < 0) {
            return place;
        }
        int from = children[place];
        int to = children[place + 1];
        while (from < to) {
            int middle = (from + to) >>> 1;
            int difference = (letters[middle] & 0xff) - (letter & 0xff);
            if (difference == 0) {
                return middle;
            }
            if (difference < 0) {
                from = middle + 1;
            } else {
                to = middle;
            }
        }
        return ~place;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof RuleTree tree
                && Arrays.equals(letters, tree.letters)
                && Arrays.equals(children, tree.children)
                && Arrays.equals(at, tree.at)
                && Arrays.equals(beyond, tree.beyond);
    }

    @Override
    public int hashCode() {
        return 31 * (31 * Arrays.hashCode(letters) + Arrays.hashCode(at)) + Arrays.hashCode(beyond);
    }
}
