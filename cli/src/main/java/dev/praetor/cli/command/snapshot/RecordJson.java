package dev.praetor.cli.command.snapshot;

import dev.praetor.base.Bytes;
import dev.praetor.model.catalog.CoordinateCodec;
import dev.praetor.model.catalog.RegisterRequestCodec;
import dev.praetor.model.kv.DirEntryCodec;
import dev.praetor.model.session.SessionCodec;
import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.state.snapshot.format.RecordType;
import dev.praetor.state.snapshot.format.StateException;

/**
 * Writes a snapshot record as JSON. Known types use their HTTP API representation. Other types use the stored field
 * names, or base64 if they cannot be decoded.
 */
final class RecordJson {

    private RecordJson() {}

    /**
     * Converts a record.
     *
     * @param record the type byte followed by the value
     */
    static byte[] of(byte[] record) throws StateException {
        try {
            JsonWriter out = new JsonWriter();
            write(record, new MsgpackReader(record, 1, record.length), out);
            return out.toByteArray();
        } catch (MsgpackException malformed) {
            throw new StateException("failed to decode msg type " + RecordNames.of(record[0] & 0xff) + ", error "
                    + malformed.getMessage());
        }
    }

    private static void write(byte[] record, MsgpackReader in, JsonWriter out) throws StateException {
        RecordType type = RecordType.of(record[0] & 0xff);
        switch (type) {
            case REGISTER -> value(RegisterRequestCodec.INSTANCE, in, out);
            case KVS, TOMBSTONE -> value(DirEntryCodec.INSTANCE, in, out);
            case SESSION -> value(SessionCodec.INSTANCE, in, out);
            case COORDINATES -> out.list(in.list(CoordinateCodec.INSTANCE), CoordinateCodec.INSTANCE);
            case CONFIG_ENTRY -> configEntry(in.rawString(), out);
            case PEERING, PEERING_TRUST_BUNDLE, PEERING_SECRET, RESOURCE -> out.bytes(in.rawString());
            default -> generic(record, out);
        }
    }

    private static <T> void value(Codec<T> codec, MsgpackReader in, JsonWriter out) {
        codec.writeJson(codec.readMsgpack(in), out);
    }

    /** Writes a config entry, which is stored as its kind followed by its fields. */
    private static void configEntry(Bytes nested, JsonWriter out) {
        MsgpackReader in = new MsgpackReader(nested.array());
        in.string();
        try {
            out.any(in.any());
        } catch (MsgpackException e) {
            // The entry has maps with non-string keys.
            out.bytes(nested);
        }
    }

    private static void generic(byte[] record, JsonWriter out) {
        out.any(new MsgpackReader(record, 1, record.length).any());
    }
}
