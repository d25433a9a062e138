package dev.praetor.consensus.jraft.storage;

import static dev.praetor.consensus.jraft.storage.StoredEntries.key;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.codec.LogEntryEncoder;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import dev.praetor.consensus.ConsensusStartException;
import dev.praetor.consensus.FatalErrorHandler;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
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
 * <p>An unreadable entry is no loss once it has been applied. The log then asks its {@link Healer} for a snapshot, and
 * moves to new files when the entry has been truncated. See {@link dev.praetor.consensus.jraft.repair}.
 *
 * <p>One thread writes at a time, and reads run concurrently. The lock only keeps the database open while it is in use.
 */
public final class RocksLog implements LogStorage {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.raft");

    private final Path directory;
    private final MarkFile mark;
    private final FatalErrorHandler fatal;
    private final LogEntryEncoder encoder = LogEntryV2CodecFactory.getInstance().encoder();
    private final LogTerms terms = new LogTerms();
    private final ReadWriteLock lock = new ReentrantReadWriteLock();
    private final RocksSettings settings;
    private final List<LogEntry> configurations = new ArrayList<>();
    private volatile boolean written;
    private volatile Consumer<LogEntry> onSynced = _ -> {};
    private volatile Consumer<String> onDamage;
    private volatile @Nullable Healer healer;

    /** The highest index that is known to be unreadable, or 0. */
    private final AtomicLong unreadable = new AtomicLong();

    /** The last appended entry, or null. JRaft reads it for every append, to find its term. */
    private volatile @Nullable LogEntry newest;

    private @Nullable RocksDB database;

    /** Replaces unreadable entries with a snapshot of the state in memory. No method may block. */
    public interface Healer {
        /** Returns the last entry that the state machine will never read again. */
        long appliedIndex();

        /** Returns an applied entry that a durable snapshot covers, or 0. */
        long snapshotIndex();

