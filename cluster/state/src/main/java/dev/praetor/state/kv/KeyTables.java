package dev.praetor.state.kv;

import dev.praetor.base.Bytes;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.DirEntryCodec;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.state.table.HeapSize;
import dev.praetor.state.table.Index;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.RowCodec;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.Table;
import java.util.Arrays;

/** The tables of the key/value store. */
public final class KeyTables {

    public static final Table<DirEntry> KEYS = new Table<DirEntry>(
                    0,
                    "kvs",
                    ClusterVersion.BASELINE,
                    RowCodec.of(DirEntryCodec.INSTANCE),
                    entry -> rowKey(Scope.LOCAL, entry.key()),
                    entry -> entry.raftIndex().modifyIndex())
            .withTombstones(2)
            .withInterests((change, visitor) ->
                    visitor.accept(new Interest.Key(Scope.LOCAL, change.row().key())));

    /** The keys that a session holds. */
    public static final Index<DirEntry> KEYS_BY_SESSION = KEYS.index(entry -> entry.session()
                    .isEmpty()
            ? null
            : new KeyBuilder().name(entry.session()).raw(entry.key().array()).build());

    public static final Table<Tombstone> TOMBSTONES = new Table<>(
            1,
            "tombstones",
            ClusterVersion.BASELINE,
            Tombstone.CODEC,
            tombstone -> rowKey(Scope.LOCAL, tombstone.key()),
            Tombstone::index);

    /** Tombstones in the order of their indexes. */
    public static final Index<Tombstone> TOMBSTONES_BY_INDEX = TOMBSTONES.index(tombstone -> new KeyBuilder()
            .number(tombstone.index())
            .raw(tombstone.key().array())
            .build());

    private static final long EMPTY_ROW_BYTES =
            HeapSize.of(new DirEntry(0, Bytes.EMPTY, 0, null, "", new RaftIndex(0, 0))) - HeapSize.of(Bytes.EMPTY);

    private KeyTables() {}

    /** Returns what an entry adds to the store's quota. It omits the lock, so that acquiring one changes nothing. */
    public static long heapBytes(DirEntry entry) {
        Bytes value = entry.value();
        return EMPTY_ROW_BYTES
                + KEYS.keyBytes(rowKey(Scope.LOCAL, entry.key()))
                + HeapSize.of(entry.key())
                + (value == null || value.isEmpty() ? 0 : HeapSize.of(value));
    }

    /** Returns the row key for a key, which is also the row prefix for keys under it. */
    static byte[] rowKey(Scope scope, Bytes key) {
        byte[] prefix = scope.prefix();
        byte[] row = Arrays.copyOf(prefix, prefix.length + key.length());
        System.arraycopy(key.array(), 0, row, prefix.length, key.length());
        return row;
    }
}
