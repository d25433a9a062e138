package dev.praetor.state.snapshot;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.model.wire.MsgpackFields;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.kept.KeptRecord;
import dev.praetor.state.kept.KeptTables;
import dev.praetor.state.schema.RecordFormat;
import dev.praetor.state.schema.TableDescriptor;
import dev.praetor.state.snapshot.format.RecordType;
import dev.praetor.state.snapshot.format.StateException;
import dev.praetor.state.table.Transaction;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongUnaryOperator;

/**
 * Loads snapshot records into tables, preserving their indexes. Records without a table are kept verbatim. Not
 * thread-safe.
 */
final class RecordReader implements RecordFormat.Target {

    /** No real log gets this far. A higher index indicates corruption and would leave no room for later ones. */
    static final @Unsigned long MAX_INDEX = 1L << 62;

    private static final MsgpackFields HEADER = new MsgpackFields(List.of("LastIndex"), List.of(0));

    private final Map<RecordType, RecordFormat> formats = new EnumMap<>(RecordType.class);
    private final Transaction tables;
    private @Unsigned long index;

    /**
     * @param descriptors the tables to load; records of other tables are kept verbatim
     * @param index the highest index seen so far
     */
    RecordReader(List<TableDescriptor> descriptors, Transaction tables, @Unsigned long index) {
        for (TableDescriptor descriptor : descriptors) {
            if (descriptor.records() != null) {
                formats.put(descriptor.records().type(), descriptor.records());
            }
        }
        this.tables = tables;
        this.index = index;
    }

    /** The highest index seen in the header or any row. */
    @Unsigned
    long index() {
        return index;
    }

    /** Reads the header that a state begins with. */
    void readHeader(byte[] value) throws StateException {
        MsgpackReader in = new MsgpackReader(value);
        if (!in.beginStruct(HEADER)) {
            return;
        }
        for (int field = in.nextField(); field >= 0; field = in.nextField()) {
            observe(in.uint64());
            requireIndexInRange();
        }
    }

    /** Returns a valid header with its index raised by the result of {@code skip} for that index. */
    static byte[] raiseIndex(byte[] header, LongUnaryOperator skip) {
        MsgpackReader in = new MsgpackReader(header);
        @Unsigned long lastIndex = in.beginStruct(HEADER) && in.nextField() >= 0 ? in.uint64() : 0;
        MsgpackWriter raised = new MsgpackWriter();
        StateStreamWriter.writeHeader(Math.min(lastIndex + skip.applyAsLong(lastIndex), MAX_INDEX), raised);
        return raised.toByteArray();
    }

    /** Reads whole records, one after the other. */
    void readRecords(byte[] data) throws StateException {
        int offset = 0;
        while (offset < data.length) {
            RecordType type = RecordType.of(data[offset] & 0xff);
            try {
                MsgpackReader in = new MsgpackReader(data, offset + 1, data.length);
                in.skip();
                readRecord(type, Bytes.copyOf(data, offset + 1, in.position()));
                offset = in.position();
            } catch (MsgpackException malformed) {
                throw new StateException(
                        "failed to decode msg type " + type.displayName() + ": " + malformed.getMessage());
            }
        }
    }

    private void readRecord(RecordType type, Bytes value) throws StateException {
        RecordFormat format = formats.get(type);
        if (type == RecordType.INDEX) {
            index(value);
        } else if (format != null && format.load(new MsgpackReader(value.array()), this)) {
            requireIndexInRange();
        } else if (type != RecordType.CHUNKING_STATE) {
            // Chunked writes that were in progress were never applied, so they are dropped.
            keep(type, value);
        }
    }

    /** Moves the kept records of a type into their table. */
    void migrate(RecordType type) throws StateException {
        for (KeptRecord record : KeptTables.ofType(tables, type.number())) {
            readRecord(type, record.value());
            tables.remove(KeptTables.KEPT, KeptTables.key(record));
        }
    }

    private void keep(RecordType type, Bytes value) {
        tables.put(KeptTables.KEPT, KeptKeys.record(type, value));
    }

    private void index(Bytes value) {
        IndexRow.read(value);
        keep(RecordType.INDEX, value);
    }

    @Override
    public Transaction tables() {
        return tables;
    }

    @Override
    public void observe(@Unsigned long seen) {
        if (Long.compareUnsigned(seen, index) > 0) {
            index = seen;
        }
    }

    private void requireIndexInRange() throws StateException {
        if (Long.compareUnsigned(index, MAX_INDEX) > 0) {
            throw new StateException("index " + Long.toUnsignedString(index) + " is out of range");
        }
    }
}
