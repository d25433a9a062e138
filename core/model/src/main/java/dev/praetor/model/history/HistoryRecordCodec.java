package dev.praetor.model.history;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.JsonException;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Encodes a record: as JSON for the HTTP API, and as compact msgpack for RPCs and the journal's files. */
public final class HistoryRecordCodec implements Codec<HistoryRecord> {

    public static final HistoryRecordCodec INSTANCE = new HistoryRecordCodec();

    public static final HistoryRecord ZERO =
            new HistoryRecord(0, 0, HistoryKind.KEY, Bytes.EMPTY, "", "", HistoryOp.UPDATE, Author.UNKNOWN, null, null);

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private HistoryRecordCodec() {}

    @Override
    public HistoryRecord zero() {
        return ZERO;
    }

    @Override
    public String goType() {
        return "structs.HistoryRecord";
    }

    @Override
    public void writeJson(HistoryRecord record, JsonWriter out) {
        writeJson(record, null, out);
    }

    /** Writes a record together with the earlier ones that it stands for, if any. */
    public static void writeJson(HistoryRecord record, @Nullable Repeats repeats, JsonWriter out) {
        out.beginObject();
        out.key("Index");
        out.uint64(record.index());
        field(out, "Time", TIME.format(Instant.ofEpochMilli(record.millis())));
        field(out, "Kind", record.kind().text());
        out.key("Name");
        out.rawString(record.name());
        field(out, "Node", record.node());
        field(out, "ID", record.id());
        field(out, "Op", record.op().text());
        out.key("Author");
        out.beginObject();
        field(out, "Cause", record.author().cause());
        field(out, "AccessorID", record.author().accessorId());
        field(out, "Description", record.author().description());
        field(out, "Address", record.author().address());
        if (!record.author().node().isEmpty()) {
            field(out, "Node", record.author().node());
        }
        if (!record.author().message().isEmpty()) {
            field(out, "Message", record.author().message());
        }
        out.endObject();
        out.key("Before");
        HistoryObjects.writeJson(record, record.before(), out);
        out.key("After");
        HistoryObjects.writeJson(record, record.after(), out);
        if (HistoryObjects.hadTtl(record)) {
            out.key("HadTTL");
            out.bool(true);
        }
        if (repeats != null) {
            out.key("Repeats");
            out.uint64(repeats.count());
            field(out, "RepeatsSince", TIME.format(Instant.ofEpochMilli(repeats.firstMillis())));
        }
        out.endObject();
    }

    private static void field(JsonWriter out, String name, String value) {
        out.key(name);
        out.string(value);
    }

    @Override
    public HistoryRecord readJson(JsonReader in, HistoryRecord current) {
        throw new JsonException("history records are not accepted as input");
    }

    @Override
    public void writeMsgpack(HistoryRecord record, MsgpackWriter out) {
        out.raw(encode(record));
    }

    @Override
    public HistoryRecord readMsgpack(MsgpackReader in) {
        return read(in.nested());
    }

    /** Returns the stored encoding. */
    public static byte[] encode(HistoryRecord record) {
        MsgpackWriter out = new MsgpackWriter(record.size());
        out.uint64(record.index());
        out.int64(record.millis());
        out.int32(record.kind().code());
        out.rawString(record.name());
        out.string(record.node());
        out.string(record.id());
        out.bool(record.op().existedBefore());
        out.bool(record.op().existsAfter());
        record.author().write(out);
        out.bytes(record.before());
        out.bytes(record.after());
        record.author().writeNode(out);
        record.author().writeMessage(out);
        return out.toByteArray();
    }

    /**
     * Decodes the output of {@link #encode}.
     *
     * @throws MsgpackException if the bytes are damaged
     */
    public static HistoryRecord decode(byte[] encoded) {
        return read(new MsgpackReader(encoded));
    }

    private static HistoryRecord read(MsgpackReader in) {
        HistoryRecord record = new HistoryRecord(
                in.uint64(),
                in.int64(),
                HistoryKind.ofCode(in.int32()),
                in.rawString(),
                in.string(),
                in.string(),
                HistoryOp.of(in.bool(), in.bool()),
                Author.read(in),
                in.bytes(),
                in.bytes());
        return record.withAuthor(record.author().readNode(in).readMessage(in));
    }
}
