package dev.praetor.consensus.jraft.storage;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import dev.praetor.consensus.ConsensusStartException;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WALRecoveryMode;

/**
 * The result of reading and verifying every entry of a closed {@link RocksLog}. That changes no file, whereas opening
 * RocksDB for writing deletes every file that a damaged manifest no longer lists.
 *
 * @param terms the first index of each term in the log, mapped to that term
 * @param configurations the configuration entries, in order
 * @param tornAppends the write-ahead log that ends in an incomplete append, if any, with the length of its intact part
 */
public record LogContents(
        NavigableMap<Long, Long> terms, Position last, List<LogEntry> configurations, Map<Path, Long> tornAppends) {
    public static final LogContents EMPTY =
            new LogContents(Collections.emptyNavigableMap(), Position.NONE, List.of(), Map.of());

    static final String IN_USE = "; is another server running on this directory?";

    /** Returns the term of an entry, or 0 if the log lacks it. */
    public long term(long index) {
        Map.Entry<Long, Long> term = index > last.index() ? null : terms.floorEntry(index);
        return term == null ? 0 : term.getValue();
    }

    /** Returns the voters of the latest configuration after an index, or an empty list if there is none. */
    public List<String> votersAfter(long index) {
        return configurations.isEmpty() || configurations.getLast().getId().getIndex() <= index
                ? List.of()
                : Mark.votersOf(configurations.getLast());
    }

    /** Returns whether a write-ahead log exists, as it always does once the database has been opened. */
    public static boolean hasWriteAheadLog(Path directory) {
        return files(directory).anyMatch(file -> file.getName().endsWith(".log"));
    }

    private static Stream<File> files(Path directory) {
        return Stream.ofNullable(directory.toFile().listFiles()).flatMap(Arrays::stream);
    }

    /**
     * Reads a log. One that was never created is empty.
     *
     * @throws ConsensusStartException if the log is in use or inaccessible, or an entry is corrupt or missing
     */
    public static LogContents read(Path directory) {
        try (RocksSettings settings = new RocksSettings()) {
            requireUnlocked(directory);
            if (Files.notExists(directory.resolve("CURRENT"))) {
                if (files(directory).anyMatch(file -> file.getName().matches("[0-9]+\\.(log|sst)"))) {
                    throw new IOException("its file CURRENT is missing");
                }
                return EMPTY;
            }
            Map<Path, Long> torn = WriteAheadFile.check(directory);
            // Stop at the torn append. The check above has rejected any other damage.
            settings.options().setCreateIfMissing(false).setWalRecoveryMode(WALRecoveryMode.PointInTimeRecovery);
            try (RocksDB db = RocksDB.openReadOnly(settings.options(), directory.toString());
                    RocksIterator entries = db.newIterator(settings.totalOrderRead())) {
                return scan(entries, torn);
            }
        } catch (RocksDBException | IOException cause) {
            throw Remedies.failure("cannot open the Raft log in " + directory, cause, Remedies.REBUILD);
        }
    }

    /** A running server's files change while they are read, and would seem damaged. */
    private static void requireUnlocked(Path directory) throws IOException {
        Path file = directory.resolve("LOCK");
        if (Files.notExists(file)) {
            return;
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE);
                FileLock lock = channel.tryLock()) {
            if (lock == null) {
                throw new ConsensusStartException(
                        "cannot open the Raft log in " + directory + ": it is locked" + IN_USE, null);
            }
        }
    }

    private static LogContents scan(RocksIterator entries, Map<Path, Long> torn) throws RocksDBException, IOException {
        NavigableMap<Long, Long> terms = new TreeMap<>();
        List<LogEntry> configurations = new ArrayList<>();
        Position last = Position.NONE;
        for (entries.seekToFirst(); entries.isValid(); entries.next()) {
            long index = RocksLog.index(entries.key());
            if (!terms.isEmpty() && index != last.index() + 1) {
                throw new IOException("entries " + (last.index() + 1) + " to " + (index - 1) + " are missing");
            }
            LogEntry entry = decode(entries.value());
            if (entry == null || entry.getId().getIndex() != index || entry.isCorrupted()) {
                throw new IOException("entry " + index + " is damaged");
            }
            if (entry.getType() == EntryType.ENTRY_TYPE_CONFIGURATION) {
                configurations.add(entry);
            }
            if (terms.isEmpty() || entry.getId().getTerm() != last.term()) {
                terms.put(index, entry.getId().getTerm());
            }
            last = Position.of(entry);
        }
        // A corrupt block ends the iteration silently, so check the status.
        entries.status();
        return new LogContents(terms, last, configurations, torn);
    }

    private static @Nullable LogEntry decode(byte[] value) {
        try {
            return LogEntryV2CodecFactory.getInstance().decoder().decode(value);
        } catch (RuntimeException unreadable) {
            return null;
        }
    }
}
