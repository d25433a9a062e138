package dev.praetor.state.kv;

import dev.praetor.base.Bytes;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Table;
import dev.praetor.state.table.Transaction;
import dev.praetor.state.tree.OrderedTree;

/**
 * Keeps the index of a non-empty prefix from falling when a tombstone under it is reaped, without raising the index of
 * unrelated prefixes.
 *
 * <p>A deletion matters only to the key's prefixes that still have keys: an empty prefix uses the floor, and its next key
 * has a higher index anyway. So one row, at the longest such prefix, replaces the tombstone. If {@code app/a} remains,
 * the deletions of {@code app/b} and {@code app/c/d} share the row {@code app/}.
 *
 * <p>Every row is a prefix of a stored key or tombstone, and is removed with the last of those. Rows are cut shortly after
 * their last slash, or a folder with random names would get a row for each of its keys. The price is that a list of
 * {@code app/web}, without a slash, also counts the deletion of {@code app/weather}.
 */
final class ReapedPrefixes {

    static final Table<Tombstone> TABLE = new Table<>(
            48, "reaped-prefixes", ClusterVersion.V4, Tombstone.CODEC, row -> rowKey(row.key()), Tombstone::index);

    private static final int BYTES_AFTER_SLASH = 2;

    private ReapedPrefixes() {}

    /** Returns an index that covers the reaped deletions under a non-empty prefix. */
    static @Unsigned long index(StateReader state, Scope scope, Bytes prefix) {
        OrderedTree<Tombstone> rows = state.table(TABLE).rows();
        Tombstone shortened = rows.get(KeyTables.rowKey(scope, shorten(prefix)));
        return Math.max(rows.mark(KeyTables.rowKey(scope, prefix)), shortened == null ? 0 : shortened.index());
    }

    /** Records a reaped tombstone. They must arrive in the order of their indexes, because a row replaces earlier ones. */
    static void add(Transaction transaction, Tombstone reaped) {
        Bytes key = reaped.key();
        OrderedTree<?> keys = transaction.table(KeyTables.KEYS).rows();
        if (keys.size() == 0) {
            removeUnder(transaction, Bytes.EMPTY);
            return;
        }
        int shared = keys.commonPrefixLength(rowKey(key)) - Scope.LOCAL.prefix().length;
        if (shared < key.length()) {
            removeUnder(transaction, key.slice(0, shared + 1));
        }
        Bytes prefix = key.slice(0, shared);
        if (keys.mark(rowKey(prefix)) < reaped.index()) {
            transaction.put(TABLE, new Tombstone(shorten(prefix), reaped.index()));
        }
    }

    private static void removeUnder(Transaction transaction, Bytes prefix) {
        for (Tombstone row :
                transaction.table(TABLE).rows().prefix(rowKey(prefix)).toList()) {
            transaction.remove(TABLE, rowKey(row.key()));
        }
    }

    private static Bytes shorten(Bytes prefix) {
        int folder = prefix.length();
        while (folder > 0 && prefix.at(folder - 1) != '/') {
            folder--;
        }
        return prefix.slice(0, Math.min(prefix.length(), folder + BYTES_AFTER_SLASH));
    }

    private static byte[] rowKey(Bytes prefix) {
        return KeyTables.rowKey(Scope.LOCAL, prefix);
    }
}
