package dev.praetor.state.kv;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.system.Counters;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.StateReader;

/** Computes the indexes of KV results (semantics.md row 2.10). */
final class KeyIndexes {

    private KeyIndexes() {}

    /** Returns the index for a missing key. */
    static @Unsigned long absent(StateReader state, Scope scope, Bytes key) {
        Tombstone tombstone = state.table(KeyTables.TOMBSTONES).rows().get(scope.prefix(), key.array());
        return tombstone == null ? Counters.keysFloor(state) : tombstone.index();
    }

    /** Returns the index for a prefix: the maximum of its rows, its tombstones and the floor. */
    static @Unsigned long ofPrefix(StateReader state, byte[] prefix) {
        return Math.max(ofRows(state, prefix), Counters.keysFloor(state));
    }

    /** Like {@link #ofPrefix}, without the floor. */
    static @Unsigned long ofRows(StateReader state, byte[] prefix) {
        @Unsigned long rows = state.table(KeyTables.KEYS).rows().mark(prefix);
        @Unsigned long tombstones = state.table(KeyTables.TOMBSTONES).rows().mark(prefix);
        return Math.max(rows, tombstones);
    }

    /** Returns the index for a list. An empty list uses the watched prefix, so that blocking resumes from there. */
    static @Unsigned long list(StateReader state, Scope scope, Bytes prefix, Bytes watched, boolean empty) {
        return ofPrefix(state, KeyTables.rowKey(scope, empty ? watched : prefix));
    }

    /** Returns the index of a prefix's last change without any floor, or 0 if it has no keys. */
    static @Unsigned long own(StateReader state, Scope scope, Bytes prefix) {
        byte[] row = KeyTables.rowKey(scope, prefix);
        return state.table(KeyTables.KEYS).rows().hasPrefix(row)
                ? Math.max(ofRows(state, row), ReapedPrefixes.index(state, scope, prefix))
                : 0;
    }
}
