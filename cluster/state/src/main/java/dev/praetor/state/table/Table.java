package dev.praetor.state.table;

import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.wire.Unsigned;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** The definition of a table: its name, primary key and secondary indexes. Holds no rows. Immutable once declared. */
public final class Table<R> {

    /** A {@link Change} and the references to it. */
    private static final int CHANGE_BYTES = 32;

    private final int position;
    private final String name;
    private final ClusterVersion version;
    private final RowCodec<R> codec;
    private final Function<R, byte[]> key;
    private final ToLongFunction<R> measure;
    private final List<Index<R>> indexes = new ArrayList<>();
    private final Map<Index<R>, Function<R, List<byte[]>>> multipleKeys = new LinkedHashMap<>();
    private final List<RowCount<R>> counts = new ArrayList<>();
    private final Interest allLocalRows;
    private BiConsumer<Change<R>, Consumer<Interest>> narrowInterests = (change, visitor) -> {};
    private int tombstoneTrees;

    /**
     * @param position its position among all tables; a new table takes the next free one
     * @param name used in interests and, where applicable, in Consul's index table
     * @param version the cluster version that added the table
     * @param codec the row encoding in Raft snapshots
     * @param measure a row's modify index, which {@link dev.praetor.state.tree.OrderedTree#mark} aggregates
     */
    public Table(
            int position,
            String name,
            ClusterVersion version,
            RowCodec<R> codec,
            Function<R, byte[]> key,
            ToLongFunction<R> measure) {
        this.position = position;
        this.name = name;
        this.version = version;
        this.codec = codec;
        this.key = key;
        this.measure = measure;
        this.allLocalRows = new Interest.Table(Scope.LOCAL, name);
    }

    /** Declares a secondary index. Call this only while declaring the table. */
    public Index<R> index(Function<R, byte @Nullable []> indexKey) {
        indexes.add(new Index<>(indexes.size(), indexKey, true));
        return indexes.getLast();
    }

    /**
     * Like {@link #index}, but outside the store quota, so that adding it to a released table cannot fill a store during an
     * upgrade. Its keys may be only a few bytes longer than the primary keys, which the quota bounds.
     */
    public Index<R> unmeteredIndex(Function<R, byte @Nullable []> indexKey) {
        indexes.add(new Index<>(indexes.size(), indexKey, false));
        return indexes.getLast();
    }

    /** Like {@link #unmeteredIndex}, with any number of keys for a row. Each must stand for a part that the quota counts. */
    public Index<R> multiIndex(Function<R, List<byte[]>> indexKeys) {
        Index<R> index = unmeteredIndex(_ -> null);
        multipleKeys.put(index, indexKeys);
        return index;
    }

    /** Declares a count of the rows that meet a condition. Call this only while declaring the table. */
    public RowCount<R> count(Predicate<R> condition) {
        counts.add(new RowCount<>(counts.size(), condition));
        return counts.getLast();
    }

    /**
     * Declares the interests that a change touches besides the whole table. Call this only while declaring the table.
     *
     * @return this table
     */
    public Table<R> withInterests(BiConsumer<Change<R>, Consumer<Interest>> interests) {
        narrowInterests = interests;
        return this;
    }

    /**
     * Declares that deleting a row adds its key to this many trees. Each row reserves that memory, because a command
     * holds the rows that it deletes until it ends. Call this only while declaring the table.
     *
     * @return this table
     */
    public Table<R> withTombstones(int trees) {
        tombstoneTrees = trees;
        return this;
    }

    /** Returns the heap bytes of a row's primary key, including the reserve for deleting the row. */
    public long keyBytes(byte[] rowKey) {
        return (1L + tombstoneTrees) * (HeapSize.TREE_ENTRY + rowKey.length + CHANGE_BYTES);
    }

    /** Returns the interest in all rows of a scope. */
    public Interest interest(Scope scope) {
        return scope.isLocal() ? allLocalRows : new Interest.Table(scope, name);
    }

    void forEachInterest(Change<R> change, Consumer<Interest> visitor) {
        visitor.accept(allLocalRows);
        narrowInterests.accept(change, visitor);
    }

    public int position() {
        return position;
    }

    public String name() {
        return name;
    }

    public ClusterVersion version() {
        return version;
    }

    /** Returns the row encoding in Raft snapshots. */
    public RowCodec<R> codec() {
        return codec;
    }

    /** Returns a row's modify index, or 0 if this table's rows have none. */
    public @Unsigned long indexOf(R row) {
        return measure.applyAsLong(row);
    }

    /** Returns a row's primary key. */
    public byte[] key(R row) {
        return key.apply(row);
    }

    ToLongFunction<R> measure() {
        return measure;
    }

    List<RowCount<R>> counts() {
        return counts;
    }

    Map<Index<R>, Function<R, List<byte[]>>> multipleKeys() {
        return multipleKeys;
    }

    List<Index<R>> indexes() {
        return indexes;
    }

    @Override
    public String toString() {
        return name;
    }
}
