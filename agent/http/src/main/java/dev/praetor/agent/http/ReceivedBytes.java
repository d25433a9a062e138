package dev.praetor.agent.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.codec.ByteToMessageDecoder;
import org.jspecify.annotations.Nullable;

/**
 * Input that has been received but not yet parsed. The buffer doubles as it grows, so appending takes amortized linear
 * time. Confined to the connection's event loop.
 */
final class ReceivedBytes {
    private final ByteBufAllocator allocator;
    private @Nullable ByteBuf bytes;

    ReceivedBytes(ByteBufAllocator allocator) {
        this.allocator = allocator;
    }

    /** Appends a buffer and takes ownership of it. */
    void add(ByteBuf chunk) {
        bytes = bytes == null ? chunk : ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(allocator, bytes, chunk);
    }

    /** Returns the unread bytes, or {@code null} if there are none. */
    @Nullable
    ByteBuf unread() {
        return bytes != null && bytes.isReadable() ? bytes : null;
    }

    /** Returns the number of unread bytes. */
    int count() {
        return bytes == null ? 0 : bytes.readableBytes();
    }

    /** Releases the buffer if it has been fully read. */
    void compact() {
        if (bytes != null && !bytes.isReadable()) {
            release();
        }
    }

    /** Discards all input. */
    void release() {
        if (bytes != null) {
            bytes.release();
            bytes = null;
        }
    }
}
