package dev.praetor.consensus.jraft.storage;

import dev.praetor.consensus.jraft.storage.EncodedBatch.Shape;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;

/**
 * One file of RocksDB's write-ahead log. It consists of 32 KiB blocks of records, each with a masked CRC-32C, a length,
 * a type and a payload (RocksDB, "Write Ahead Log File Format"). An <em>append</em> is an {@link EncodedBatch} in one
 * record, or in several if it crosses blocks. Immutable once constructed.
 */
final class WriteAheadFile {
    private static final int BLOCK = 32 * 1024;
    private static final int SECTOR = 4096;
    private static final int HEADER = 7;
    private static final int MASK_DELTA = 0xa282ead8;

    /** The record types: a whole append, and its fragments. */
    private static final int FULL = 1;

    private static final int FIRST = 2;
    private static final int MIDDLE = 3;
    private static final int LAST = 4;

    private final byte[] contents;
    private final ByteBuffer bytes;
    private int badSectorsEnd;

    /**
     * @param end the offset up to which the record headers could be followed
     * @param complete whether they led to the append's last record
     * @param intact whether it is complete and all checksums match
     */
    record Append(EncodedBatch batch, int start, int end, boolean complete, boolean intact) {
        /** Returns whether the lengths in the batch confirm those in the record headers. */
        boolean hasKnownEnd() {
            return end > start && batch.shape() == (complete ? Shape.WHOLE : Shape.PREFIX);
        }
    }

    /** Reads a file, which is about as large as a write buffer. Bad sectors read as zeros. */
    WriteAheadFile(SeekableByteChannel channel) throws IOException {
        contents = new byte[Math.toIntExact(channel.size())];
        bytes = ByteBuffer.wrap(contents).order(ByteOrder.LITTLE_ENDIAN);
        for (int start = 0; start < size(); start += SECTOR) {
            ByteBuffer sector = bytes.slice(start, Math.min(SECTOR, size() - start));
            channel.position(start);
            if (!fill(sector, channel)) {
                badSectorsEnd = start + sector.limit();
            }
        }
    }

    private static boolean fill(ByteBuffer sector, SeekableByteChannel channel) {
        try {
            while (sector.hasRemaining()) {
                if (channel.read(sector) < 0) {
                    return false;
                }
            }
            return true;
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** Removes a torn append. RocksDB tolerates a short last record, but not one with unwritten sectors. */
    static void truncate(Path file, long length) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(length).force(true);
        }
    }

    int size() {
        return bytes.limit();
    }

    boolean hasBadSectorFrom(int start) {
        return badSectorsEnd > start;
    }

    boolean hasDataFrom(int start) {
        return IntStream.range(start, size()).anyMatch(position -> bytes.get(position) != 0);
    }

    Append appendAt(int start) {
        ByteArrayOutputStream payload = new ByteArrayOutputStream();
        int position = skipPadding(start);
        boolean complete = false;
        boolean matches = true;
        for (boolean first = true; !complete && isHeader(position, first); first = false) {
            int present = Math.min(length(position), size() - position - HEADER);
            payload.write(contents, position + HEADER, present);
            matches &= hasValidChecksum(position);
            complete = present == length(position) && type(position) == (first ? FULL : LAST);
            position += HEADER + present;
        }
        return new Append(EncodedBatch.parse(payload.toByteArray()), start, position, complete, complete && matches);
    }

    /**
     * Returns where the log continues after a broken append, or the file's size if it does not.
     *
     * <p>A stored value may look like records, so the broken append is skipped as a whole. If even its end is unknown,
     * the log continues with the next batch of Raft entries that is not older than the appends before it.
     */
    int resumeAfter(Append broken, long minSequence) {
        for (int position = broken.hasKnownEnd() ? broken.end() : broken.start() + 1; position < size(); position++) {
            if (position != skipPadding(broken.start()) && isHeader(position, true) && hasValidChecksum(position)) {
                Append next = appendAt(position);
                if ((next.hasKnownEnd() || !next.intact()) && next.batch().sequence() >= minSequence) {
                    return position;
                }
            }
        }
        return size();
    }

    private static int skipPadding(int position) {
        int left = BLOCK - position % BLOCK;
        return left < HEADER ? position + left : position;
    }

    /** Every record but the last one of an append fills its block. */
    private boolean isHeader(int position, boolean first) {
        if (position + HEADER > size()) {
            return false;
        }
        int end = position % BLOCK + HEADER + length(position);
        return (type(position) == (first ? FULL : LAST) && end <= BLOCK)
                || (type(position) == (first ? FIRST : MIDDLE) && end == BLOCK);
    }

    private boolean hasValidChecksum(int position) {
        if (position + HEADER + length(position) > size()) {
            return false;
        }
        CRC32C checksum = new CRC32C();
        checksum.update(contents, position + HEADER - 1, 1 + length(position));
        return Integer.rotateRight((int) checksum.getValue(), 15) + MASK_DELTA == bytes.getInt(position);
    }

    private int type(int position) {
        return bytes.get(position + HEADER - 1);
    }

    private int length(int position) {
        return Short.toUnsignedInt(bytes.getShort(position + 4));
    }
}
