package dev.praetor.consensus.jraft.storage;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.entity.LogEntry;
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
import java.util.Map;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the Raft log in RocksDB. The key is the index as eight big-endian bytes, and the value is the entry with its
 * checksum. Every append is synced before it returns.
 *
 * <p>This replaces JRaft's RocksDB storage, which hides the reason it fails to open, accepts a log that is corrupt in
 * the middle (by default RocksDB drops everything after the first bad write-ahead log record), and ignores the block
 * cache size. {@link LogContents} verifies the log before it is opened, and until then it reads as empty.
 *
 * <p>Reads run concurrently with appends. The lock only keeps the database open while it is in use.
 */
public final class RocksLog implements LogStorage {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.raft");

    private final Path directory;
    private final MarkFile mark;
    private final FatalErrorHandler fatal;
    private final LogEntryEncoder encoder = LogEntryV2CodecFactory.getInstance().encoder();
    private final LogEntryDecoder decoder = LogEntryV2CodecFactory.getInstance().decoder();
    private final ReadWriteLock lock = new ReentrantReadWriteLock();
    private final RocksSettings settings;
    private final List<LogEntry> configurations = new ArrayList<>();
    private volatile boolean written;
    private volatile Consumer<LogEntry> onSynced = _ -> {};
    private volatile Consumer<String> onDamage;

    /** The last appended entry, or null. JRaft reads it for every append, to find its term. */
    private volatile @Nullable LogEntry newest;

    private @Nullable RocksDB database;

    public RocksLog(Path directory, MarkFile mark, FatalErrorHandler fatal) {
        this.directory = directory;
        this.mark = mark;
        this.fatal = fatal;
        onDamage = fatal::restart;
        settings = new RocksSettings();
    }

    /**
     * Opens a verified log for writing, or creates an empty one.
     *
     * @throws ConsensusStartException if that fails
     */
    public void open(LogContents contents) {
        lock.writeLock().lock();
        try {
            PrivateFiles.createDirectory(directory);
            for (Map.Entry<Path, Long> torn : contents.tornAppends().entrySet()) {
                LOG.atWarn()
                        .addKeyValue("file", torn.getKey())
                        .addKeyValue("last_index", contents.last().index())
                        .log("dropping the last append to the Raft log, which a crash left incomplete");
                WriteAheadFile.truncate(torn.getKey(), torn.getValue());
            }
            database = RocksDB.open(settings.options(), directory.toString());
            PrivateFiles.restrictTree(directory);
            configurations.addAll(contents.configurations());
            written = contents.last().index() > 0;
        } catch (RocksDBException | IOException cause) {
            String step = "cannot open the Raft log in " + directory;
            String message = String.valueOf(cause.getMessage());
            // RocksDB has no status code for a held lock. Failing to create the lock file is a different error.
            throw message.startsWith("While lock file") || message.startsWith("lock hold by current process")
                    ? new ConsensusStartException(step + ": " + message + LogContents.IN_USE, cause)
                    : Remedies.failure(step, cause, Remedies.REBUILD);
        } finally {
            lock.writeLock().unlock();
        }
    }

    /** Sets the listener that receives the last entry of each append, on the appending thread. */
    public void onSynced(Consumer<LogEntry> listener) {
        onSynced = listener;
    }

    /** Sets the listener for a corrupt or missing file. It gets the error message, and must restart the server. */
    public void onDamage(Consumer<String> listener) {
        onDamage = listener;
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
        lock.writeLock().lock();
        try {
            RocksDB db = database;
            if (db != null) {
                database = null;
                newest = null;
                db.close();
                mark.close();
            }
            settings.close();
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
            String message = "cannot " + action + " the Raft log in " + directory + ": " + cause.getMessage();
            if (Remedies.isDamage(cause)) {
                onDamage.accept(message);
            } else {
                fatal.fatal(message, cause);
            }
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
            mark.appended(added);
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
            // If a crash undid this but not the next step, the log would have a gap.
            db.deleteRange(db.getDefaultColumnFamily(), settings.syncWrite(), from, to);
            db.deleteFilesInRanges(db.getDefaultColumnFamily(), List.of(from, to), false);
            PrivateFiles.restrictTree(directory);
            return true;
        });
    }

    @Override
    public boolean truncateSuffix(long lastIndexKept) {
        mark.lower(lastIndexKept);
        newest = null;
        return withDatabase("truncate", false, db -> {
            db.deleteRange(
                    db.getDefaultColumnFamily(), settings.syncWrite(), key(lastIndexKept + 1), key(Long.MAX_VALUE));
            return true;
        });
    }

    /** Deletes all entries, because they conflict with an installed snapshot that ends before {@code nextIndex}. */
    @Override
    public boolean reset(long nextIndex) {
        mark.lower(nextIndex - 1);
        return clear();
    }

    /** Deletes all entries, once a snapshot covers them. */
    public boolean clear() {
        newest = null;
        configurations.clear();
        return withDatabase("reset", false, db -> {
            db.deleteRange(db.getDefaultColumnFamily(), settings.syncWrite(), key(0), key(Long.MAX_VALUE));
            return true;
        });
    }

    private static byte[] key(long index) {
        return ByteBuffer.allocate(Long.BYTES).putLong(index).array();
    }

    static long index(byte[] key) {
        return ByteBuffer.wrap(key).getLong();
    }
}
