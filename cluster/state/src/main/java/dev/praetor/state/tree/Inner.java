package dev.praetor.state.tree;

import org.jspecify.annotations.Nullable;

/**
 * An inner node: a shared key prefix, at most one entry that ends here, and a child per next byte.
 *
 * <p>Only the editor whose current token is {@link #owner} may modify it. A node with any other token is immutable,
 * because a published tree may hold it. Children are addressed by slots, which are in byte order.
 */
abstract sealed class Inner extends Node permits InnerSorted, Inner48, Inner256 {

    static final int NO_SLOT = -1;

    final Owner owner;
    byte[] prefix;

    @Nullable
    Leaf leaf;

    /**
     * The highest measure of any entry that was ever put below while this node existed; removing entries does not
     * lower it.
     */
    long mark;

    /** The number of children, excluding the leaf. */
    int count;

    Inner(Owner owner, byte[] prefix, @Nullable Leaf leaf, long mark) {
        this.owner = owner;
        this.prefix = prefix;
        this.leaf = leaf;
        this.mark = mark;
    }

    abstract @Nullable Node child(byte next);

    /** Replaces the child of a byte that has one. */
    abstract void replace(byte next, Node child);

    /** Adds a child for an unused byte. Returns this node or its larger replacement. */
    abstract Inner add(byte next, Node child);

    /** Removes an existing child. Returns this node or its smaller replacement. */
    abstract Inner remove(byte next);

    abstract Inner copy(Owner newOwner);

    /** The slot of the lowest child whose byte, unsigned, is at least the given one, or {@link #NO_SLOT}. */
    abstract int slotFrom(int unsignedByte);

    /** The slot after a slot, or {@link #NO_SLOT}. */
    abstract int slotAfter(int slot);

    abstract Node atSlot(int slot);

    abstract byte byteAt(int slot);

    /** How many bytes of the prefix a key matches from an offset on. */
    int matchLength(byte[] key, int offset) {
        int limit = Math.min(prefix.length, key.length - offset);
        int matched = 0;
        while (matched < limit && prefix[matched] == key[offset + matched]) {
            matched++;
        }
        return matched;
    }
}
