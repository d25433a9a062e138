package dev.praetor.consensus.jraft.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.build.Seed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteOptions;

/**
 * Tests the write-ahead log check against files written by RocksDB. The appends vary in size, so that they start and
 * end throughout the 32 KiB blocks, span several blocks, or leave a few bytes at the end of a block.
 */
@Tag("slow")
class WriteAheadFileTest {

    private static final int BLOCK = 32 * 1024;

    @TempDir
    Path directory;

    private byte[] written = {};
    /** The end offset of each append. */
    private final List<Integer> ends = new ArrayList<>();

    private Path file = Path.of("");

    @BeforeEach
    void write() throws RocksDBException, IOException {
        RocksDB.loadLibrary();
        Random random = new Random(Seed.VALUE);
        Path database = directory.resolve("database");
        try (Options options = new Options().setCreateIfMissing(true);
                WriteOptions synced = new WriteOptions().setSync(true);
                RocksDB open = RocksDB.open(options, database.toString())) {
            Path log = onlyLog(database);
            int[] sizes = {10, 20, 400, 3_000, 29_000, 1, 40_000, 100_000, 5, 32_000, 700, 64, 31_000, 8};
            for (int number = 0; number < sizes.length; number++) {
                byte[] value = new byte[sizes[number]];
                random.nextBytes(value);
                open.put(synced, StoredEntries.key(number), value);
                ends.add(Math.toIntExact(Files.size(log)));
            }
            almostFillBlock(open, synced, log);
            written = Files.readAllBytes(log);
            file = directory.resolve("checked").resolve(log.getFileName());
        }
        Files.createDirectories(directory.resolve("checked"));
    }

    /** Leaves too little room for a header, so that the next record starts in the next block. */
    private void almostFillBlock(RocksDB open, WriteOptions synced, Path log) throws RocksDBException, IOException {
        // Measure the overhead of a value of a few hundred bytes.
        int before = Math.toIntExact(Files.size(log));
        open.put(synced, StoredEntries.key(100), new byte[300]);
        int overhead = Math.toIntExact(Files.size(log)) - before - 300;
        ends.add(before + overhead + 300);
        for (int number = 101; number < 104; number++) {
            int left = BLOCK - Math.toIntExact(Files.size(log)) % BLOCK;
            open.put(synced, StoredEntries.key(number), new byte[Math.floorMod(left - overhead - 3, BLOCK)]);
            ends.add(Math.toIntExact(Files.size(log)));
        }
    }

    private static Path onlyLog(Path database) throws IOException {
        try (Stream<Path> files = Files.list(database)) {
            return files.filter(each -> each.toString().endsWith(".log"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private void check(byte[] content) throws IOException {
        Files.write(file, content);
        WriteAheadLog.read(file.getParent(), Long.MAX_VALUE).tornAppends();
    }

    @Test
    void acceptsWhatRocksDbWrote() {
        assertThat(written.length).isGreaterThan(8 * BLOCK);
        assertThatCode(() -> check(written)).doesNotThrowAnyException();
        assertThatCode(() -> check(new byte[0])).doesNotThrowAnyException();
    }

    /** A crash can truncate the file anywhere, and the truncated append was never acknowledged. */
    @Test
    void acceptsAFileThatEndsAtAnyByte() throws IOException {
        for (int length = 0; length <= written.length; length += length < 1_000 ? 1 : 1_013) {
            check(Arrays.copyOf(written, length));
        }
        for (int end : ends) {
            for (int length = Math.max(0, end - 20); length <= Math.min(written.length, end + 20); length++) {
                check(Arrays.copyOf(written, length));
            }
        }
    }

    /** The file system may leave preallocated zeros after the truncation point. */
    @Test
    void acceptsZerosAfterATruncation() throws IOException {
        for (int cut = 1; cut < written.length; cut += 16_411) {
            check(Arrays.copyOf(Arrays.copyOf(written, cut), written.length + 2 * BLOCK));
        }
    }

    /** The reported offset must not be past the corrupt byte. */
    @Test
    void rejectsAFlippedBitBeforeTheLastAppendAndNamesTheOffset() throws IOException {
        int lastAppendStart = ends.get(ends.size() - 2);
        for (int position = 0; position < lastAppendStart; position += position < 500 ? 1 : 2_003) {
            assertRejected(position, 1 << (position % 8));
        }
        for (int end : ends.subList(0, ends.size() - 1)) {
            for (int position = Math.max(0, end - 15); position < Math.min(lastAppendStart, end + 15); position++) {
                assertRejected(position, 0x5a);
            }
        }
    }

    @Test
    void rejectsAnOverwrittenHeaderBeforeTheLastAppend() {
        Random random = new Random(Seed.VALUE);
        for (int number = 0; number < ends.size() - 2; number++) {
            byte[] noise = new byte[20];
            for (int round = 0; round < 5; round++) {
                byte[] damaged = written.clone();
                System.arraycopy(noise, 0, damaged, ends.get(number), noise.length);
                assertThatThrownBy(() -> check(damaged)).hasMessageContaining("before other entries");
                random.nextBytes(noise);
            }
        }
    }

    private void assertRejected(int position, int flip) throws IOException {
        if (isPadding(position)) {
            return;
        }
        byte[] damaged = written.clone();
        damaged[position] ^= (byte) flip;
        assertThatThrownBy(() -> check(damaged))
                .as("byte %d of %d", position, damaged.length)
                .isInstanceOf(IOException.class)
                .hasMessageMatching(
                        "checksum mismatch in " + file.getFileName() + " at byte \\d+, before other entries")
                .satisfies(
                        error -> assertThat(reportedOffset(error.getMessage())).isLessThanOrEqualTo(position));
    }

    private static int reportedOffset(String message) {
        return Integer.parseInt(message.replaceAll(".* at byte (\\d+),.*", "$1"));
    }

    /** Returns whether a byte is padding at the end of a block, where no header fits. */
    private boolean isPadding(int position) {
        int blockEnd = (position / BLOCK + 1) * BLOCK;
        for (int end : ends) {
            if (end <= position && blockEnd - end < 7 && blockEnd > end) {
                return true;
            }
        }
        return false;
    }

    /** The last append may be unacknowledged, so any corruption in it is tolerated. */
    @Test
    void acceptsAnyCorruptionInTheLastAppend() throws IOException {
        int lastAppendStart = ends.get(ends.size() - 2);
        for (int position = lastAppendStart; position < written.length; position += 997) {
            byte[] damaged = written.clone();
            damaged[position] ^= 0x11;
            check(damaged);
        }
    }
}
