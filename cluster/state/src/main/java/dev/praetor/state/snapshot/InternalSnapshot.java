package dev.praetor.state.snapshot;

import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.Staging;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.schema.Schema;
import dev.praetor.state.table.RowCodec;
import dev.praetor.state.table.Table;
import dev.praetor.state.table.TableEditor;
import dev.praetor.state.table.TableVersion;
import dev.praetor.state.tree.Cursor;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads and writes the Raft snapshot, which holds every table and the index offset and floor. Equal states produce
 * equal bytes.
 *
 * <p>The format is a stream of {@link Frames}. The first holds the format name, version, index, offset and floor. Each
 * table has a header frame, frames of rows and an empty frame. A restore in progress follows in the same way, and the
 * last frame holds the total row count. Only one frame of rows is in memory at a time.
 *
 * <p>A table beyond the baseline is omitted until it has been written to, so that an older release can still read the
 * snapshot. A table that the snapshot lacks is loaded as empty.
 */
public final class InternalSnapshot {

    private static final String FORMAT = "praetor-state";
    private static final int VERSION = 1;
    private static final String END = "end";
    private static final String STAGING = "restore";
    private static final String STAGED = "restore/";

    /** A frame of rows is closed once it has this many bytes. */
    private static final int FRAME = 64 << 10;

    private InternalSnapshot() {}

    /** Writes a state; flushes, and leaves the stream open. */
    public static void write(StateSnapshot snapshot, OutputStream out) throws IOException {
        MsgpackWriter header = new MsgpackWriter();
        header.string(FORMAT);
        header.int32(VERSION);
        header.uint64(snapshot.index());
        header.uint64(snapshot.offset());
        header.uint64(snapshot.floor());
        Frames.write(header.toByteArray(), out);
        long rows = 0;
        for (TableVersion<?> table : snapshot.tables()) {
            rows += writeTable("", table, out);
        }
        Staging staging = snapshot.staging();
        if (staging != null) {
            rows += writeStaging(staging, out);
        }
        MsgpackWriter end = new MsgpackWriter();
        end.string(END);
        end.uint64(rows);
        Frames.write(end.toByteArray(), out);
        out.flush();
    }

    private static long writeStaging(Staging staging, OutputStream out) throws IOException {
        MsgpackWriter header = new MsgpackWriter();
        header.string(STAGING);
        header.uint64(staging.next());
        header.string(staging.id());
        header.uint64(staging.index());
        header.rawString(staging.part());
        Frames.write(header.toByteArray(), out);
        long rows = 0;
        for (TableVersion<?> table : staging.tables()) {
            rows += writeTable(STAGED, table, out);
        }
        return rows;
    }

    private static <R> long writeTable(String prefix, TableVersion<R> version, OutputStream out) throws IOException {
        if (version.table().version() != ClusterVersion.BASELINE && !version.wasWritten()) {
            return 0;
        }
        MsgpackWriter header = new MsgpackWriter();
        header.string(prefix + version.table().name());
        header.uint64(version.lastChange());
        Frames.write(header.toByteArray(), out);
        RowCodec<R> codec = version.table().codec();
        MsgpackWriter frame = new MsgpackWriter(FRAME);
        Cursor<R> cursor = version.rows().prefix(new byte[0]);
        while (cursor.next()) {
            codec.write(cursor.value(), frame);
            if (frame.length() >= FRAME) {
                Frames.write(frame.toByteArray(), out);
                frame = new MsgpackWriter(FRAME);
            }
        }
        if (frame.length() > 0) {
            Frames.write(frame.toByteArray(), out);
        }
        Frames.write(new byte[0], out);
        return version.rows().size();
    }

    /**
     * Reads a state and leaves the stream open.
     *
     * @throws IOException if the stream fails, or the snapshot is truncated, corrupt or from a newer version
     */
    public static StateSnapshot read(Schema schema, InputStream in) throws IOException {
        try {
            return readAll(schema, in);
        } catch (MsgpackException | IllegalArgumentException cause) {
            throw new IOException("snapshot is damaged: " + cause.getMessage(), cause);
        }
    }

    private static StateSnapshot readAll(Schema schema, InputStream in) throws IOException {
        MsgpackReader header = new MsgpackReader(Frames.read(in));
        if (!header.string().equals(FORMAT)) {
            throw new IOException("not a Praetor state snapshot");
        }
        int version = header.int32();
        if (version != VERSION) {
            throw new IOException(
                    "snapshot has version " + version + ", but this server supports only version " + VERSION);
        }
        @Unsigned long index = header.uint64();
        @Unsigned long offset = header.uint64();
        @Unsigned long floor = header.uint64();
        List<TableVersion<?>> tables = new ArrayList<>(schema.emptyState().tables());
        List<TableVersion<?>> staged = new ArrayList<>(tables);
        Staging staging = null;
        long rows = 0;
        while (true) {
            MsgpackReader next = new MsgpackReader(Frames.read(in));
            String name = next.string();
            @Unsigned long number = next.uint64();
            if (name.equals(END)) {
                if (rows != number) {
                    throw new IOException("snapshot is damaged: found " + rows + " rows, expected " + number);
                }
                return StateSnapshot.of(
                                index, offset, floor, KeptRecordMigration.migrateBaseline(schema, tables, floor, true))
                        .with(
                                staging == null
                                        ? null
                                        : staging.with(KeptRecordMigration.migrateBaseline(
                                                schema, staged, staging.index(), false)));
            }
            if (name.equals(STAGING)) {
                staging = new Staging(next.string(), number, next.uint64(), next.rawString(), staged);
                continue;
            }
            boolean isStaged = name.startsWith(STAGED);
            Table<?> table = table(schema, isStaged ? name.substring(STAGED.length()) : name);
            TableVersion<?> read = readTable(tables.get(table.position()), number, in);
            (isStaged ? staged : tables).set(table.position(), read);
            rows += read.rows().size();
        }
    }

    private static Table<?> table(Schema schema, String name) throws IOException {
        Table<?> table = schema.table(name);
        if (table == null) {
            throw new IOException("snapshot contains table \"" + name
                    + "\", which this version does not support; the cluster uses a feature of a newer version,"
                    + " so upgrade this server");
        }
        return table;
    }

    /** The tables of a restore in progress share rows with the {@code loaded} ones, as they did when they were saved. */
    private static <R> TableVersion<R> readTable(TableVersion<R> loaded, @Unsigned long lastChange, InputStream in)
            throws IOException {
        Table<R> table = loaded.table();
        TableEditor<R> editor = TableVersion.empty(table).edit();
        RowCodec<R> codec = table.codec();
        for (byte[] frame = Frames.read(in); frame.length > 0; frame = Frames.read(in)) {
            MsgpackReader rows = new MsgpackReader(frame);
            while (rows.position() < frame.length) {
                R row = codec.read(rows);
                editor.put(row, lastChange);
                if (loaded.rows().size() > 0) {
                    editor.share(row, loaded);
                }
            }
        }
        editor.lastChange(lastChange);
        return editor.freeze();
    }
}
