package dev.praetor.state.kv;

import dev.praetor.base.Bytes;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.tree.Cursor;
import java.util.ArrayList;
import java.util.List;

/**
 * Lists the keys under a prefix, grouping them at the first separator after the prefix (semantics.md row 2.11). An
 * empty separator disables grouping. The cost depends on the size of the result, not of the groups.
 *
 * @param watched the prefix or a parent of it; see {@link KeyReads#watchedPrefix}
 */
public record ListKeyNames(Scope scope, Bytes prefix, Bytes separator, Bytes watched) implements KeyQuery<List<Bytes>> {

    /** Reads the local scope. */
    public ListKeyNames(Bytes prefix, Bytes separator, Bytes watched) {
        this(Scope.LOCAL, prefix, separator, watched);
    }

    /** Chooses the watched prefix from the current state. */
    public static ListKeyNames in(StateReader state, Bytes prefix, Bytes separator) {
        return new ListKeyNames(prefix, separator, KeyReads.watchedPrefix(state, prefix));
    }

    @Override
    public Indexed<List<Bytes>> run(StateSnapshot snapshot) {
        byte[] rows = KeyTables.rowKey(scope, prefix);
        List<Bytes> names = new ArrayList<>();
        ByteSearch separators = new ByteSearch(separator);
        Cursor<DirEntry> cursor = snapshot.table(KeyTables.KEYS).rows().prefix(rows);
        boolean more = cursor.next();
        while (more && cursor.value().key().startsWith(prefix)) {
            Bytes key = cursor.value().key();
            int end = separator.isEmpty() ? -1 : separators.find(key, prefix.length());
            if (end < 0) {
                names.add(key);
                more = cursor.next();
            } else {
                Bytes group = key.slice(0, end + separator.length());
                names.add(group);
                more = skipGroup(cursor, group);
            }
        }
        return snapshot.indexed(KeyIndexes.list(snapshot, scope, prefix, watched, names.isEmpty()), names);
    }

    /** Groups the keys of the given entries in the same way, for callers whose ACLs hide some keys. */
    public static List<Bytes> groupKeys(List<DirEntry> entries, Bytes prefix, Bytes separator) {
        List<Bytes> names = new ArrayList<>();
        ByteSearch separators = new ByteSearch(separator);
        for (DirEntry entry : entries) {
            int end = separator.isEmpty() ? -1 : separators.find(entry.key(), prefix.length());
            Bytes name = end < 0 ? entry.key() : entry.key().slice(0, end + separator.length());
            if (names.isEmpty() || !names.getLast().equals(name)) {
                names.add(name);
            }
        }
        return names;
    }

    /** Advances from the first key of a group to the first key after it, which may be outside the prefix. */
    private boolean skipGroup(Cursor<DirEntry> cursor, Bytes group) {
        if (!cursor.next()) {
            return false;
        }
        if (!cursor.value().key().startsWith(group)) {
            return true;
        }
        cursor.seek(KeyBuilder.successor(KeyTables.rowKey(scope, group)));
        return cursor.next();
    }

    @Override
    public @Unsigned long ownIndex(StateReader state) {
        return KeyIndexes.own(state, scope, prefix);
    }

    @Override
    public Interest interest() {
        return new Interest.Prefix(scope, watched);
    }
}
