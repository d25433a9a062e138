package dev.praetor.consensus.jraft.storage;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.codec.LogEntryDecoder;
import com.alipay.sofa.jraft.entity.codec.LogEntryEncoder;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import dev.praetor.consensus.ConsensusStartException;
import dev.praetor.consensus.FatalErrorHandler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;

/**
 * Stores the Raft log in RocksDB. The key is the index as eight big-endian bytes, and the value is the entry with its
 * checksum. Every append is synced before it returns.
 *
 * <p>This replaces JRaft's RocksDB storage, which hides the reason it fails to open, accepts a log that is corrupt in
 * the middle (by default RocksDB drops everything after the first bad write-ahead log record), and ignores the block
 * cache size. Opening the log reads every entry once. A final record truncated by a crash was never acknowledged and is
 * dropped by RocksDB; any other corrupt or missing entry prevents startup.
 *
 * <p>Reads run concurrently with appends. The lock only keeps the database open while it is in use.
 */
public final class RocksLog implements LogStorage {

    private static final String IN_USE = "; is another server running on this directory?";

    private static final String REMEDY =
            "; restore the directory from a backup, or remove this server from the cluster and let it rejoin";

    private final Path directory;
    private final FatalErrorHandler fatal;
    private final LogEntryEncoder encoder = LogEntryV2CodecFactory.getInstance().encoder();
    private final LogEntryDecoder decoder = LogEntryV2CodecFactory.getInstance().decoder();
    private final ReadWriteLock lock = new ReentrantReadWriteLock();
    private final RocksSettings settings;
    private final List<LogEntry> configurations = new ArrayList<>();
    private volatile boolean written;
    private volatile Consumer<LogEntry> onSynced = _ -> {};

    /** The last appended entry, or null. JRaft reads it for every append, to find its term. */
    private volatile @Nullable LogEntry newest;

    private @Nullable RocksDB database;

    /**
     * Opens and verifies the log.
     *
     * @throws ConsensusStartException if it cannot be opened or an entry is corrupt or missing
     */
    public RocksLog(Path directory, FatalErrorHandler fatal) {
        this.directory = directory;
        this.fatal = fatal;
        settings = new RocksSettings();
        try {
            PrivateFiles.createDirectory(directory);
            WriteAheadFile.check(directory);
            RocksDB db = RocksDB.open(settings.options(), directory.toString());
            database = db;
            PrivateFiles.restrictTree(directory);
            check(db);
            written = getLastLogIndex() > 0;
        } catch (RocksDBException | IOException cause) {
            release();
            String message = String.valueOf(cause.getMessage());
            // RocksDB has no status code for a held lock. Failing to create the lock file is a different error.
            boolean inUse = message.startsWith("While lock file") || message.startsWith("lock hold by current process");
            throw new ConsensusStartException(
                    "cannot open the Raft log in " + directory + ": " + message
                            + (inUse ? IN_USE : Remedies.of(cause, REMEDY)),
                    cause);
        } catch (ConsensusStartException damaged) {
            release();
            throw damaged;
        }
    }

    private void check(RocksDB db) throws RocksDBException {
        try (RocksIterator entries = db.newIterator(settings.totalOrderRead())) {
            long expected = -1;
            for (entries.seekToFirst(); entries.isValid(); entries.next()) {
                long index = index(entries.key());
                if (expected >= 0 && index != expected) {
                    throw damaged(expected, "it is missing; the next entry is " + index);
                }
                check(index, entries.value());
                expected = index + 1;
            }
            // A corrupt block ends the iteration silently, so check the status.
            entries.status();
        }
    }

    private void check(long index, byte[] value) {
        LogEntry entry = decode(value);
        if (entry == null || entry.getId().getIndex() != index) {
            throw damaged(index, "it cannot be read");
        }
        if (entry.isCorrupted()) {
            throw damaged(index, "its checksum does not match");
        }
        if (entry.getType() == EntryType.ENTRY_TYPE_CONFIGURATION) {
            configurations.add(entry);
        }
    }

    private @Nullable LogEntry decode(byte[] value) {
        try {
            return decoder.decode(value);
        } catch (RuntimeException unreadable) {
            return null;
        }
    }

    private ConsensusStartException damaged(long index, String reason) {
        return new ConsensusStartException(
                "the Raft log in " + directory + " is damaged at entry " + index + ": " + reason + REMEDY, null);
    }

    /** Sets the listener that receives the last entry of each append, on the appending thread. */
    public void onSynced(Consumer<LogEntry> listener) {
        onSynced = listener;
    }

    /** Returns whether anything was ever written to this log. Does no I/O. */
    public boolean hasEntries() {
        return written;
    }

    @Override
    public boolean init(LogStorageOptions options) {
        ConfigurationManager manager = options.getConfigurationManager();
        for (LogEntry entry : configurations) {
            ConfigurationEntry configuration = new ConfigurationEntry();
            configuration.setId(entry.getId().copy());
            configuration.setConf(new Configuration(entry.getPeers(), entry.getLearners()));
            if (entry.getOldPeers() != null) {
                configuration.setOldConf(new Configuration(entry.getOldPeers(), entry.getOldLearners()));
            }
            manager.add(configuration);
        }
        configurations.clear();
        return true;
    }

