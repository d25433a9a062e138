package dev.praetor.state.snapshot;

import dev.praetor.model.connect.CAConfiguration;
import dev.praetor.model.connect.CAConfigurationCodec;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.state.modules.StateModules;
import dev.praetor.state.schema.Schema;
import dev.praetor.state.snapshot.format.RecordType;
import dev.praetor.state.snapshot.format.StateException;
import dev.praetor.state.table.Transaction;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.function.Consumer;

/** Verifies, record by record, that a snapshot's state can be restored. */
public final class StateCheck {

    /** The loaded rows are discarded after this many records. */
    private static final int BATCH_RECORDS = 1_000;

    /** Or this many bytes of records, whichever comes first. */
    private static final int BATCH_BYTES = 4 << 20;

    private StateCheck() {}

    /** Checks only that the records are valid. */
    public static void check(InputStream state) throws IOException {
        check(state, _ -> {});
    }

    /**
     * Reads the whole state without retaining it.
     *
     * @param caCheck receives each CA configuration, which the server must also permit
     * @throws StateException if it is invalid
     * @throws IOException if the stream fails
     */
    public static void check(InputStream state, Consumer<CAConfiguration> caCheck) throws IOException {
        StateStream stream = new StateStream(state);
        try {
            RecordReader reader = reader();
            reader.readHeader(stream.header());
            int count = 0;
            long bytes = 0;
            for (byte[] record = stream.next(); record != null; record = stream.next()) {
                reader.readRecords(record);
                if (record[0] == RecordType.CONNECT_CA_CONFIG.number()) {
                    caCheck.accept(MsgpackReader.decode(
                            Arrays.copyOfRange(record, 1, record.length), CAConfigurationCodec.INSTANCE));
                }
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
