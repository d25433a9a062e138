package dev.praetor.consensus.jraft.storage;

import dev.praetor.base.file.DurableFile;
import dev.praetor.consensus.ConsensusStartException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.io.FileUtils;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteOptions;

/**
 * The directory of a {@link RocksLog}. RocksDB cannot drop a file that it cannot read, so a damaged database is
 * replaced as a whole: the needed entries are copied to {@code log.new}, {@code log} becomes {@code log.old}, and the
 * copy takes its place. A crash before the first rename leaves the original, and a later one leaves a complete copy.
 */
public final class LogDirectory {
    static final String IN_USE = "; is another server running on this directory?";

    private LogDirectory() {}

    /** Receives encoded entries in order. */
    interface Sink {
        void accept(long index, byte[] entry) throws IOException, RocksDBException;
    }

    interface Source {
        void sendTo(Sink sink) throws IOException, RocksDBException;
    }

    /**
     * Call before the log is read. Completes a replacement that a crash interrupted.
     *
     * @throws ConsensusStartException if a server is using the log, whose changing files would seem damaged
     */
    public static void prepare(Path directory) throws IOException {
        if (isLocked(directory)) {
            throw new ConsensusStartException(
                    "cannot open the Raft log in " + directory + ": it is locked" + IN_USE, null);
        }
        if (!current(directory).equals(directory)) {
            DurableFile.rename(copy(directory), directory);
        }
    }

    /** Returns where the log is, which is in the copy if a crash interrupted a replacement. */
    public static Path current(Path directory) {
        return Files.notExists(directory) && Files.exists(original(directory)) && Files.exists(copy(directory))
                ? copy(directory)
                : directory;
    }

    private static boolean isLocked(Path directory) {
        try (FileChannel channel = FileChannel.open(directory.resolve("LOCK"), StandardOpenOption.WRITE);
                FileLock lock = channel.tryLock()) {
            return lock == null;
        } catch (IOException missingOrInaccessible) {
            // RocksDB reports an inaccessible file if the log is opened, and a repair does not need it.
            return false;
        }
    }

    /** Returns RocksDB's numbered files of one kind, oldest first. */
    static List<Path> files(Path directory, String suffix) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(suffix))
                    .sorted(Comparator.comparingInt(
                                    (Path file) -> file.toString().length())
                            .thenComparing(Path::toString))
                    .toList();
        } catch (NoSuchFileException missing) {
            return List.of();
        } catch (UncheckedIOException unreadable) {
            throw unreadable.getCause();
        }
    }

    /** Writes and syncs the copy. If that fails, nothing has changed. */
    static void writeCopy(Path directory, RocksSettings settings, Source entries) throws IOException, RocksDBException {
        FileUtils.deleteDirectory(original(directory).toFile());
        FileUtils.deleteDirectory(copy(directory).toFile());
        PrivateFiles.createDirectory(copy(directory));
        try (RocksDB db = RocksDB.open(settings.options(), copy(directory).toString());
                WriteOptions unlogged = new WriteOptions().setDisableWAL(true);
                FlushOptions flush = new FlushOptions().setWaitForFlush(true)) {
            entries.sendTo((index, entry) -> db.put(unlogged, StoredEntries.key(index), entry));
            db.flush(flush);
        } catch (IOException | RocksDBException failed) {
            deleteLeftovers(directory);
            throw failed;
        }
        DurableFile.syncDirectory(copy(directory));
    }

    /** Replaces the closed database with its copy. */
    static void switchToCopy(Path directory) throws IOException {
        DurableFile.rename(directory, original(directory));
        DurableFile.rename(copy(directory), directory);
    }

    static void deleteLeftovers(Path directory) {
        FileUtils.deleteQuietly(original(directory).toFile());
        FileUtils.deleteQuietly(copy(directory).toFile());
    }

    private static Path copy(Path directory) {
        return directory.resolveSibling(directory.getFileName() + ".new");
    }

    private static Path original(Path directory) {
        return directory.resolveSibling(directory.getFileName() + ".old");
    }
}
