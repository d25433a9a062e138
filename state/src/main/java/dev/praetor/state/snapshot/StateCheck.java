package dev.praetor.state.snapshot;

import dev.praetor.model.wire.MsgpackException;
import dev.praetor.state.modules.StateModules;
import dev.praetor.state.schema.Schema;
import dev.praetor.state.snapshot.format.StateException;
import dev.praetor.state.table.Transaction;
import java.io.IOException;
import java.io.InputStream;

/** Verifies, record by record, that a snapshot's state can be restored. */
public final class StateCheck {

    /** The loaded rows are discarded after this many records. */
    private static final int RECORDS = 1_000;

    /** Or this many bytes of records, whichever comes first. */
    private static final int BYTES = 4 << 20;

    private StateCheck() {}

    /**
     * Reads the whole state without retaining it.
     *
     * @throws StateException if it is invalid
     * @throws IOException if the stream fails
     */
    public static void check(InputStream state) throws IOException {
        StateStream stream = new StateStream(state);
        try {
            RecordReader reader = reader();
            reader.header(stream.header());
            int count = 0;
            long bytes = 0;
            for (byte[] record = stream.next(); record != null; record = stream.next()) {
                reader.records(record);
                count++;
                bytes += record.length;
                if (count % RECORDS == 0 || bytes >= BYTES) {
                    bytes = 0;
                    reader = reader();
                }
            }
        } catch (MsgpackException damaged) {
            throw new StateException(String.valueOf(damaged.getMessage()));
        }
    }

    private static RecordReader reader() {
        Schema schema = StateModules.SCHEMA;
        return new RecordReader(
                schema.descriptors(), new Transaction(schema.emptyState().tables()), 0);
    }
}
