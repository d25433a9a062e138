package dev.praetor.state.system;

import dev.praetor.base.Bytes;
import dev.praetor.model.operator.SystemMetadataEntry;
import dev.praetor.model.operator.SystemMetadataEntryCodec;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.state.kept.KeptRecord;
import dev.praetor.state.kept.KeptTables;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Transaction;
import dev.praetor.state.tree.Cursor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Consul's cluster-wide system metadata. All entries, including those that Praetor writes, are stored as kept records.
 * User snapshots carry them in that encoding.
 */
public final class SystemMetadata {

    /** The snapshot record type (wire-rpc.md section 8.2). */
    private static final int TYPE = 31;

    private static final byte[] NO_SCOPE = {};

    private SystemMetadata() {}

    /** Returns the entry with this key, or null. */
    public static @Nullable SystemMetadataEntry get(StateReader state, String key) {
        KeptRecord row = state.table(KeptTables.KEPT).rows().get(rowKey(key));
        return row == null ? null : entry(row);
    }

    /** Returns the entries whose keys start with a prefix, in key order. */
    public static List<SystemMetadataEntry> withPrefix(StateReader state, String prefix) {
        byte[] terminated = rowKey(prefix);
        Cursor<KeptRecord> rows =
                state.table(KeptTables.KEPT).rows().prefix(Arrays.copyOf(terminated, terminated.length - 1));
        List<SystemMetadataEntry> found = new ArrayList<>();
        while (rows.next()) {
            SystemMetadataEntry entry = entry(rows.value());
            if (entry != null) {
                found.add(entry);
            }
        }
        return found;
    }

    /** Adds or replaces an entry, with the indexes that it has. */
    public static void put(Transaction transaction, SystemMetadataEntry entry) {
        transaction.put(
                KeptTables.KEPT,
                new KeptRecord(
                        TYPE,
                        Bytes.wrap(recordKey(entry.key())),
                        Bytes.wrap(MsgpackWriter.encode(entry, SystemMetadataEntryCodec.INSTANCE))));
    }

    public static void remove(Transaction transaction, String key) {
        transaction.remove(KeptTables.KEPT, rowKey(key));
    }

    /** Returns {@code null} for a malformed record. A restore validates only the key. */
    private static @Nullable SystemMetadataEntry entry(KeptRecord row) {
        try {
            return MsgpackReader.decode(row.value().array(), SystemMetadataEntryCodec.INSTANCE);
        } catch (MsgpackException malformed) {
            return null;
        }
    }

    /** The entries whose keys share a prefix. Immutable. */
    public static final class Family {
        private final byte[] rowPrefix;
        private final Bytes recordPrefix;

        public Family(String prefix) {
            byte[] row = rowKey(prefix);
            byte[] record = recordKey(prefix);
            rowPrefix = Arrays.copyOf(row, row.length - 1);
            recordPrefix = Bytes.copyOf(record, 0, record.length - 1);
        }

        /** Returns whether there is any such entry. Does not allocate. */
        public boolean existsIn(StateReader state) {
            return state.table(KeptTables.KEPT).rows().hasPrefix(rowPrefix);
        }

        /** Returns the entry in a row, or null if the row holds something else. */
        public @Nullable SystemMetadataEntry entryOf(KeptRecord row) {
            return row.type() == TYPE && row.key().startsWith(recordPrefix) ? entry(row) : null;
        }
    }

    private static byte[] rowKey(String key) {
        return new KeyBuilder(KeptTables.prefix(TYPE)).raw(recordKey(key)).build();
    }

    /** Uses the same key as records restored from a snapshot. */
    private static byte[] recordKey(String key) {
        return new KeyBuilder(NO_SCOPE).text(key).build();
    }
}
