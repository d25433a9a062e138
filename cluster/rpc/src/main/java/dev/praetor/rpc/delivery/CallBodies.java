package dev.praetor.rpc.delivery;

import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.DecodeBudget;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;

/** Encodes and decodes the msgpack bodies of Consul's RPC protocol (wire-rpc.md section 3). */
public final class CallBodies {

    private static final int FIXMAP = 0x80;

    private CallBodies() {}

    public static <T> byte[] encode(T value, Codec<T> codec) {
        return MsgpackWriter.encodeMessage(value, codec, /* omitToken= */ false);
    }

    /** Encodes a request without its token. */
    static <T> byte[] encodeWithoutToken(T value, Codec<T> codec) {
        return MsgpackWriter.encodeMessage(value, codec, /* omitToken= */ true);
    }

    /**
     * Returns a copy of a blocking query with another wait time. Every request embeds its query options in its
     * top-level map, where a later field replaces an earlier one.
     */
    static <T> T withWait(T request, Codec<T> codec, Duration wait) {
        byte[] body = encode(request, codec);
        boolean isShort = (body[0] & 0xf0) == FIXMAP;
        int fields = isShort ? body[0] & 0x0f : ByteBuffer.wrap(body).getShort(1);
        MsgpackWriter out = new MsgpackWriter();
        out.mapHeader(fields + 1);
        out.verbatim(Arrays.copyOfRange(body, isShort ? 1 : 3, body.length));
        out.key("MaxQueryTime");
        out.int64(wait.toNanos());
        return decode(out.toByteArray(), codec);
    }

    /**
     * Decodes a response.
     *
     * @throws dev.praetor.model.wire.MsgpackException if the bytes are not a valid value
     */
    public static <T> T decode(byte[] body, Codec<T> codec) {
        return decode(body, codec, DecodeBudget.forResponse());
    }

    /**
     * Decodes a body within a budget.
     *
     * @throws dev.praetor.base.memory.MemoryLimitException if decoding needs more memory than the budget allows
     */
    public static <T> T decode(byte[] body, Codec<T> codec, DecodeBudget budget) {
        return new MsgpackReader(body, budget).value(codec, codec.zero());
    }
}
