package dev.praetor.state.kv;

import dev.praetor.base.Bytes;
import dev.praetor.model.acl.rule.AllowedNames;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.TableEditor;
import dev.praetor.state.table.TableReader;
import dev.praetor.state.tree.Cursor;
import dev.praetor.state.tree.OrderedTree;
import java.util.Arrays;
import java.util.function.Consumer;

/** The keys under a prefix at one point in time. Creating it takes constant time. Immutable. */
public final class KeyRange {

    private final OrderedTree<DirEntry> rows;
    private final byte[] prefix;

    private KeyRange(OrderedTree<DirEntry> rows, byte[] prefix) {
        this.rows = rows;
        this.prefix = prefix;
    }

    /** The keys that begin with a prefix now. Later writes of a running command do not change the range. */
    public static KeyRange of(StateReader state, Bytes prefix) {
        TableReader<DirEntry> table = state.table(KeyTables.KEYS);
        TableReader<DirEntry> frozen = table instanceof TableEditor<DirEntry> editor ? editor.freeze() : table;
        return new KeyRange(frozen.rows(), KeyTables.rowKey(Scope.LOCAL, prefix));
    }

    /** Returns a cursor at the range's first key that is not below a bound. It continues past the range's end. */
    public Cursor<DirEntry> from(Bytes bound) {
        byte[] row = KeyTables.rowKey(Scope.LOCAL, bound);
        return rows.from(Arrays.compareUnsigned(row, prefix) > 0 ? row : prefix);
    }

    /** Visits every key in order. */
    public void forEach(Consumer<DirEntry> visitor) {
        Cursor<DirEntry> cursor = rows.prefix(prefix);
        while (cursor.next()) {
            visitor.accept(cursor.value());
        }
    }

    /**
     * Visits the allowed keys in order. Each run of hidden keys is skipped with one seek.
     *
     * @return whether any key was hidden
     */
    public boolean forEach(AllowedNames allowed, Consumer<DirEntry> visitor) {
        boolean hidden = false;
        Cursor<DirEntry> cursor = rows.from(prefix);
        while (cursor.next() && hasPrefix(cursor.key())) {
            byte[] name = cursor.value().key().array();
            byte[] next = allowed.firstAllowed(name);
            if (next == null) {
                return true;
            }
            if (Arrays.equals(next, name)) {
                visitor.accept(cursor.value());
            } else {
                hidden = true;
                cursor.seek(KeyTables.rowKey(Scope.LOCAL, Bytes.wrap(next)));
            }
        }
        return hidden;
    }

    private boolean hasPrefix(byte[] row) {
        return row.length >= prefix.length && Arrays.equals(row, 0, prefix.length, prefix, 0, prefix.length);
    }
}
