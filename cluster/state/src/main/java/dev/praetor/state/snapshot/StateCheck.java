package dev.praetor.state.snapshot;

import dev.praetor.model.wire.MsgpackException;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.modules.StateModules;
import dev.praetor.state.schema.Schema;
import dev.praetor.state.snapshot.format.StateException;
import dev.praetor.state.table.Transaction;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.Consumer;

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
        var _ = check(state, _ -> {});
    }

    /**
     * Like {@link #check(InputStream)}, and shows the rows to a visitor.
     *
     * @param batches receives the rows a few at a time, each batch as a state of its own
     * @return an estimate of {@link StateSnapshot#heapBytes} after a restore
     */
    public static long check(InputStream state, Consumer<StateSnapshot> batches) throws IOException {
        long heapBytes = 0;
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
                    heapBytes += finish(reader, batches);
                    reader = reader();
                }
            }
            return heapBytes + finish(reader, batches);
        } catch (MsgpackException malformed) {
            throw new StateException(String.valueOf(malformed.getMessage()));
        }
    }

    private static long finish(RecordReader reader, Consumer<StateSnapshot> batches) {
        StateSnapshot batch =
                StateSnapshot.of(reader.index(), 0, 0, reader.tables().freeze());
        batches.accept(batch);
        return batch.heapBytes();
    }

    private static RecordReader reader() {
        Schema schema = StateModules.SCHEMA;
        return new RecordReader(
                schema.descriptors(), new Transaction(schema.emptyState().tables()), 0);
    }
}
