package dev.praetor.state.snapshot;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.MsgpackFields;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.kept.KeptRecord;
import dev.praetor.state.kept.KeptTables;
import dev.praetor.state.snapshot.format.RecordType;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Transaction;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A row of Consul's index table (wire-rpc.md section 8.2, record 16). */
public record IndexRow(String key, @Unsigned long value) {
    /** The row that holds the last serial number of Consul's built-in CA. */
    public static final String CA_SERIAL = "connect-ca-builtin-serial";

    private static final MsgpackFields FIELDS = new MsgpackFields(List.of("Key", "Value"), List.of(0, 1));

    /**
     * @throws dev.praetor.model.wire.MsgpackException if the row is malformed
     */
    static IndexRow read(Bytes row) {
        MsgpackReader in = new MsgpackReader(row.array());
        String key = "";
        @Unsigned long value = 0;
        if (in.beginStruct(FIELDS)) {
            for (int field = in.nextField(); field >= 0; field = in.nextField()) {
                if (field == 0) {
                    key = in.string();
                } else {
                    value = in.uint64();
                }
            }
        }
        return new IndexRow(key, value);
    }

    /** Returns a restored row that no table has claimed, or null. */
    public static @Nullable IndexRow kept(StateReader state, String key) {
        KeptRecord row = state.table(KeptTables.KEPT).rows().get(KeptTables.key(new IndexRow(key, 0).toKept()));
        return row == null ? null : read(row.value());
    }

    /** Stores this row as a restore would. */
    public void keep(Transaction transaction) {
        transaction.put(KeptTables.KEPT, toKept());
    }

    private KeptRecord toKept() {
        MsgpackWriter out = new MsgpackWriter();
        write(out);
        return KeptKeys.record(RecordType.INDEX, Bytes.wrap(out.toByteArray()));
    }

    void write(MsgpackWriter out) {
        out.mapHeader(2);
        out.key("Key");
        out.string(key);
        out.key("Value");
        out.uint64(value);
    }
}