    @Override
    public void shutdown() {
        release();
    }

    private void release() {
        lock.writeLock().lock();
        try {
            RocksDB db = database;
            if (db != null) {
                database = null;
                newest = null;
                db.close();
                settings.close();
            }
        } finally {
            lock.writeLock().unlock();
        }
    }

    /** An operation on the open database. */
    private interface Operation<T> {
        T run(RocksDB db) throws RocksDBException;
    }

    private <T> T withDatabase(String action, T fallback, Operation<T> work) {
        lock.readLock().lock();
        try {
            RocksDB db = database;
            return db == null ? fallback : work.run(db);
        } catch (RocksDBException cause) {
            fatal.fatal("cannot " + action + " the Raft log in " + directory + ": " + cause.getMessage(), cause);
            return fallback;
        } finally {
            lock.readLock().unlock();
        }
    }

    @Override
    public long getFirstLogIndex() {
        return withDatabase("read", 1L, db -> {
            try (RocksIterator entries = db.newIterator(settings.totalOrderRead())) {
                entries.seekToFirst();
                return entries.isValid() ? index(entries.key()) : 1L;
            }
        });
    }

    @Override
    public long getLastLogIndex() {
        return withDatabase("read", 0L, db -> {
            try (RocksIterator entries = db.newIterator(settings.totalOrderRead())) {
                entries.seekToLast();
                return entries.isValid() ? index(entries.key()) : 0L;
            }
        });
    }

    @Override
    @SuppressWarnings("NullAway") // JRaft expects null for a missing entry
    public LogEntry getEntry(long index) {
        LogEntry cached = newest;
        if (cached != null && cached.getId().getIndex() == index) {
            return cached;
        }
        byte[] value = withDatabase("read", null, db -> db.get(key(index)));
        return value == null ? null : decoder.decode(value);
    }

    @Override
    @Deprecated
    public long getTerm(long index) {
        LogEntry entry = getEntry(index);
        return entry == null ? 0 : entry.getId().getTerm();
    }

    @Override
    public boolean appendEntry(LogEntry entry) {
        return appendEntries(List.of(entry)) == 1;
    }

    @Override
    public int appendEntries(List<LogEntry> added) {
        written = true;
        int count = withDatabase("append to", 0, db -> {
            try (WriteBatch batch = new WriteBatch()) {
                for (LogEntry entry : added) {
                    batch.put(key(entry.getId().getIndex()), encoder.encode(entry));
                }
                db.write(settings.syncWrite(), batch);
            }
            newest = added.isEmpty() ? null : added.getLast();
            return added.size();
        });
        if (count > 0) {
            onSynced.accept(added.getLast());
        }
        return count;
    }

    @Override
    public boolean truncatePrefix(long firstIndexKept) {
        newest = null;
        byte[] from = key(0);
        byte[] to = key(firstIndexKept);
        return withDatabase("truncate", false, db -> {
            db.deleteRange(from, to);
            db.deleteFilesInRanges(db.getDefaultColumnFamily(), List.of(from, to), false);
            PrivateFiles.restrictTree(directory);
            return true;
        });
    }

    @Override
    public boolean truncateSuffix(long lastIndexKept) {
        newest = null;
        return withDatabase("truncate", false, db -> {
            db.deleteRange(
                    db.getDefaultColumnFamily(), settings.syncWrite(), key(lastIndexKept + 1), key(Long.MAX_VALUE));
            return true;
        });
    }

    /** Restarts the log after an installed snapshot. JRaft needs an entry at the next index to find its position. */
    @Override
    public boolean reset(long nextIndex) {
        LogEntry existing = getEntry(nextIndex);
        LogEntry first = existing == null ? placeholder(nextIndex) : existing;
        newest = null;
        written = true;
        return withDatabase("reset", false, db -> {
            try (WriteBatch batch = new WriteBatch()) {
                batch.deleteRange(key(0), key(Long.MAX_VALUE));
                batch.put(key(nextIndex), encoder.encode(first));
                db.write(settings.syncWrite(), batch);
            }
            return true;
        });
    }

    /** Deletes all entries, once a snapshot covers them. */
    public void clear() {
        newest = null;
        withDatabase("reset", false, db -> {
            db.deleteRange(db.getDefaultColumnFamily(), settings.syncWrite(), key(0), key(Long.MAX_VALUE));
            return true;
        });
        configurations.clear();
    }

    private static LogEntry placeholder(long index) {
        LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_NO_OP);
        entry.setId(new LogId(index, 0));
        return entry;
    }

    private static byte[] key(long index) {
        return ByteBuffer.allocate(Long.BYTES).putLong(index).array();
    }

    private static long index(byte[] key) {
        return ByteBuffer.wrap(key).getLong();
    }
}
