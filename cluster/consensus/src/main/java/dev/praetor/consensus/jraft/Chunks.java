package dev.praetor.consensus.jraft;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Splits log entries larger than one megabyte into chunks (ARCHITECTURE.md section 5), so that a large command neither
 * delays heartbeats nor needs one huge message. A chunk has a reserved type byte, an 8-byte command number, a 4-byte
 * chunk number, a 4-byte chunk count, and the data.
 */
final class Chunks {

    /** The type of chunk entries. Reserved; never used for a command. */
    static final byte TYPE = 126;

    static final int HEADER = 1 + Long.BYTES + 2 * Integer.BYTES;

    /** Entries up to this size are not split. */
    static final int MAX_UNCHUNKED_SIZE = 1 << 20;

    private static final int CHUNK_SIZE = 1 << 19;

    private Chunks() {}

    static boolean isChunk(ByteBuffer entry) {
        return entry.hasRemaining() && entry.get(entry.position()) == TYPE;
    }

    /** Splits an entry into chunks, in order. */
    static List<byte[]> split(long command, byte[] entry) {
        int count = (entry.length + CHUNK_SIZE - 1) / CHUNK_SIZE;
        List<byte[]> chunks = new ArrayList<>(count);
        for (int number = 0; number < count; number++) {
            byte[] bytes =
                    Arrays.copyOfRange(entry, number * CHUNK_SIZE, Math.min(entry.length, (number + 1) * CHUNK_SIZE));
            chunks.add(ByteBuffer.allocate(HEADER + bytes.length)
                    .put(TYPE)
                    .putLong(command)
                    .putInt(number)
                    .putInt(count)
                    .put(bytes)
                    .array());
        }
        return chunks;
    }
}
