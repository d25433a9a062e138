package dev.praetor.state.tree;

import java.util.Arrays;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A mutable view of a tree. Not thread-safe.
 *
 * <p>Each branch that the editor copies or creates carries its token. Only this editor can reach such a branch, so
 * later changes happen in place. {@link #freeze()} publishes the current version and takes a new token, which makes
 * every branch immutable. A path is therefore copied only once for all changes between two versions.
 */
public final class ArtEditor<V> extends OrderedTree<V> {

    private static final byte[] NO_BYTES = {};

    private final ToLongFunction<? super V> measure;
    private @Nullable Node root;
    private int size;
    private Owner owner = new Owner();

    /** The current version, if it has been published. */
    private @Nullable ArtTree<V> frozen;

    ArtEditor(ArtTree<V> tree) {
        measure = tree.measure();
        root = tree.root();
        size = tree.size();
        frozen = tree;
    }

    /** Publishes the current version. Returns the same object if nothing has changed. */
    public ArtTree<V> freeze() {
        if (frozen != null) {
            return frozen;
        }
        owner = new Owner();
        ArtTree<V> tree = new ArtTree<>(root, size, measure);
        frozen = tree;
        return tree;
    }

    /** Resets to another version, usually an earlier one, discarding all later changes. */
    public void reset(ArtTree<V> tree) {
        owner = new Owner();
        root = tree.root();
        size = tree.size();
        frozen = tree;
    }

    /**
     * Adds or replaces an entry.
     *
     * @param key becomes part of the tree: the caller may not change it afterwards
     * @return the value that was replaced
     */
    public @Nullable V put(byte[] key, V value) {
        frozen = null;
        Leaf added = new Leaf(key, value);
        long mark = measure.applyAsLong(value);
        Node node = root;
        Inner parent = null;
        byte via = 0;
        int depth = 0;
        while (node instanceof Inner branch) {
            int matched = branch.matchLength(key, depth);
            if (matched < branch.prefix.length) {
                link(parent, via, split(branch, matched, added, depth, mark));
                size++;
                return null;
            }
            depth += matched;
            Inner owned = ensureOwned(branch, parent, via);
            owned.mark = Math.max(owned.mark, mark);
            if (depth == key.length) {
                Leaf replaced = owned.leaf;
                owned.leaf = added;
                return replaced(replaced);
            }
            Node child = owned.child(key[depth]);
            if (child == null) {
                Inner holder = owned.add(key[depth], added);
                if (holder != owned) {
                    link(parent, via, holder);
                }
                size++;
                return null;
            }
            parent = owned;
            via = key[depth];
            node = child;
            depth++;
        }
        if (node instanceof Leaf leaf && !leaf.hasKey(key)) {
            link(parent, via, fork(leaf, added, depth, mark));
            size++;
            return null;
        }
        link(parent, via, added);
        return replaced((Leaf) node);
    }

    private @Nullable V replaced(@Nullable Leaf leaf) {
        if (leaf == null) {
            size++;
        }
        return value(leaf);
    }

    /** Splits a branch whose prefix diverges from a new leaf's key after {@code matched} bytes. */
    private Inner split(Inner old, int matched, Leaf added, int depth, long mark) {
        Inner lower = old.owner == owner ? old : old.copy(owner);
        Inner upper = InnerSorted.small(owner, Arrays.copyOf(old.prefix, matched), Math.max(old.mark, mark));
        byte next = old.prefix[matched];
        lower.prefix = rest(old.prefix, matched + 1);
        upper.add(next, lower);
        attach(upper, added, depth + matched);
        return upper;
    }

    /** Creates a branch for two leaves whose keys share at least {@code depth} bytes. */
    private Inner fork(Leaf old, Leaf added, int depth, long mark) {
        int limit = Math.min(old.key.length, added.key.length);
        int shared = depth;
        while (shared < limit && old.key[shared] == added.key[shared]) {
            shared++;
        }
        byte[] prefix = shared == depth ? NO_BYTES : Arrays.copyOfRange(added.key, depth, shared);
        Inner branch = InnerSorted.small(owner, prefix, Math.max(Reads.markOf(old, measure), mark));
        attach(branch, old, shared);
        attach(branch, added, shared);
        return branch;
    }

    private static void attach(Inner branch, Leaf leaf, int depth) {
        if (leaf.key.length == depth) {
            branch.leaf = leaf;
            return;
        }
        branch.add(leaf.key[depth], leaf);
    }

    /** Removes an entry and returns its value. */
    public @Nullable V remove(byte[] key) {
        Leaf found = Reads.find(root, key);
        if (found == null) {
            return null;
        }
        frozen = null;
        size--;
        Inner grandparent = null;
        byte viaGrandparent = 0;
        Inner parent = null;
        byte via = 0;
        Node node = root;
        int depth = 0;
        while (node instanceof Inner branch) {
            Inner owned = ensureOwned(branch, parent, via);
            depth += owned.prefix.length;
            if (depth == key.length) {
                owned.leaf = null;
                collapse(owned, parent, via);
                return value(found);
            }
            grandparent = parent;
            viaGrandparent = via;
            parent = owned;
            via = key[depth];
            node = owned.child(via);
            depth++;
        }
        if (parent == null) {
            root = null;
            return value(found);
        }
        Inner holder = parent.remove(via);
        if (holder != parent) {
            link(grandparent, viaGrandparent, holder);
        }
        collapse(holder, grandparent, viaGrandparent);
        return value(found);
    }

    /** Collapses a branch that has only one child or only a leaf. */
    private void collapse(Inner branch, @Nullable Inner parent, byte via) {
        if (branch.count == 0 && branch.leaf != null) {
            link(parent, via, branch.leaf);
            return;
        }
        if (branch.count != 1 || branch.leaf != null) {
            return;
        }
        int slot = branch.slotFrom(0);
        switch (branch.atSlot(slot)) {
            case Leaf leaf -> link(parent, via, leaf);
            case Inner inner -> {
                Inner owned = inner.owner == owner ? inner : inner.copy(owner);
                byte[] joined = Arrays.copyOf(branch.prefix, branch.prefix.length + 1 + inner.prefix.length);
                joined[branch.prefix.length] = branch.byteAt(slot);
                System.arraycopy(inner.prefix, 0, joined, branch.prefix.length + 1, inner.prefix.length);
                owned.prefix = joined;
                link(parent, via, owned);
            }
        }
    }

    /** Returns the branch if this editor owns it, otherwise replaces it with an owned copy. */
    private Inner ensureOwned(Inner branch, @Nullable Inner parent, byte via) {
        if (branch.owner == owner) {
            return branch;
        }
        Inner copy = branch.copy(owner);
        link(parent, via, copy);
        return copy;
    }

    private void link(@Nullable Inner parent, byte via, Node child) {
        if (parent == null) {
            root = child;
            return;
        }
        parent.replace(via, child);
    }

    private static byte[] rest(byte[] bytes, int from) {
        return from == bytes.length ? NO_BYTES : Arrays.copyOfRange(bytes, from, bytes.length);
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    @Nullable
    Node root() {
        return root;
    }

    @Override
    ToLongFunction<? super V> measure() {
        return measure;
    }
}
