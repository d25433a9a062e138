package dev.praetor.state.kept;

import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Table;
import java.util.List;

/** The table of kept records, by type and key. */
public final class KeptTables {

    public static final Table<KeptRecord> KEPT =
            new Table<>(13, "kept", ClusterVersion.BASELINE, KeptRecord.CODEC, KeptTables::key, record -> 0);

    private KeptTables() {}

    /** The key of a record's row. */
    public static byte[] key(KeptRecord record) {
        return new KeyBuilder(prefix(record.type())).raw(record.key().array()).build();
    }

    /** Returns the key prefix of a record type. */
    public static byte[] prefix(int type) {
        return new KeyBuilder().raw(new byte[] {(byte) type}).build();
    }

    /** Returns the kept records of a type, in key order. */
    public static List<KeptRecord> ofType(StateReader state, int type) {
        return state.table(KEPT).rows().prefix(prefix(type)).toList();
    }
}
