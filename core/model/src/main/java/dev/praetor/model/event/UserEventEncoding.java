package dev.praetor.model.event;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import java.nio.charset.StandardCharsets;

/**
 * The gossip encoding of a user event: a msgpack map with short keys. Unlike all other messages, it uses the newer str8
 * and bin types (wire-gossip.md rows 1.7 and 9.1). Pure.
 */
public final class UserEventEncoding {

    private static final int FIXSTR_LIMIT = 32;
    private static final int BYTE = 1 << 8;
    private static final int TWO_BYTES = 1 << 16;

    private UserEventEncoding() {}

    /** Encodes an event, omitting empty fields and the Lamport time. */
    public static byte[] encode(UserEvent event) {
        Bytes payload = event.payload();
        MsgpackWriter out = new MsgpackWriter();
        out.mapHeader(3
                + present(event.nodeFilter())
                + (payload == null || payload.isEmpty() ? 0 : 1)
                + present(event.serviceFilter())
                + present(event.tagFilter()));
        writeString("ID", event.id(), out);
        writeString("n", event.name(), out);
        writeOptional("nf", event.nodeFilter(), out);
        if (payload != null && !payload.isEmpty()) {
            out.key("p");
            writeBinary(payload.array(), out);
        }
        writeOptional("sf", event.serviceFilter(), out);
        writeOptional("tf", event.tagFilter(), out);
        out.key("v");
        out.int32(event.version());
        return out.toByteArray();
    }

    private static int present(String text) {
        return text.isEmpty() ? 0 : 1;
    }

    private static void writeOptional(String key, String value, MsgpackWriter out) {
        if (!value.isEmpty()) {
            writeString(key, value, out);
        }
    }

    private static void writeString(String key, String value, MsgpackWriter out) {
        out.key(key);
        byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
        if (bytes.length < FIXSTR_LIMIT) {
            out.rawByte(0xa0 | bytes.length);
        } else {
            writeHeader(bytes.length, 0xd9, out);
        }
        out.verbatim(bytes);
    }

    private static void writeBinary(byte[] bytes, MsgpackWriter out) {
        writeHeader(bytes.length, 0xc4, out);
        out.verbatim(bytes);
    }

    /** Writes a type byte and a length. The types for lengths of one, two and four bytes are consecutive. */
    private static void writeHeader(int length, int type, MsgpackWriter out) {
        if (length < BYTE) {
            out.rawByte(type);
        } else if (length < TWO_BYTES) {
            out.rawByte(type + 1);
            out.rawByte(length >>> 8);
        } else {
            out.rawByte(type + 2);
            out.rawByte(length >>> 24);
            out.rawByte(length >>> 16);
            out.rawByte(length >>> 8);
        }
        out.rawByte(length);
    }

    /**
     * Decodes an event, with a Lamport time of 0. Also accepts the old raw type for strings and the payload.
     *
     * @throws MsgpackException if the input is malformed
     */
    public static UserEvent decode(byte[] encoded) {
        return MsgpackReader.decode(encoded, UserEventCodec.INSTANCE).withLTime(0);
    }
}
