package dev.praetor.state.table;

import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.tree.ArtEditor;
import dev.praetor.state.tree.ArtTree;
import dev.praetor.state.tree.OrderedTree;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A mutable view of a table. Owned by one thread, usually the apply thread. */
public final class TableEditor<R> implements TableReader<R> {

    private final Table<R> table;
    private final ArtEditor<R> rows;
    private final List<ArtEditor<R>> indexes = new ArrayList<>();

    /** Shared with published versions, so a change replaces the array. */
    private int[] counts;

    private @Unsigned long lastChange;
    private long heapBytes;

    /** The current version, if it has been published. */
    private @Nullable TableVersion<R> frozen;

    TableEditor(TableVersion<R> version) {
        table = version.table();
        rows = version.tree().edit();
        for (ArtTree<R> index : version.indexTrees()) {
            indexes.add(index.edit());
        }
        counts = version.counts();
        lastChange = version.lastChange();
        heapBytes = version.heapBytes();
        frozen = version;
    }

    /** Adds or replaces a row, and returns the previous one. */
    public @Nullable R put(R row, @Unsigned long index) {
        frozen = null;
        lastChange = index;
        byte[] key = table.key(row);
        R before = rows.put(key, row);
        recount(before, row);
        replaceMultipleKeys(before, row);
        heapBytes += HeapSize.growth(before, row) + (before == null ? table.keyBytes(key) : 0);
        for (Index<R> each : table.indexes()) {
            ArtEditor<R> indexEditor = indexes.get(each.position());
            byte[] keyAfter = each.key(row);
            byte[] keyBefore = before == null ? null : each.key(before);
            heapBytes += each.heapBytes(keyAfter) - each.heapBytes(keyBefore);
            if (keyBefore != null && !Arrays.equals(keyBefore, keyAfter)) {
                indexEditor.remove(keyBefore);
            }
            if (keyAfter != null) {
                indexEditor.put(keyAfter, row);
            }
        }
        return before;
    }

    /** Replaces the stored version of a row with an equal one from another table, so that both share its memory. */
    public void share(R row, TableReader<R> other) {
        byte[] key = table.key(row);
        R existing = other.rows().get(key);
        if (existing != null && existing.equals(rows.get(key))) {
            put(existing, lastChange);
        }
    }

    /** Removes a row and returns it, or null if there was none. */
    public @Nullable R remove(byte[] key, @Unsigned long index) {
        R before = rows.remove(key);
        if (before == null) {
            return null;
        }
        frozen = null;
        lastChange = index;
        recount(before, null);
        replaceMultipleKeys(before, null);
        heapBytes -= HeapSize.of(before) + table.keyBytes(key);
        for (Index<R> each : table.indexes()) {
            byte[] keyBefore = each.key(before);
            heapBytes -= each.heapBytes(keyBefore);
            if (keyBefore != null) {
                indexes.get(each.position()).remove(keyBefore);
            }
        }
        return before;
    }

    private void replaceMultipleKeys(@Nullable R before, @Nullable R after) {
        if (table.multipleKeys().isEmpty()) {
            return;
        }
        table.multipleKeys().forEach((index, keys) -> {
            ArtEditor<R> entries = indexes.get(index.position());
            if (before != null) {
                keys.apply(before).forEach(entries::remove);
            }
            if (after != null) {
                keys.apply(after).forEach(key -> entries.put(key, after));
            }
        });
    }

    private void recount(@Nullable R before, @Nullable R after) {
        for (int position = 0; position < counts.length; position++) {
            RowCount<R> count = table.counts().get(position);
            int change = count.of(after) - count.of(before);
            if (change != 0) {
                counts = counts.clone();
                counts[position] += change;
            }
        }
    }

    /** Sets the index of the last change; for a restore. */
    public void lastChange(@Unsigned long index) {
        frozen = null;
        lastChange = index;
    }

    /** Publishes the current version. Returns the same object if nothing has changed. */
    public TableVersion<R> freeze() {
        TableVersion<R> current = frozen;
        if (current != null) {
            return current;
        }
        List<ArtTree<R>> indexTrees = new ArrayList<>(indexes.size());
        for (ArtEditor<R> indexEditor : indexes) {
            indexTrees.add(indexEditor.freeze());
        }
        current = new TableVersion<>(table, rows.freeze(), indexTrees, counts, lastChange, heapBytes);
        frozen = current;
        return current;
    }

    /** Goes back to an earlier version. */
    void reset(TableVersion<R> version) {
        rows.reset(version.tree());
        for (int position = 0; position < indexes.size(); position++) {
            indexes.get(position).reset(version.indexTrees().get(position));
        }
        counts = version.counts();
        lastChange = version.lastChange();
        heapBytes = version.heapBytes();
        frozen = version;
    }

    @Override
    public OrderedTree<R> rows() {
        return rows;
    }

    @Override
    public OrderedTree<R> rows(Index<R> index) {
        return indexes.get(index.position());
    }

    @Override
    public @Unsigned long lastChange() {
        return lastChange;
    }
}
