package dev.praetor.state.tree;

import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Read access to entries in unsigned byte order, in a published tree or an editor. Any byte string is a valid key,
 * including the empty one and prefixes of other keys.
 */
public abstract sealed class OrderedTree<V> permits ArtTree, ArtEditor {

    abstract @Nullable Node root();

    abstract ToLongFunction<? super V> measure();

    /** How many entries there are. */
    public abstract int size();

    public final @Nullable V get(byte[] key) {
        return value(Reads.find(root(), key));
    }

    /** Looks up the concatenation of two arrays without joining them. */
    public final @Nullable V get(byte[] head, byte[] tail) {
        return value(Reads.find(root(), head, tail));
    }

    /** All entries whose key begins with a prefix, in order. */
    public final Cursor<V> prefix(byte[] prefix) {
        return Cursor.prefix(root(), prefix);
    }

    /** Like {@link #prefix}, but may skip the entries whose measure is below a minimum. */
    public final Cursor<V> prefix(byte[] prefix, long minMeasure) {
        Cursor<V> cursor = prefix(prefix);
        cursor.minMark = minMeasure;
        return cursor;
    }

    /** All entries whose key is the bound or comes after it, in order. */
    public final Cursor<V> from(byte[] bound) {
        return Cursor.from(root(), bound);
    }

    /** Whether any key begins with a prefix. */
    public final boolean hasPrefix(byte[] prefix) {
        return Reads.subtree(root(), prefix) != null;
    }

    /** Returns the length of the longest prefix of {@code key} that some entry's key starts with. */
    public final int commonPrefixLength(byte[] key) {
        return Reads.commonPrefixLength(root(), key);
    }

    /** Visits the entries whose keys are prefixes of the given key, shortest first. */
    @SuppressWarnings("unchecked") // only values of type V were put
    public final void forEachPrefixOf(byte[] key, Consumer<V> visitor) {
        Reads.forEachPrefixOf(root(), key, leaf -> visitor.accept((V) leaf.value));
    }

    /** The entry with the lowest key. */
    public final @Nullable V first() {
        return value(Reads.first(root()));
    }

    /**
     * Returns an upper bound on the measures of the entries under a prefix, or 0 if there are none, in time linear in
     * the prefix length. The bound is exact except that removed or replaced entries may still contribute.
     */
    public final long mark(byte[] prefix) {
        return Reads.mark(root(), prefix, measure());
    }

    @SuppressWarnings("unchecked") // only values of type V were put
    final @Nullable V value(@Nullable Leaf leaf) {
        return leaf == null ? null : (V) leaf.value;
    }
}
