package dev.praetor.state;

import dev.praetor.base.memory.MemoryLimitException;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Table;
import dev.praetor.state.table.TableVersion;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An immutable view of the whole state after one command. Any thread may hold and read it indefinitely, unless a
 * follower that is short of memory {@linkplain #discard discards} it to install a Raft snapshot.
 */
public final class StateSnapshot implements StateReader {

    private final @Unsigned long index;
    private final @Unsigned long offset;
    private final @Unsigned long floor;
    private final long heapBytes;
    private volatile @Nullable List<TableVersion<?>> tables;
    private volatile @Nullable Staging staging;

    private StateSnapshot(
            @Unsigned long index,
            @Unsigned long offset,
            @Unsigned long floor,
            List<TableVersion<?>> tables,
            @Nullable Staging staging) {
        this.index = index;
        this.offset = offset;
        this.floor = floor;
        this.heapBytes = TableVersion.heapBytes(tables);
        this.tables = tables;
        this.staging = staging;
    }

    /**
     * Assembles a restored state.
     *
     * @param tables a version of each table, in position order
     */
    public static StateSnapshot of(
            @Unsigned long index, @Unsigned long offset, @Unsigned long floor, List<TableVersion<?>> tables) {
        return new StateSnapshot(index, offset, floor, tables, null);
    }

    /** Returns a copy with the given restore in progress. */
    public StateSnapshot with(@Nullable Staging inProgress) {
        return new StateSnapshot(index, offset, floor, tables(), inProgress);
    }

    /** Returns the restore in progress, usually null. Queries do not see it. */
    public @Nullable Staging staging() {
        Staging current = staging;
        // A discarded state must not look as if it had no restore in progress.
        var _ = tables();
        return current;
    }

    /** Returns the client-visible index of the last applied command. */
    public @Unsigned long index() {
        return index;
    }

    /** Returns the offset that is added to a Raft index to get the client-visible index. */
    public @Unsigned long offset() {
        return offset;
    }

    /**
     * Returns the index of the last user restore or recovery from lost quorum, or 0. Only a result that the event did not
     * change can have a lower index (docs/internals/key-indexes.md#the-rule).
     */
    public @Unsigned long floor() {
        return floor;
    }

    /** Wraps a query result, raising its index to the {@link #floor}. */
    public <T extends @Nullable Object> Indexed<T> indexed(@Unsigned long resultIndex, T value) {
        return new Indexed<>(Math.max(resultIndex, floor), value);
    }

    /** Returns an empty query result, raising its index to the {@link #floor}. */
    public <T extends @Nullable Object> Indexed<T> absent(@Unsigned long resultIndex) {
        return Indexed.none(Math.max(resultIndex, floor));
    }

    /** Returns the estimated memory of all tables, without a restore in progress. */
    public long heapBytes() {
        return heapBytes;
    }

    /** The tables in the order of their positions. */
    public List<TableVersion<?>> tables() {
        List<TableVersion<?>> current = tables;
        if (current == null) {
            throw MemoryLimitException.exhausted("This server is installing a Raft snapshot; try again later");
        }
        return current;
    }

    /** Frees the rows. Reading a table afterwards throws a temporary {@link MemoryLimitException}. */
    public void discard() {
        tables = null;
        staging = null;
    }

    @Override
    @SuppressWarnings("unchecked") // each version is stored at its table's position
    public <R> TableVersion<R> table(Table<R> table) {
        return (TableVersion<R>) tables().get(table.position());
    }
}
