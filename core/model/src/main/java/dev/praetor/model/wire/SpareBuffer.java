package dev.praetor.model.wire;

import org.jspecify.annotations.Nullable;

/**
 * Caches one encoding buffer per thread, to avoid the garbage of regrowing it. The caller owns a buffer until it gives
 * it back, so nested encodings get their own. Buffers above {@link #MAX_BYTES} are not kept.
 */
final class SpareBuffer {

    /** In bytes. */
    static final int MAX_BYTES = 256 * 1024;

    private static final int INITIAL_BYTES = 1024;

    private static final ThreadLocal<byte @Nullable []> SPARE = new ThreadLocal<>();

    private SpareBuffer() {}

    static byte[] take() {
        byte[] spare = SPARE.get();
        if (spare == null) {
            return new byte[INITIAL_BYTES];
        }
        SPARE.set(null);
        return spare;
    }

    static void recycle(byte[] buffer) {
        if (buffer.length <= MAX_BYTES) {
            SPARE.set(buffer);
        }
    }
}
