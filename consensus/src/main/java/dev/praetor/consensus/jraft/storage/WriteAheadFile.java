package dev.praetor.consensus.jraft.storage;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Checks RocksDB's write-ahead log before RocksDB opens it. The file consists of 32 KiB blocks of records, each with a
 * masked CRC-32C, a length, a type and a payload (RocksDB, "Write Ahead Log File Format").
 *
 * <p>RocksDB treats a record whose length runs past the end of the file as truncated by a crash, and drops it and
 * everything after it. However, each append is synced before the next starts. So if an unreadable record is followed by
 * the start of another append, the unreadable record was acknowledged.
 */
final class WriteAheadFile {

    private static final String SUFFIX = ".log";
    private static final int BLOCK = 32 * 1024;
    private static final int HEADER = 7;
    private static final int MASK_DELTA = 0xa282ead8;

    /** The record types: a whole append, and its first and last fragments. */
    private static final int FULL = 1;

    private static final int FIRST = 2;
    private static final int LAST = 4;

    private final ByteBuffer bytes;
    private final CRC32C checksum = new CRC32C();

    private WriteAheadFile(ByteBuffer bytes) {
        this.bytes = bytes.order(ByteOrder.LITTLE_ENDIAN);
    }

    /**
     * Checks all write-ahead logs of a closed database.
     *
     * @return the file that ends in a torn append, if any, and the length of its intact records
     * @throws DamagedException if a record before the last append is corrupt
     */
    static Map<Path, Long> check(Path directory) throws IOException {
        Map<Path, Long> torn = new HashMap<>();
        boolean laterAppend = false;
        for (Path file : newestFirst(directory)) {
            try (Arena arena = Arena.ofConfined();
                    FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
                WriteAheadFile log =
                        new WriteAheadFile(channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size(), arena)
                                .asByteBuffer());
                int intact = log.intactLength();
                // Zeros at the end of an older file are unused space.
                if (laterAppend ? log.hasDataFrom(intact) : intact < channel.size()) {
                    if (laterAppend || log.hasAppendAfter(intact)) {
                        throw new DamagedException("checksum mismatch in " + file.getFileName() + " at byte " + intact
                                + ", before other entries");
                    }
                    torn.put(file, (long) intact);
                }
                laterAppend |= intact > 0;
            }
        }
        return torn;
    }

    private static List<Path> newestFirst(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(SUFFIX))
                    .sorted(Comparator.comparingInt(
                                    (Path file) -> file.toString().length())
                            .thenComparing(Path::toString)
                            .reversed())
                    .toList();
        }
    }

    /** Removes a torn append. RocksDB tolerates a short last record, but not one with unwritten sectors. */
    static void truncate(Path file, long length) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(length).force(true);
        }
    }

    /** Returns the offset of the first unreadable record, or of the end of the file. */
    private int intactLength() {
        int position = 0;
        while (position < bytes.limit()) {
            if (BLOCK - position % BLOCK < HEADER) {
                position += BLOCK - position % BLOCK;
                continue;
            }
            if (!isRecord(position, LAST)) {
                break;
            }
            position += HEADER + length(position);
        }
        return position;
    }

    private boolean hasDataFrom(int start) {
        return IntStream.range(start, bytes.limit()).anyMatch(position -> bytes.get(position) != 0);
    }

    private boolean hasAppendAfter(int damaged) {
        for (int position = damaged + 1; position + HEADER <= bytes.limit(); position++) {
            if (isRecord(position, FIRST)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether a record with a valid checksum and a type up to {@code lastType} starts at this position. */
    private boolean isRecord(int position, int lastType) {
        if (position + HEADER > bytes.limit() || position % BLOCK + HEADER > BLOCK) {
            return false;
        }
        int type = bytes.get(position + HEADER - 1);
        int length = length(position);
        if (type < FULL
                || type > lastType
                || position % BLOCK + HEADER + length > BLOCK
                || position + HEADER + length > bytes.limit()) {
            return false;
        }
        checksum.reset();
        checksum.update(bytes.slice(position + HEADER - 1, 1 + length));
        return masked((int) checksum.getValue()) == bytes.getInt(position);
    }

    private int length(int position) {
        return Short.toUnsignedInt(bytes.getShort(position + 4));
    }

    private static int masked(int checksum) {
        return Integer.rotateRight(checksum, 15) + MASK_DELTA;
    }

    /** Thrown when an acknowledged record is unreadable. */
    static final class DamagedException extends IOException {

        private static final long serialVersionUID = 1L;

        DamagedException(String message) {
            super(message);
        }
    }
}
