package dev.praetor.gossip.transport;

import dev.praetor.gossip.codec.CodecException;
import dev.praetor.gossip.codec.StreamExtent;
import io.netty.buffer.ByteBuf;
import java.util.Arrays;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** Buffers the bytes of a stream until a message is complete. Confined to the transport's thread. */
final class StreamCollector {

    private static final int FIRST_SIZE = 2048;

    private final StreamExtent extent = new StreamExtent();
    private final LongPredicate room;
    private byte[] bytes = new byte[FIRST_SIZE];
    private int length;

    /**
     * @param room tests whether the buffer may grow by the given number of bytes
     */
    StreamCollector(LongPredicate room) {
        this.room = room;
    }

    boolean isEmpty() {
        return length == 0;
    }

    /** Returns the bytes received so far. */
    byte[] collectedBytes() {
        return Arrays.copyOf(bytes, length);
    }

    /**
     * Consumes all readable bytes.
     *
     * @return the message if it is complete, otherwise {@code null}
     * @throws CodecException if the bytes cannot form a valid message
     */
    byte @Nullable [] add(ByteBuf more) throws CodecException {
        int size = more.readableBytes();
        if (bytes.length - length < size) {
            int larger = Math.max(bytes.length * 2, length + size);
            if (!room.test((long) larger - bytes.length)) {
                throw new CodecException(
                        "inbound stream buffer limit exceeded", "inbound stream buffer limit exceeded");
            }
            bytes = Arrays.copyOf(bytes, larger);
        }
        more.readBytes(bytes, length, size);
        length += size;
        if (!extent.isWhole(bytes, length)) {
            return null;
        }
        return Arrays.copyOf(bytes, extent.length());
    }
}
