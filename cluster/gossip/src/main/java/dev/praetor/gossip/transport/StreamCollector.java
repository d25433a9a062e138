package dev.praetor.gossip.transport;

import dev.praetor.base.memory.Headroom;
import dev.praetor.base.memory.MemoryLimitException;
import dev.praetor.gossip.codec.CodecException;
import dev.praetor.gossip.codec.StreamExtent;
import io.netty.buffer.ByteBuf;
import java.util.Arrays;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** Buffers the bytes of a stream until a message is complete. Confined to the transport's thread. */
final class StreamCollector {

    private static final int INITIAL_SIZE = 2048;

    private final StreamExtent extent = new StreamExtent();
    private final LongPredicate canGrow;
    private byte[] bytes = new byte[INITIAL_SIZE];
    private int length;

    /**
     * @param canGrow tests whether the buffer may grow by the given number of bytes
     */
    StreamCollector(LongPredicate canGrow) {
        this.canGrow = canGrow;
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
    byte @Nullable [] add(ByteBuf input) throws CodecException {
        int size = input.readableBytes();
        if (bytes.length - length < size) {
            int newCapacity = Math.max(bytes.length * 2, length + size);
            if (!canGrow.test((long) newCapacity - bytes.length)) {
                throw new CodecException(
                        "inbound stream buffer limit exceeded", "inbound stream buffer limit exceeded");
            }
            try {
                Headroom.PROCESS.require(newCapacity, "the gossip message");
            } catch (MemoryLimitException full) {
                throw new CodecException(String.valueOf(full.getMessage()));
            }
            bytes = Arrays.copyOf(bytes, newCapacity);
        }
        input.readBytes(bytes, length, size);
        length += size;
        if (!extent.isComplete(bytes, length)) {
            return null;
        }
        return Arrays.copyOf(bytes, extent.length());
    }
}
