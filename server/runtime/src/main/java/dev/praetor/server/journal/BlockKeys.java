package dev.praetor.server.journal;

import java.nio.ByteBuffer;

/**
 * The RocksDB keys of a block's three entries: {@code segment part position}, with the position of its last record.
 * The segment comes first, so that writes are nearly sequential and a dropped segment is one range to compact.
 */
final class BlockKeys {

    static final byte HASHES = 'h';
    static final byte NAMES = 'n';
    static final byte RECORDS = 'r';

    private BlockKeys() {}

    static byte[] of(int segment, byte part, Position position) {
        byte[] encoded = position.encode();
        return ByteBuffer.allocate(Integer.BYTES + 1 + encoded.length)
                .putInt(segment)
                .put(part)
                .put(encoded)
                .array();
    }

    /** Returns a key above those of one part of a segment. */
    static byte[] end(int segment, byte part) {
        return ByteBuffer.allocate(Integer.BYTES + 1)
                .putInt(segment)
                .put((byte) (part + 1))
                .array();
    }

    /** Returns a key below those of a segment, and above those of the previous one. */
    static byte[] start(int segment) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(segment).array();
    }

    /** Returns the key of another part of the same block. */
    static byte[] sibling(byte[] key, byte part) {
        byte[] sibling = key.clone();
        sibling[Integer.BYTES] = part;
        return sibling;
    }

    static int segment(byte[] key) {
        return ByteBuffer.wrap(key).getInt();
    }

    static byte part(byte[] key) {
        return key[Integer.BYTES];
    }
}
