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
    private static final int BATCH_RECORDS = 1_000;

    /** Or this many bytes of records, whichever comes first. */
    private static final int BATCH_BYTES = 4 << 20;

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
            reader.readHeader(stream.header());
            int count = 0;
            long bytes = 0;
            for (byte[] record = stream.next(); record != null; record = stream.next()) {
                reader.readRecords(record);
                count++;
                bytes += record.length;
                if (count % BATCH_RECORDS == 0 || bytes >= BATCH_BYTES) {
                    bytes = 0;
                    reader = reader();
                }
            }
        } catch (MsgpackException malformed) {
            throw new StateException(String.valueOf(malformed.getMessage()));
        }
    }

    private static RecordReader reader() {
        Schema schema = StateModules.SCHEMA;
        return new RecordReader(
                schema.descriptors(), new Transaction(schema.emptyState().tables()), 0);
    }
}
