package dev.praetor.state.snapshot;

import dev.praetor.model.config.ConfigEntrySnapshotFormat;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.feature.UsedFeatures;
import dev.praetor.state.kept.KeptRecord;
import dev.praetor.state.kept.KeptTables;
import dev.praetor.state.modules.StateModules;
import dev.praetor.state.schema.RecordFormat;
import dev.praetor.state.schema.Schema;
import dev.praetor.state.snapshot.format.RecordType;
import dev.praetor.state.tree.Cursor;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Writes the state of a user snapshot: a header, then records of only the types that Consul knows, in its order
 * (wire-rpc.md section 8.2). Equal states produce equal bytes. Not thread-safe.
 */
public final class StateStreamWriter {

    /** The approximate number of bytes buffered between writes. */
    private static final int FRAME = 64 << 10;

    private final Schema schema;
    private final StateSnapshot state;
    private final @Nullable TargetRelease target;
    private final OutputStream out;
    private MsgpackWriter frame = new MsgpackWriter(FRAME);

    private StateStreamWriter(Schema schema, StateSnapshot state, @Nullable TargetRelease target, OutputStream out) {
        this.schema = schema;
        this.state = state;
        this.target = target;
        this.out = out;
    }

    /** Writes the whole state; leaves the stream open and does not flush it. */
    public static void write(StateSnapshot state, OutputStream out) throws IOException {
        write(StateModules.SCHEMA, state, out);
    }

    /** Writes a state that has the given schema. */
    public static void write(Schema schema, StateSnapshot state, OutputStream out) throws IOException {
        new StateStreamWriter(schema, state, null, out).writeAll();
    }

    /** Writes the part of a state that a release of Consul can restore. */
    public static void write(StateSnapshot state, TargetRelease target, OutputStream out) throws IOException {
        new StateStreamWriter(StateModules.SCHEMA, state, target, out).writeAll();
    }

    private void writeAll() throws IOException {
        writeHeader();
        for (RecordType type : RecordType.values()) {
            if (target == null || target.has(type)) {
                writeRecords(type);
            }
        }
        flush();
    }

    /** Returns the index of a snapshot of this state: at least 1, as in Consul. */
    public static @Unsigned long index(StateSnapshot state) {
        return Math.max(1, state.index());
    }

    private void writeHeader() throws IOException {
        writeHeader(index(state), frame);
        flushIfFull();
    }

    static void writeHeader(long lastIndex, MsgpackWriter out) {
        out.mapHeader(1);
        out.key("LastIndex");
        out.uint64(lastIndex);
    }

    private void writeRecords(RecordType type) throws IOException {
        switch (type) {
            case INDEX -> writeIndexes();
            case CHUNKING_STATE -> writeEmptyChunkingState();
            default -> {
                writeKeptRecords(type);
                RecordFormat format = schema.format(type);
                if (format != null && type == RecordType.CONFIG_ENTRY) {
                    writeConfigEntries();
                } else if (format != null) {
                    writeRows(format);
                }
            }
        }
    }

    private void writeConfigEntries() throws IOException {
        Cursor<ConfigEntry> cursor = state.table(ConfigTables.ENTRIES).rows().prefix(new byte[0]);
        while (cursor.next()) {
            ConfigEntry entry = target == null ? cursor.value() : target.adapt(cursor.value());
            if (entry == null) {
                continue;
            }
            frame.rawByte(RecordType.CONFIG_ENTRY.number());
            if (target == null) {
                ConfigEntrySnapshotFormat.writePortably(entry, frame);
            } else {
                ConfigEntrySnapshotFormat.write(entry, frame);
            }
            flushIfFull();
        }
    }

    private void writeRows(RecordFormat format) throws IOException {
        try {
            format.write(state, encoder -> {
                frame.rawByte(format.type().number());
                encoder.accept(frame);
                try {
                    flushIfFull();
                } catch (IOException failure) {
                    throw new UncheckedIOException(failure);
                }
            });
        } catch (UncheckedIOException failure) {
            throw failure.getCause();
        }
    }

    private void writeKeptRecords(RecordType type) throws IOException {
        Cursor<KeptRecord> cursor = state.table(KeptTables.KEPT).rows().prefix(KeptTables.prefix(type.number()));
        while (cursor.next()) {
            if (type == RecordType.SYSTEM_METADATA
                    && UsedFeatures.isFeatureKey(cursor.value().key())) {
                continue;
            }
            frame.rawByte(type.number());
            frame.verbatim(cursor.value().value().array());
            flushIfFull();
        }
    }

    /** Writes Consul's index table, merging the derived rows with those kept from a restore. */
    private void writeIndexes() throws IOException {
        SortedMap<String, Long> indexRows = ConsulIndexes.of(schema, state);
        Cursor<KeptRecord> cursor =
                state.table(KeptTables.KEPT).rows().prefix(KeptTables.prefix(RecordType.INDEX.number()));
        while (cursor.next()) {
            IndexRow row = IndexRow.read(cursor.value().value());
            indexRows.merge(row.key(), row.value(), Math::max);
        }
        for (Map.Entry<String, Long> row : indexRows.entrySet()) {
            frame.rawByte(RecordType.INDEX.number());
            new IndexRow(row.getKey(), row.getValue()).write(frame);
            flushIfFull();
        }
    }

    private void writeEmptyChunkingState() throws IOException {
        frame.rawByte(RecordType.CHUNKING_STATE.number());
        frame.mapHeader(1);
        frame.key("ChunkMap");
        frame.mapHeader(0);
        flushIfFull();
    }

    private void flushIfFull() throws IOException {
        if (frame.length() >= FRAME) {
            flush();
        }
    }

    private void flush() throws IOException {
        out.write(frame.toByteArray());
        frame = new MsgpackWriter(FRAME);
    }
}
