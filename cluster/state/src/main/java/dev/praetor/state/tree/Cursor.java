package dev.praetor.state.tree;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An iterator over entries in key order. Not thread-safe. A cursor over an editor is valid until the next change. */
public final class Cursor<V> {

    /** The slot of a branch that is not entered yet. */
    private static final int BEFORE = -2;

    private final @Nullable Node root;
    private @Nullable Inner[] branches = new Inner[8];
    private int[] slots = new int[8];
    private int depth;

    /** Branches with a lower mark are skipped. */
    long minMark = Long.MIN_VALUE;

    /** The entry to visit before the branches. */
    private @Nullable Leaf pending;

    private @Nullable Leaf current;

    private Cursor(@Nullable Node root) {
        this.root = root;
    }

    static <V> Cursor<V> prefix(@Nullable Node root, byte[] prefix) {
        Cursor<V> cursor = new Cursor<>(root);
        Node node = Reads.subtree(root, prefix);
        if (node != null) {
            cursor.enter(node);
        }
        return cursor;
    }

    static <V> Cursor<V> from(@Nullable Node root, byte[] bound) {
        Cursor<V> cursor = new Cursor<>(root);
        cursor.seek(bound);
        return cursor;
    }

    /** Repositions at the first entry at or after a bound, dropping any prefix restriction. */
    public void seek(byte[] bound) {
        depth = 0;
        pending = null;
        current = null;
        Node node = root;
        int offset = 0;
        while (node instanceof Inner inner) {
            int matched = inner.matchLength(bound, offset);
            if (offset + matched == bound.length) {
                enter(inner);
                return;
            }
            if (matched < inner.prefix.length) {
                if (Byte.compareUnsigned(inner.prefix[matched], bound[offset + matched]) > 0) {
                    enter(inner);
                }
                return;
            }
            offset += matched;
            byte next = bound[offset];
            offset++;
            int slot = inner.slotFrom(Byte.toUnsignedInt(next));
            push(inner, slot);
            if (slot == Inner.NO_SLOT || inner.byteAt(slot) != next) {
                return;
            }
            slots[depth - 1] = inner.slotAfter(slot);
            node = inner.atSlot(slot);
        }
        if (node instanceof Leaf leaf && Arrays.compareUnsigned(leaf.key, bound) >= 0) {
            pending = leaf;
        }
    }

    /** Advances to the next entry, or to the first on the initial call. Returns false at the end. */
    public boolean next() {
        if (pending != null) {
            current = pending;
            pending = null;
            return true;
        }
        while (depth > 0) {
            Inner branch = branches[depth - 1];
            assert branch != null;
            int slot = slots[depth - 1];
            if (slot == BEFORE) {
                slots[depth - 1] = branch.slotFrom(0);
                if (branch.leaf != null) {
                    current = branch.leaf;
                    return true;
                }
                continue;
            }
            if (slot == Inner.NO_SLOT) {
                depth--;
                branches[depth] = null;
                continue;
            }
            slots[depth - 1] = branch.slotAfter(slot);
            switch (branch.atSlot(slot)) {
                case Leaf leaf -> {
                    current = leaf;
                    return true;
                }
                case Inner inner -> {
                    if (inner.mark >= minMark) {
                        push(inner, BEFORE);
                    }
                }
            }
        }
        current = null;
        return false;
    }

    /** Returns the current key, which the caller must not modify. */
    public byte[] key() {
        return currentLeaf().key;
    }

    @SuppressWarnings("unchecked") // a tree holds only values of its type
    public V value() {
        return (V) currentLeaf().value;
    }

    /** The values of all entries not visited yet, in order. */
    public List<V> toList() {
        List<V> values = new ArrayList<>();
        addTo(values);
        return values;
    }

    /** Appends the values of all entries not visited yet, in order. */
    public void addTo(List<? super V> values) {
        while (next()) {
            values.add(value());
        }
    }

    private Leaf currentLeaf() {
        if (current == null) {
            throw new IllegalStateException("cursor is not positioned on an entry");
        }
        return current;
    }

    private void enter(Node node) {
        switch (node) {
            case Leaf leaf -> pending = leaf;
            case Inner inner -> push(inner, BEFORE);
        }
    }

    private void push(Inner branch, int slot) {
        if (depth == slots.length) {
            branches = Arrays.copyOf(branches, depth * 2);
            slots = Arrays.copyOf(slots, depth * 2);
        }
        branches[depth] = branch;
        slots[depth] = slot;
        depth++;
    }
}
