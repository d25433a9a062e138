package dev.praetor.server.route;

import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.DecodeBudget;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;

/** Encodes and decodes the msgpack bodies of Consul's RPC protocol (wire-rpc.md section 3). */
public final class CallBodies {

    private CallBodies() {}

    public static <T> byte[] encode(T value, Codec<T> codec) {
        return encode(value, codec, new MsgpackWriter());
    }

    /** Encodes a request without its token. */
    static <T> byte[] encodeWithoutToken(T value, Codec<T> codec) {
        return encode(value, codec, MsgpackWriter.withoutToken());
    }

    private static <T> byte[] encode(T value, Codec<T> codec, MsgpackWriter out) {
        out.checkingHeadroom().value(value, codec);
        return out.toByteArray();
    }

    /**
     * Decodes a response.
     *
     * @throws dev.praetor.model.wire.MsgpackException if the bytes are not a valid value
     */
    public static <T> T decode(byte[] body, Codec<T> codec) {
        return decode(body, codec, DecodeBudget.forResponse());
    }

    /** @throws dev.praetor.base.memory.MemoryLimitException if decoding needs more memory than the budget allows */
    static <T> T decode(byte[] body, Codec<T> codec, DecodeBudget budget) {
        return new MsgpackReader(body, budget).value(codec, codec.zero());
    }
}
