package dev.praetor.consensus.jraft.storage;

import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import dev.praetor.consensus.jraft.storage.LogDirectory.Sink;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WALRecoveryMode;

/**
 * Reads the entries of a closed {@link RocksLog}. That changes no file, whereas opening RocksDB for writing deletes
 * every file that a damaged manifest no longer lists.
 */
final class StoredEntries {
    private StoredEntries() {}

    static byte[] key(long index) {
        return ByteBuffer.allocate(Long.BYTES).putLong(index).array();
    }

    private static long index(byte[] key) {
        return ByteBuffer.wrap(key).getLong();
    }

    /** Decodes and verifies the value that is stored for an index. */
    static LogEntry decode(long index, byte @Nullable [] value) throws IOException {
        if (value == null) {
            throw new IOException("entry " + index + " is missing");
        }
        try {
            LogEntry entry = LogEntryV2CodecFactory.getInstance().decoder().decode(value);
            if (entry == null || entry.getId().getIndex() != index || entry.isCorrupted()) {
                throw new IOException("entry " + index + " is damaged");
            }
            return entry;
        } catch (RuntimeException malformed) {
            throw new IOException("entry " + index + " is damaged", malformed);
        }
    }

    /** Reads every entry, and returns {@link WriteAheadLog#tornAppends}. */
    static Map<Path, Long> readAll(Path directory, Sink sink) throws IOException, RocksDBException {
        Map<Path, Long> torn = WriteAheadLog.read(directory, Long.MAX_VALUE).tornAppends();
        try (RocksSettings settings = new RocksSettings();
                RocksDB db = open(directory, settings, true);
                RocksIterator entries = db.newIterator(settings.totalOrderRead())) {
            for (entries.seekToFirst(); entries.isValid(); entries.next()) {
                sink.accept(index(entries.key()), entries.value());
            }
            // A corrupt block ends the iteration silently, so check the status.
            entries.status();
        }
        return torn;
    }

    /** Reads the entries after an index, even if earlier ones are unreadable. */
    static void readAfter(Path directory, long covered, Sink sink) throws IOException, RocksDBException {
        WriteAheadLog writeAhead = WriteAheadLog.read(directory, covered);
        NavigableMap<Long, ByteBuffer> newest = writeAhead.entries();
        if (writeAhead.hasHole()) {
            for (Map.Entry<Long, ByteBuffer> entry : newest.entrySet()) {
                byte[] value = new byte[entry.getValue().remaining()];
                entry.getValue().get(value);
                sink.accept(entry.getKey(), value);
            }
            return;
        }
        long logged = newest.isEmpty() ? 0 : newest.lastKey();
        try (RocksSettings settings = new RocksSettings();
                RocksDB db = open(directory, settings, false)) {
            long bound = Math.max(logged, highestKeyInTables(directory, db));
            // An iterator would open every table, whereas a lookup stops at the newest table that has the key.
            for (long index = covered + 1; index <= bound; index++) {
                byte[] value = db.get(key(index));
                if (value == null && index <= logged) {
                    throw new IOException("entry " + index + " is missing");
                }
                if (value == null) {
                    return;
                }
                sink.accept(index, value);
            }
        }
    }

    /** Reads the entries after an index until one is missing. Unlike {@link #readAfter}, it accepts a log that ends early. */
    static void readUntilGap(Path directory, long covered, Sink sink) throws IOException, RocksDBException {
        try (RocksSettings settings = new RocksSettings();
                RocksDB db = open(directory, settings, false)) {
            long index = covered + 1;
            for (byte[] value = db.get(key(index)); value != null; value = db.get(key(++index))) {
                sink.accept(index, value);
            }
        }
    }

    /** Includes deleted keys. Fails if the manifest is out of date, because it would then hide the newest entries. */
    private static long highestKeyInTables(Path directory, RocksDB db) throws IOException {
        List<LiveFileMetaData> tables = db.getLiveFilesMetaData();
        for (Path file : LogDirectory.files(directory, ".sst")) {
            if (tables.stream().noneMatch(table -> table.fileName().endsWith("/" + file.getFileName()))) {
                throw new IOException("its manifest does not list " + file.getFileName());
            }
        }
        return tables.stream()
                .mapToLong(table -> index(table.largestKey()))
                .max()
                .orElse(0);
    }

    /** RocksDB stops at the first broken append, so it misses the entries after a hole in the write-ahead log. */
    private static RocksDB open(Path directory, RocksSettings settings, boolean needsAllTables)
            throws RocksDBException {
        settings.options()
                .setCreateIfMissing(false)
                .setParanoidChecks(needsAllTables)
                .setWalRecoveryMode(WALRecoveryMode.PointInTimeRecovery);
        return RocksDB.openReadOnly(settings.options(), directory.toString());
    }
}
