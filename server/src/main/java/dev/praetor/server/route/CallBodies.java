package dev.praetor.server.route;

import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.DecodeBudget;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;

/** Requests and replies as the msgpack of Consul's RPC (wire-rpc.md section 3). */
final class CallBodies {

    private CallBodies() {}

    static <T> byte[] encode(T value, Codec<T> codec) {
        return encode(value, codec, new MsgpackWriter());
    }

    /** A request without the token that it carries. */
    static <T> byte[] encodeWithoutToken(T value, Codec<T> codec) {
        return encode(value, codec, MsgpackWriter.withoutToken());
    }

    private static <T> byte[] encode(T value, Codec<T> codec, MsgpackWriter out) {
        out.checkingHeadroom().value(value, codec);
        return out.toByteArray();
    }

    /** @throws dev.praetor.model.wire.MsgpackException when the bytes are no such value */
    static <T> T decode(byte[] body, Codec<T> codec) {
        return decode(body, codec, DecodeBudget.forResponse());
    }

    /** @throws dev.praetor.base.memory.MemoryLimitException if decoding needs more memory than the budget allows */
    static <T> T decode(byte[] body, Codec<T> codec, DecodeBudget budget) {
        return new MsgpackReader(body, budget).value(codec, codec.zero());
    }
}
