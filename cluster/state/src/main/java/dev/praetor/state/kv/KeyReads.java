package dev.praetor.state.kv;

import dev.praetor.base.Bytes;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.system.Counters;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.tree.Cursor;
import dev.praetor.state.upgrade.ReplayRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** KV lookups, on a snapshot or within a transaction. */
public final class KeyReads {

    /** A key, and the index of its last write or its deletion. */
    public record ChangedKey(Bytes key, @Unsigned long index) {}

    private KeyReads() {}

    public static @Nullable DirEntry get(StateReader state, Bytes key) {
        return get(state, Scope.LOCAL, key);
    }

    public static @Nullable DirEntry get(StateReader state, Scope scope, Bytes key) {
        return state.table(KeyTables.KEYS).rows().get(scope.prefix(), key.array());
    }

    /** Whether any key begins with a prefix. */
    public static boolean exists(StateReader state, Bytes prefix) {
        return state.table(KeyTables.KEYS)
                .rows()
                .prefix(KeyTables.rowKey(Scope.LOCAL, prefix))
                .next();
    }

    /** The rows of all keys that begin with a prefix, in order. */
    public static List<DirEntry> list(StateReader state, Scope scope, Bytes prefix) {
        return state.table(KeyTables.KEYS)
                .rows()
                .prefix(KeyTables.rowKey(scope, prefix))
                .toList();
    }

    /**
     * Returns the prefix that a blocking list watches: its own or, while that is empty, the nearest non-empty parent
     * folder. Consul similarly wakes on siblings of a missing prefix (semantics.md row 1.9), and clients depend on it.
     * Spring Cloud polls its prefixes in turn on one thread, including missing ones for unused profiles. A prefix
     * with tombstones, such as a drained queue, is not missing and watches only itself.
     */
    public static Bytes watchedPrefix(StateReader state, Bytes prefix) {
        byte[] row = KeyTables.rowKey(Scope.LOCAL, prefix);
        int sharedLength = state.table(KeyTables.KEYS).rows().commonPrefixLength(row) - (row.length - prefix.length());
        if (sharedLength >= prefix.length()
                || state.table(KeyTables.TOMBSTONES).rows().mark(row) != 0) {
            return prefix;
        }
        int end = Math.max(sharedLength, 0);
        while (end > 0 && prefix.at(end - 1) != '/') {
            end--;
        }
        return prefix.slice(0, end);
    }

    /**
     * Returns whether a key under a prefix was written or deleted after an index. A restore writes every key. Deletions
     * count only until their tombstones are reaped, whereas {@link #lastChange} assumes that every reaped tombstone was
     * under the prefix.
     */
    public static boolean isKnownToDiffer(StateSnapshot state, Bytes prefix, @Unsigned long index) {
        @Unsigned long rows = KeyIndexes.ofRows(state, KeyTables.rowKey(Scope.LOCAL, prefix));
        return Long.compareUnsigned(Math.max(rows, state.floor()), index) > 0 && !isOwnIndex(state, prefix, index);
    }

    /**
     * Returns whether the keys and tombstones under a prefix show all its changes after an index, even one below a floor.
     * A key that is no newer than the index proves that there was no restore since, unless the restore came before
     * {@link ReplayRule#KEY_INDEXES} applied. If that one undid a write, the prefix's own index is lower.
     */
    public static boolean showsAllChangesAfter(StateReader state, Bytes prefix, @Unsigned long index) {
        if (!ReplayRule.KEY_INDEXES.appliesTo(state)
                || KeyIndexes.own(state, Scope.LOCAL, prefix) < index
                || ReapedPrefixes.index(state, Scope.LOCAL, prefix) > index) {
            return false;
        }
        Cursor<DirEntry> keys = state.table(KeyTables.KEYS).rows().prefix(KeyTables.rowKey(Scope.LOCAL, prefix));
        while (keys.next()) {
            if (keys.value().raftIndex().modifyIndex() <= index) {
                return true;
            }
        }
        return false;
    }

    private static boolean isOwnIndex(StateReader state, Bytes prefix, @Unsigned long index) {
        return index != 0 && index == KeyIndexes.own(state, Scope.LOCAL, prefix);
    }

    /** Returns a key under a prefix that changed after an index, or null. It misses deletions that have been reaped. */
    public static @Nullable ChangedKey changedAfter(StateReader state, Bytes prefix, @Unsigned long index) {
        byte[] row = KeyTables.rowKey(Scope.LOCAL, prefix);
        Cursor<DirEntry> keys = state.table(KeyTables.KEYS).rows().prefix(row);
        while (keys.next()) {
            if (keys.value().raftIndex().modifyIndex() > index) {
                return new ChangedKey(
                        keys.value().key(), keys.value().raftIndex().modifyIndex());
            }
        }
        Cursor<Tombstone> deleted = state.table(KeyTables.TOMBSTONES).rows().prefix(row);
        while (deleted.next()) {
            if (deleted.value().index() > index) {
                return new ChangedKey(deleted.value().key(), deleted.value().index());
            }
        }
        return null;
    }

    /** Returns the index of a key's last write or deletion, or 0 if it has neither a row nor a tombstone. */
    public static @Unsigned long knownChange(StateReader state, Bytes key) {
        DirEntry entry = get(state, key);
        if (entry != null) {
            return entry.raftIndex().modifyIndex();
        }
        Tombstone tombstone = state.table(KeyTables.TOMBSTONES).rows().get(Scope.LOCAL.prefix(), key.array());
        return tombstone == null ? 0 : tombstone.index();
    }

    /** Returns an index after which every deletion still has its tombstone. */
    public static @Unsigned long lastReaped(StateReader state) {
        return Counters.keysFloor(state);
    }

    /** Returns an index after which no key under a prefix was written or deleted. */
    public static @Unsigned long lastChange(StateReader state, Bytes prefix) {
        return KeyIndexes.ofPrefix(state, KeyTables.rowKey(Scope.LOCAL, prefix));
    }
}