        /** Starts to take a snapshot and to truncate the log beyond {@link RocksLog#unreadableIndex}. */
        void hurry();
    }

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
            LogContents.Obsolete obsolete = contents.obsolete();
            if (obsolete != null) {
                LOG.atWarn()
                        .addKeyValue("path", directory)
                        .addKeyValue("error", obsolete.error())
                        .log("dropping unreadable Raft log entries that the snapshot covers; check this server's disk");
                LogDirectory.writeCopy(
                        directory,
                        settings,
                        copy -> StoredEntries.readAfter(directory, obsolete.snapshotIndex(), copy));
                LogDirectory.switchToCopy(directory);
            }
            openDatabase();
            terms.load(contents);
            configurations.addAll(contents.configurations());
            written = contents.last().index() > 0;
        } catch (RocksDBException | IOException cause) {
            String step = "cannot open the Raft log in " + directory;
            String message = String.valueOf(cause.getMessage());
            // RocksDB has no status code for a held lock. Failing to create the lock file is a different error.
            throw message.startsWith("While lock file") || message.startsWith("lock hold by current process")
                    ? new ConsensusStartException(step + ": " + message + LogDirectory.IN_USE, cause)
                    : Remedies.failure(step, cause, Remedies.REBUILD);
        } finally {
            lock.writeLock().unlock();
        }
    }

    private void openDatabase() throws RocksDBException {
        database = RocksDB.open(settings.options(), directory.toString());
        try {
            RangeDeletions.compactAway(database);
        } catch (RocksDBException cause) {
            // The entries were verified, and the next write replaces a damaged table that held only deleted ones.
            LOG.warn("{}", failure("compact", cause));
        }
        PrivateFiles.restrictTree(directory);
        LogDirectory.deleteLeftovers(directory);
    }

    /** Sets the listener that receives the last entry of each append, on the appending thread. */
    public void onSynced(Consumer<LogEntry> listener) {
        onSynced = listener;
    }

    /** Sets the listener for the loss of an unapplied entry. It gets the error, and must restart the server. */
    public void onDamage(Consumer<String> listener) {
        onDamage = listener;
    }

    public void healWith(Healer snapshots) {
        healer = snapshots;
    }

    /** Returns the highest index that is known to be unreadable, or 0 if there is none. Does no I/O. */
    public long unreadableIndex() {
        return unreadable.get();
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
    private interface Operation {
        void run(RocksDB db) throws RocksDBException, IOException;
    }

    /** Returns false if the database is closed. */
    private boolean withDatabase(Operation work) throws RocksDBException, IOException {
        lock.readLock().lock();
        try {
            RocksDB db = database;
            if (db != null) {
                work.run(db);
            }
            return db != null;
        } finally {
            lock.readLock().unlock();
        }
    }

    /** Once a compaction has met a damaged table, RocksDB rejects all writes. They then continue in new files. */
    private boolean write(String action, Operation change) {
        try {
            try {
                return withDatabase(change);
            } catch (RocksDBException cause) {
                if (!hasDamagedTable()) {
                    throw cause;
                }
                return moveToNewFiles(cause) && withDatabase(change);
            }
        } catch (RocksDBException | IOException cause) {
            fatal.fatal(failure(action, cause), cause);
            return false;
        }
    }

    private String failure(String action, Exception cause) {
        return "cannot " + action + " the Raft log in " + directory + ": " + Remedies.describe(cause);
    }

    private boolean hasDamagedTable() {
        try {
            withDatabase(RocksDB::verifyChecksum);
            return false;
        } catch (RocksDBException | IOException cause) {
            return isDamage(cause);
        }
    }

    private boolean isDamage(Exception failedRead) {
        return Remedies.isDamage(Remedies.explain(failedRead, directory));
    }

    /** Leaves out the entries that the snapshot covers, because writes wait for the copy. */
    private boolean moveToNewFiles(RocksDBException cause) throws RocksDBException, IOException {
        Healer current = healer;
        long covered = current == null ? 0 : current.snapshotIndex();
        markUnreadable(covered, cause);
        return copyFrom(Math.max(terms.first(), covered + 1)) && switchToCopy();
    }

    private boolean copyFrom(long first) throws RocksDBException, IOException {
        return withDatabase(db -> LogDirectory.writeCopy(directory, settings, copy -> {
            for (long index = first; index <= terms.last(); index++) {
                copy.accept(index, valueToCopy(db, index));
            }
        }));
    }

    /** A damaged entry becomes an empty value, so that a start before the next snapshot still finds the damage. */
    private byte[] valueToCopy(RocksDB db, long index) throws RocksDBException, IOException {
        try {
            byte[] value = db.get(key(index));
            StoredEntries.decode(index, value);
            return value;
        } catch (RocksDBException | IOException cause) {
            if (!isDamage(cause)) {
                throw cause;
            }
            markUnreadable(index, cause);
            return new byte[0];
        }
    }

    private boolean switchToCopy() {
        lock.writeLock().lock();
        try {
            RocksDB damaged = database;
            if (damaged == null) {
                return false;
            }
            database = null;
            damaged.close();
            LogDirectory.switchToCopy(directory);
            openDatabase();
            LOG.atWarn().addKeyValue("path", directory).log("replaced the damaged files of the Raft log");
            return true;
        } catch (RocksDBException | IOException cause) {
            fatal.fatal(failure("replace", cause), cause);
            return false;
        } finally {
            lock.writeLock().unlock();
        }
    }

    private void markUnreadable(long index, Exception cause) {
        long before = unreadable.getAndAccumulate(index, Math::max);
        Healer current = healer;
        if (index <= before || current == null) {
            return;
        }
        if (before == 0) {
            LOG.atError()
                    .addKeyValue("error", failure("read", cause))
                    .log("part of the Raft log is unreadable and will be replaced by a snapshot from memory; check this"
                            + " server's disk");
        }
        current.hurry();
    }

    /** Call after the entries before an index were deleted. Returns false after a fatal error. */
    private boolean dropDamageBefore(long index) {
        long damaged = unreadable.getAndUpdate(highest -> highest < index ? 0 : highest);
        try {
            return damaged == 0 || damaged >= index || (copyFrom(terms.first()) && switchToCopy());
        } catch (RocksDBException | IOException cause) {
            // The old files still work, and the next compaction or start that meets the damage tries again.
            LOG.warn("{}", failure("replace the damaged files of", cause));
            return true;
        }
    }

    private boolean isApplied(long index) {
        Healer current = healer;
        return current != null && index <= current.appliedIndex();
    }

    @Override
    public long getFirstLogIndex() {
        return terms.first();
    }

    @Override
    public long getLastLogIndex() {
        return terms.last();
    }

    @Override
    @SuppressWarnings("NullAway") // JRaft expects null for a missing entry
    public LogEntry getEntry(long index) {
        LogEntry cached = newest;
        if (cached != null && cached.getId().getIndex() == index) {
            return cached;
        }
        // Each attempt to read a bad sector can take seconds.
        if (!terms.contains(index) || (index <= unreadable.get() && isApplied(index))) {
            return null;
        }
        try {
            return read(index);
        } catch (RocksDBException | IOException cause) {
            if (isApplied(index)) {
                markUnreadable(index, cause);
            } else if (isDamage(cause)) {
                onDamage.accept(failure("read", cause));
            } else {
                fatal.fatal(failure("read", cause), cause);
            }
            return null;
        }
    }

    /** Returns null if the database is closed, or the entry has just been truncated. */
    private @Nullable LogEntry read(long index) throws RocksDBException, IOException {
        lock.readLock().lock();
        try {
            byte[] value = database == null ? null : database.get(key(index));
            return value == null ? null : StoredEntries.decode(index, value);
        } finally {
            lock.readLock().unlock();
        }
    }

    /**
     * Like {@link #getEntry}, but returns a <em>stub</em> for an applied entry that is unreadable, because JRaft stops
     * for good if an entry is missing. A stub has only an index and a term, and the transport does not send it.
     */
    LogEntry getEntryOrStub(long index) {
        LogEntry entry = getEntry(index);
        if (entry != null || !isApplied(index)) {
            return entry;
        }
        LogEntry stub = new LogEntry(EntryType.ENTRY_TYPE_UNKNOWN);
        stub.setId(new LogId(index, terms.term(index)));
        return stub;
    }

    @Override
    @Deprecated
    public long getTerm(long index) {
        return terms.term(index);
    }

    @Override
    public boolean appendEntry(LogEntry entry) {
        return appendEntries(List.of(entry)) == 1;
    }

    @Override
    public int appendEntries(List<LogEntry> added) {
        written = true;
        boolean synced = !added.isEmpty()
                && write("append to", db -> {
                    try (WriteBatch batch = new WriteBatch()) {
                        for (LogEntry entry : added) {
                            batch.put(key(entry.getId().getIndex()), encoder.encode(entry));
                        }
                        db.write(settings.syncWrite(), batch);
                    }
                    newest = added.getLast();
                });
        if (!synced) {
            return 0;
        }
        added.forEach(entry -> terms.add(Position.of(entry)));
        mark.appended(added);
        onSynced.accept(added.getLast());
        return added.size();
    }

    @Override
    public boolean truncatePrefix(long firstIndexKept) {
        long first = terms.first();
        long end = Math.min(firstIndexKept, terms.last() + 1);
        newest = null;
        terms.removeBefore(firstIndexKept);
        boolean deleted = first >= end
                || write("truncate", db -> {
                    // If a crash undid this but not the next step, the log would have a gap.
                    delete(db, first, end);
                    // A table outside this range may hold the only deletion of an older entry, which would then come
                    // back.
                    db.deleteFilesInRanges(db.getDefaultColumnFamily(), List.of(key(first), key(end)), false);
                    PrivateFiles.restrictTree(directory);
                });
        return deleted && dropDamageBefore(firstIndexKept);
    }

    @Override
    public boolean truncateSuffix(long lastIndexKept) {
        mark.lower(lastIndexKept);
        unreadable.accumulateAndGet(lastIndexKept, Math::min);
        return deleteAfter("truncate", lastIndexKept);
    }

    private boolean deleteAfter(String action, long lastIndexKept) {
        long first = Math.max(terms.first(), lastIndexKept + 1);
        long end = terms.last() + 1;
        newest = null;
        terms.removeAfter(lastIndexKept);
        return first >= end || write(action, db -> delete(db, first, end));
    }

    /** Deletes the entries from {@code first} to before {@code end} atomically, without {@link RangeDeletions}. */
    private void delete(RocksDB db, long first, long end) throws RocksDBException {
        try (WriteBatch batch = new WriteBatch()) {
            for (long index = first; index < end; index++) {
                batch.delete(key(index));
            }
            db.write(settings.syncWrite(), batch);
        }
    }

    /** Deletes all entries, because they conflict with an installed snapshot that ends before {@code nextIndex}. */
    @Override
    public boolean reset(long nextIndex) {
        mark.lower(nextIndex - 1);
        return clear();
    }

    /** Deletes all entries, once a snapshot covers them. */
    public boolean clear() {
        configurations.clear();
        return deleteAfter("reset", 0) && dropDamageBefore(Long.MAX_VALUE);
    }
}
