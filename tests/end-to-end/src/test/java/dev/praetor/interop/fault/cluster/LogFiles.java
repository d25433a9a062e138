package dev.praetor.interop.fault.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Corrupts the write-ahead log files of a stopped server. The files are sorted oldest first. Owned by the fault thread.
 */
public record LogFiles(List<Path> files) {

    /** The Raft log's directory, relative to the data directory. */
    public static final String RAFT = "consensus/log";

    /** RocksDB's log block size, followed by the size of a record header (checksum, length and type). */
    private static final int BLOCK_BYTES = 32 * 1024;

    private static final int HEADER_BYTES = 7;

    private static final int TAIL_BYTES = 2048;

    /** Returns the files of one RocksDB database. The history has files with the same names as the Raft log. */
    public static LogFiles of(Path database) throws IOException {
        try (Stream<Path> all = Files.list(database)) {
            return new LogFiles(all.filter(file -> file.getFileName().toString().matches("\\d+\\.log"))
                    .sorted(Comparator.comparing(file -> file.getFileName().toString()))
                    .toList());
        }
    }

    /** Appends a partial record to simulate a torn write, and describes it. Does nothing at the end of a block. */
    public Optional<String> tear(SplittableRandom random) throws IOException {

        Path newest = files.getLast();
        long size = Files.size(newest);
        int room = (int) (BLOCK_BYTES - size % BLOCK_BYTES);
        if (room < HEADER_BYTES + 2) {
            return Optional.empty();
        }
        int fullLength = random.nextInt(HEADER_BYTES + 2, room + 1);
        byte[] record = new byte[random.nextInt(1, fullLength)];
        random.nextBytes(record);
        ByteBuffer bytes = ByteBuffer.wrap(record).order(ByteOrder.LITTLE_ENDIAN);
        if (record.length >= HEADER_BYTES) {
            // Write the header of an unfragmented record whose length exceeds the data present.
            bytes.putShort(4, (short) (fullLength - HEADER_BYTES)).put(6, (byte) 1);
        }
        try (FileChannel channel = FileChannel.open(newest, StandardOpenOption.WRITE, StandardOpenOption.APPEND)) {
            channel.write(bytes);
        }
        return Optional.of(record.length + " of " + fullLength + " bytes of a record at byte " + size + " of "
                + newest.getFileName());
    }

    /** The original contents of a file. */
    public record Saved(Path file, byte[] bytes) {

        public void restore() throws IOException {
            Files.write(file, bytes);
        }
    }

    /**
     * Flips some bits of one byte and returns the original contents. Avoids the end of the file, because a corrupt last
     * record is indistinguishable from a torn write.
     */
    public Saved flip(SplittableRandom random) throws IOException {
        List<Path> nonEmpty = files.stream().filter(LogFiles::isNonEmpty).toList();
        Path file = nonEmpty.get(random.nextInt(nonEmpty.size()));
        byte[] bytes = Files.readAllBytes(file);
        Saved saved = new Saved(file, Arrays.copyOf(bytes, bytes.length));
        bytes[random.nextInt(Math.max(1, bytes.length - TAIL_BYTES))] ^= (byte) random.nextInt(1, 256);
        Files.write(file, bytes);
        return saved;
    }

    private static boolean isNonEmpty(Path file) {
        try {
            return Files.size(file) > 0;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
