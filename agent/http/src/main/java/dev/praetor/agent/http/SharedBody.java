package dev.praetor.agent.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.lang.ref.WeakReference;
import org.jspecify.annotations.Nullable;

/**
 * Caches the large body that an event loop's connections are currently sending, in a direct buffer that sockets write
 * without copying. When hundreds of clients wait for one result, the first response gets its own copy and all later
 * ones share a second copy. Holds only the latest body, of at most {@link #MAX_BYTES}. Confined to the loop.
 */
final class SharedBody {
    /** Larger bodies are sent in chunks, so that a slow client retains only a chunk. */
    static final int MAX_BYTES = 1024 * 1024;

    private WeakReference<byte[]> newest = new WeakReference<>(null);
    private @Nullable ByteBuf copy;

    /**
     * Returns the shared copy of a body, which this object owns, or {@code null} if the body is too large or is being
     * sent for the first time.
     */
    @SuppressWarnings(
            "ReferenceEquality") // Compare by identity, because comparing contents would cost more than copying.
    @Nullable
    ByteBuf of(byte[] body, ByteBufAllocator allocator) {
        if (newest.get() != body) {
            release();
            newest = new WeakReference<>(body);
            return null;
        }
        if (copy == null && body.length <= MAX_BYTES) {
            copy = allocator.directBuffer(body.length, body.length).writeBytes(body);
        }
        return copy;
    }

    /** Releases the buffer. It is freed once all pending writes finish. */
    void release() {
        ByteBuf outdated = copy;
        copy = null;
        if (outdated != null) {
            outdated.release();
        }
    }
}
