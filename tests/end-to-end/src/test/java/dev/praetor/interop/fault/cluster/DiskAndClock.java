package dev.praetor.interop.fault.cluster;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Controls one server's disk and clock through {@code faults.c}. Changes take effect immediately. Also tracks synced
 * data so that it can simulate power loss. Owned by the fault thread.
 */
public final class DiskAndClock {

    private static final int PAGE = 4096;
    private static final int SYNC_DELAY_MICROS = 0;
    private static final int SYNC_ERRNO = 8;
    private static final int WRITE_ERRNO = 16;
    private static final int CLOCK_OFFSET_NANOS = 24;
    private static final int SYNC_LIES = 32;
    private static final int SYNCS = 40;
    private static final int SYNCS_HIT = 48;
    private static final int WRITES_HIT = 56;
    private static final int CLOCKS_HIT = 64;

    private static final int EIO = 5;
    private static final int ENOSPC = 28;

    private final FaultLibrary library;
    private final Path control;
    private final Path journal;
    private final Path data;
    private final Path externalData;
    private final MappedByteBuffer words;
    private final Map<Inode, Long> synced = new HashMap<>();

    private record Inode(long device, long number) {}

    /**
     * @param directory the directory for the control file
     * @param data the data directory as the server sees it; disk faults apply only there
     * @param externalData the data directory as the test process sees it
     */
    DiskAndClock(FaultLibrary library, Path directory, Path data, Path externalData) throws IOException {
        this.library = library;
        this.data = data;
        this.externalData = externalData;
        control = directory.resolve("faults");
        journal = directory.resolve("synced");
        Files.write(control, new byte[PAGE]);
        try (FileChannel channel = FileChannel.open(control, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            words = channel.map(FileChannel.MapMode.READ_WRITE, 0, PAGE);
            words.order(ByteOrder.nativeOrder());
        }
    }

    Map<String, String> environment() {
        return Map.of(
                "LD_PRELOAD", library.file().toString(),
                "PRAETOR_FAULT_CONTROL", control.toString(),
                "PRAETOR_FAULT_DIRECTORY", data.toString(),
                "PRAETOR_FAULT_JOURNAL", journal.toString());
    }

    /** Adds a delay to every sync. */
    public void slowSyncs(Duration by) {
        words.putLong(SYNC_DELAY_MICROS, by.toNanos() / 1000);
    }

    /** Makes every sync wait until {@link #heal}. */
    public void hangSyncs() {
        words.putLong(SYNC_DELAY_MICROS, -1);
    }

    /** Makes every sync fail with {@code EIO}. */
    public void failSyncs() {
        words.putLong(SYNC_ERRNO, EIO);
    }

    /** Makes writes fail with {@code ENOSPC}. */
    public void fill() {
        words.putLong(WRITE_ERRNO, ENOSPC);
    }

    /** Offsets the wall clock. */
    public void shiftClock(Duration by) {
        words.putLong(CLOCK_OFFSET_NANOS, by.toNanos());
    }

    /** Makes syncs report success without syncing, so the server acknowledges writes that are not durable. */
    public void lieAboutSyncs() {
        words.putLong(SYNC_LIES, 1);
    }

    /** Undoes {@link #lieAboutSyncs}. */
    public void stopLyingAboutSyncs() {
        words.putLong(SYNC_LIES, 0);
    }

    /** Clears all faults except {@link #lieAboutSyncs}. */
    public void heal() {
        words.putLong(SYNC_DELAY_MICROS, 0);
        words.putLong(SYNC_ERRNO, 0);
        words.putLong(WRITE_ERRNO, 0);
        words.putLong(CLOCK_OFFSET_NANOS, 0);
    }

    /** Returns the number of intercepted syncs, which lets a test confirm that the library is loaded. */
    public long syncs() {
        return words.getLong(SYNCS);
    }

    /** Returns the number of syncs, writes and clock reads that a fault affected. */
    public long hits() {
        return words.getLong(SYNCS_HIT) + words.getLong(WRITES_HIT) + words.getLong(CLOCKS_HIT);
    }

    /**
     * Simulates power loss by truncating every file of a killed server to its last synced length.
     *
     * @return the number of bytes lost
     */
    public long losePower() throws IOException {
        readJournal();
        long lost = 0;
        List<Path> files;
        try (Stream<Path> all = Files.walk(externalData)) {
            files = all.filter(Files::isRegularFile).toList();
        }
        for (Path file : files) {
            Map<String, Object> attributes = Files.readAttributes(file, "unix:dev,ino");
            Inode inode = new Inode(
                    ((Number) attributes.get("dev")).longValue(), ((Number) attributes.get("ino")).longValue());
            long syncedLength = synced.getOrDefault(inode, 0L);
            long length = Files.size(file);
            if (syncedLength < length) {
                lost += length - syncedLength;
                try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                    channel.truncate(syncedLength);
                }
            }
        }
        return lost;
    }

    private void readJournal() throws IOException {
        if (!Files.exists(journal)) {
            return;
        }
        ByteBuffer records = ByteBuffer.wrap(Files.readAllBytes(journal)).order(ByteOrder.nativeOrder());
        while (records.remaining() >= 3 * Long.BYTES) {
            synced.put(new Inode(records.getLong(), records.getLong()), records.getLong());
        }
        Files.write(journal, new byte[0]);
    }
}
