package dev.praetor.state.table;

import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.tree.ArtTree;
import dev.praetor.state.tree.OrderedTree;
import java.util.ArrayList;
import java.util.List;

/** An immutable version of a table. */
public final class TableVersion<R> implements TableReader<R> {

    private final Table<R> table;
    private final ArtTree<R> rows;
    private final List<ArtTree<R>> indexes;
    private final int[] counts;
    private final @Unsigned long lastChange;
    private final long heapBytes;

    TableVersion(
            Table<R> table,
            ArtTree<R> rows,
            List<ArtTree<R>> indexes,
            int[] counts,
            @Unsigned long lastChange,
            long heapBytes) {
        this.table = table;
        this.rows = rows;
        this.indexes = indexes;
        this.counts = counts;
        this.lastChange = lastChange;
        this.heapBytes = heapBytes;
    }

    /** A table without rows. */
    public static <R> TableVersion<R> empty(Table<R> table) {
        List<ArtTree<R>> indexes = new ArrayList<>();
        for (int position = 0; position < table.indexes().size(); position++) {
            indexes.add(ArtTree.empty());
        }
        return new TableVersion<>(
                table,
                ArtTree.empty(table.measure()),
                indexes,
                new int[table.counts().size()],
                0,
                0);
    }

    public Table<R> table() {
        return table;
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

    public int count(RowCount<R> count) {
        return counts[count.position()];
    }

    /** Returns the estimated memory that is needed to hold these tables and to delete their rows. */
    public static long heapBytes(List<TableVersion<?>> tables) {
        long bytes = 0;
        for (TableVersion<?> table : tables) {
            bytes += table.heapBytes;
        }
        return bytes;
    }

    public long heapBytes() {
        return heapBytes;
    }

    /** An editor that begins with this version. */
    public TableEditor<R> edit() {
        return new TableEditor<>(this);
    }

    ArtTree<R> tree() {
        return rows;
    }

    List<ArtTree<R>> indexTrees() {
        return indexes;
    }

    /** Returns the counts, which the caller must not modify. */
    int[] counts() {
        return counts;
    }
}
