package dev.praetor.consensus.jraft.net;

import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;

/** Encodes the short strings in a handshake: a 2-byte length followed by UTF-8. */
final class Strings {

    private static final int MAX_LENGTH = 512;

    private Strings() {}

    static void write(String text, ByteBuf out) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        int length = Math.min(bytes.length, MAX_LENGTH);
        out.writeShort(length).writeBytes(bytes, 0, length);
    }

    static String read(ByteBuf in) {
        if (in.readableBytes() < Short.BYTES) {
            throw new MalformedFrameException("truncated handshake");
        }
        int length = in.readUnsignedShort();
        if (length > MAX_LENGTH || length > in.readableBytes()) {
            throw new MalformedFrameException("invalid handshake string length: " + length + " bytes");
        }
        return in.readString(length, StandardCharsets.UTF_8);
    }
}
