package dev.praetor.rpc.delivery;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.protocol.RpcResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Carries the index of a write in its RPC response, as the map {@code {"PraetorIndex": N, "Reply": BODY}}. Consul's
 * responses to writes, such as a boolean, have no room for another field. A server uses the envelope only if the
 * request asks for it, and a caller accepts responses without it.
 */
public final class IndexEnvelope {

    /** A map of two entries, the first key, and the marker of a 64-bit unsigned integer. */
    private static final byte[] HEAD = "\u0082\u00acPraetorIndex\u00cf".getBytes(StandardCharsets.ISO_8859_1);

    private static final byte[] REPLY_KEY = "\u00a5Reply".getBytes(StandardCharsets.ISO_8859_1);
    private static final int BODY_OFFSET = HEAD.length + Long.BYTES + REPLY_KEY.length;

    private IndexEnvelope() {}

    public static boolean isRequestedBy(Object request) {
        return request instanceof AddressedWrite write && write.writeRequest().reportIndex() != null;
    }

    public static byte[] wrap(@Unsigned long index, byte[] body) {
        return ByteBuffer.allocate(BODY_OFFSET + body.length)
                .put(HEAD)
                .putLong(index)
                .put(REPLY_KEY)
                .put(body)
                .array();
    }

    static boolean isWrapped(byte[] body) {
        return body.length > BODY_OFFSET && Arrays.equals(body, 0, HEAD.length, HEAD, 0, HEAD.length);
    }

    /** Decodes a response for which {@link #isWrapped} is true. */
    static <R> RpcResponse<R> unwrap(byte[] body, Codec<R> codec) {
        return RpcResponse.written(
                CallBodies.decode(Arrays.copyOfRange(body, BODY_OFFSET, body.length), codec),
                ByteBuffer.wrap(body).getLong(HEAD.length));
    }
}
