package dev.praetor.server.journal;

import dev.praetor.base.memory.HeapShare;
import dev.praetor.consensus.jraft.storage.PrivateFiles;
import dev.praetor.consensus.jraft.storage.RangeDeletions;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.wire.MsgpackException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.FlushOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.MutableDBOptions;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * Keeps segments in RocksDB. It has no write-ahead log, because Raft replays whatever was not flushed.
 *
 * <p>RocksDB's cost depends mostly on the number of entries, so records are stored in blocks. A segment's newest
 * records form its open block on the heap, until the block is full or the manifest is saved. Opening the store deletes
 * the blocks that are newer than the manifest, because a replay would divide their records differently.
 *
 * <p>The read-write lock only keeps the database open while it is in use.
 */
final class RocksStore implements SegmentStore {

    /** Holds the manifest, then the generation. It is above the keys of all segments. */
    private static final byte[] MANIFEST = {(byte) 0xff};

    /** A block is full at this sum of record sizes. */
    private static final int BLOCK_BYTES = 48 << 10;

    private static final long MEGABYTE = 1 << 20;

    /** How long a write waits while all write buffers are full. */
    private static final int MAX_STALL_MILLIS = 5_000;

    private final Path directory;
    private final ReadWriteLock lock = new ReentrantReadWriteLock();
    private final LRUCache blockCache;
    private final BloomFilter filter;
    private final Options options;
    private final WriteOptions writeOptions;
    private final WriteBatch batch;
    private @Nullable RocksDB database;

    /** Changed only under the journal's lock and its own, so either is enough to read it. */
    private final Map<Integer, OpenBlock> openBlocks = new HashMap<>();

    /**
     * The number of times that the manifest was saved. Each block stores the value at which it was written, so a block
     * whose value is not below the saved one was written after the last save.
     */
    private long generation;

    private static final class OpenBlock {
        final List<HistoryRecord> records = new ArrayList<>();
        long bytes;

        boolean isFull() {
            return bytes >= BLOCK_BYTES || records.size() == BlockIndex.MAX_RECORDS;
        }

        void add(HistoryRecord record) {
            records.add(record);
            bytes += record.size();
        }
    }

    /** Opens or creates the database. */
    RocksStore(Path directory) {
        this.directory = directory;
        RocksDB.loadLibrary();
        blockCache = new LRUCache(HeapShare.JOURNAL_BLOCK_CACHE.bytes());
        filter = new BloomFilter();
        options = new Options()
                .setCreateIfMissing(true)
                .setParanoidChecks(true)
                .setWriteBufferSize(HeapShare.JOURNAL_WRITE_BUFFER.bytes())
                .setMaxWriteBufferNumber(3)
                .setAllowConcurrentMemtableWrite(false)
                // A small first level keeps its compactions from rewriting old segments.
                .setLevelCompactionDynamicLevelBytes(false)
                .setMaxBytesForLevelBase(8 * MEGABYTE)
                .setTargetFileSizeBase(4 * MEGABYTE)
                // Slow compactions may slow down reads, but never the apply thread.
                .setLevel0SlowdownWritesTrigger(Integer.MAX_VALUE)
                .setLevel0StopWritesTrigger(Integer.MAX_VALUE)
                .setMaxOpenFiles(128)
                .setMaxManifestFileSize(4 * MEGABYTE)
                .setAllowFAllocate(false)
                .setCompressionType(CompressionType.LZ4_COMPRESSION)
                .setTableFormatConfig(new BlockBasedTableConfig()
                        .setBlockCache(blockCache)
                        .setBlockSize(16 << 10)
                        .setFilterPolicy(filter))
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                .setKeepLogFileNum(2)
                .setStatsDumpPeriodSec(0)
                .setStatsPersistPeriodSec(0);
        writeOptions = new WriteOptions().setDisableWAL(true).setNoSlowdown(true);
        batch = new WriteBatch();
        try {
            PrivateFiles.createDirectory(directory);
            database = RocksDB.open(options, directory.toString());
            PrivateFiles.restrictTree(directory);
            deleteUnsavedBlocks(database);
        } catch (RocksDBException | IOException | UncheckedIOException cause) {
            close();
            throw new StoreException(String.valueOf(cause.getMessage()), cause);
        }
    }

    private void deleteUnsavedBlocks(RocksDB db) throws RocksDBException {
        byte[] saved = db.get(MANIFEST);
        generation = saved == null ? 0 : ByteBuffer.wrap(saved).getLong(saved.length - Long.BYTES);
        try (Slice upper = new Slice(MANIFEST);
                ReadOptions bounds = new ReadOptions().setIterateUpperBound(upper);
                RocksIterator entries = db.newIterator(bounds)) {
            entries.seekToFirst();
            while (entries.isValid()) {
                byte[] key = entries.key();
                if (BlockKeys.part(key) != BlockKeys.HASHES) {
                    entries.seek(BlockKeys.start(BlockKeys.segment(key) + 1));
                    continue;
                }
                if (BlockIndex.generation(entries.value()) >= generation) {
                    deleteBlock(key);
                }
                entries.next();
            }
            entries.status();
        }
        write(db);
    }

    /** Returns the saved manifest, or null if the store is new. */
    @Nullable
    Manifest manifest() {
        return use(db -> Optional.ofNullable(db.get(MANIFEST))
                        .map(saved -> Manifest.decode(Arrays.copyOf(saved, saved.length - Long.BYTES))))
                .orElse(null);
    }

    /** Returns the segments that have stored blocks. */
    List<Integer> segments() {
        return use(db -> {
            List<Integer> segments = new ArrayList<>();
            try (Slice upper = new Slice(MANIFEST);
                    ReadOptions bounds = new ReadOptions().setIterateUpperBound(upper);
                    RocksIterator entries = db.newIterator(bounds)) {
                entries.seekToFirst();
                while (entries.isValid()) {
                    segments.add(BlockKeys.segment(entries.key()));
                    entries.seek(BlockKeys.start(segments.getLast() + 1));
                }
                entries.status();
            }
            return segments;
        });
    }

    @Override
    public void add(int segment, List<HistoryRecord> records) {
        if (isNewest(segment, records.getFirst())) {
            records.forEach(record -> append(segment, record));
        } else {
            seal(segment);
            store(segment, records);
        }
    }

    /** Bypasses the open block, because a concurrent scan takes that for the end of the segment. */
    private void store(int segment, List<HistoryRecord> records) {
        OpenBlock block = new OpenBlock();
        for (HistoryRecord record : records) {
            if (block.isFull()) {
                store(segment, block);
                block = new OpenBlock();
            }
            block.add(record);
        }
        store(segment, block);
    }

    private void store(int segment, OpenBlock block) {
        run(db -> {
            putBlock(segment, block.records);
            write(db);
        });
    }

    private boolean isNewest(int segment, HistoryRecord record) {
        OpenBlock open = openBlocks.get(segment);
        if (open == null) {
            return use(db -> blockAt(db, segment, Position.of(record)) == null);
        }
        HistoryRecord last = open.records.getLast();
        return last.index() < record.index() || Position.of(record).follows(last);
    }

    /** Returns the key of the first stored block that ends at or after a position, or null. */
    private static byte @Nullable [] blockAt(RocksDB db, int segment, Position position) throws RocksDBException {
        try (Slice upper = new Slice(BlockKeys.end(segment, BlockKeys.HASHES));
                ReadOptions bounds = new ReadOptions().setIterateUpperBound(upper);
                RocksIterator blocks = db.newIterator(bounds)) {
            blocks.seek(BlockKeys.of(segment, BlockKeys.HASHES, position));
            blocks.status();
            return blocks.isValid() ? BlockKeys.sibling(blocks.key(), BlockKeys.RECORDS) : null;
        }
    }

    /** Seals a full block only when another record arrives, so that a busy segment always has an open block. */
    private void append(int segment, HistoryRecord record) {
        OpenBlock open = openBlocks.get(segment);
        if (open != null && open.isFull()) {
            seal(segment);
        }
        synchronized (openBlocks) {
            openBlocks.computeIfAbsent(segment, _ -> new OpenBlock()).add(record);
        }
    }

    /** Moves a segment's open block to the database. */
    private void seal(int segment) {
        OpenBlock open = openBlocks.get(segment);
        if (open != null) {
            store(segment, open);
            forget(segment);
        }
    }

    private void putBlock(int segment, List<HistoryRecord> records) throws RocksDBException {
        byte[] key = BlockKeys.of(segment, BlockKeys.RECORDS, Position.of(records.getLast()));
        BlockIndex index = BlockIndex.of(records, generation);
        batch.put(key, BlockCodec.encode(records));
        batch.put(BlockKeys.sibling(key, BlockKeys.HASHES), index.hashes());
        batch.put(BlockKeys.sibling(key, BlockKeys.NAMES), index.names());
    }

    private void forget(int segment) {
        synchronized (openBlocks) {
            openBlocks.remove(segment);
        }
    }

    @Override
    public void replace(int segment, List<HistoryRecord> records) {
        seal(segment);
        Deque<HistoryRecord> remaining = new ArrayDeque<>(records);
        run(db -> {
            while (!remaining.isEmpty()) {
                byte[] key = blockAt(db, segment, Position.of(remaining.getFirst()));
                byte[] block = key == null ? null : db.get(key);
                List<HistoryRecord> stored = block == null ? List.of() : BlockCodec.decode(block, _ -> true);
                if (stored.stream().noneMatch(old -> isNext(remaining, old))) {
                    throw new StoreException("the record to replace is missing", null);
                }
                stored.replaceAll(old -> isNext(remaining, old) ? remaining.removeFirst() : old);
                batch.put(key, BlockCodec.encode(stored));
                write(db);
            }
        });
    }

    private static boolean isNext(Deque<HistoryRecord> remaining, HistoryRecord old) {
        return !remaining.isEmpty() && Position.of(remaining.getFirst()).equals(Position.of(old));
    }

    @Override
    public void drop(int segment) {
        forget(segment);
        run(db -> {
            try (Slice upper = new Slice(BlockKeys.end(segment, BlockKeys.HASHES));
                    ReadOptions bounds = new ReadOptions().setIterateUpperBound(upper);
                    RocksIterator blocks = db.newIterator(bounds)) {
                for (blocks.seek(BlockKeys.start(segment)); blocks.isValid(); blocks.next()) {
                    deleteBlock(blocks.key());
                }
                blocks.status();
            }
        });
    }

    private void deleteBlock(byte[] hashesKey) throws RocksDBException {
        batch.delete(hashesKey);
        batch.delete(BlockKeys.sibling(hashesKey, BlockKeys.NAMES));
        batch.delete(BlockKeys.sibling(hashesKey, BlockKeys.RECORDS));
    }

    @Override
    public void save(Manifest manifest) {
        byte[] encoded = manifest.encode();
        run(db -> {
            for (Map.Entry<Integer, OpenBlock> open : openBlocks.entrySet()) {
                putBlock(open.getKey(), open.getValue().records);
            }
            batch.put(
                    MANIFEST,
                    ByteBuffer.allocate(Long.BYTES + encoded.length)
                            .put(encoded)
                            .putLong(generation + 1)
                            .array());
            write(db);
        });
        generation++;
        synchronized (openBlocks) {
            openBlocks.clear();
        }
    }

    private void write(RocksDB db) throws RocksDBException {
        for (int waited = 0; ; waited++) {
            try {
                db.write(writeOptions, batch);
                batch.clear();
                return;
            } catch (RocksDBException failure) {
                Status status = failure.getStatus();
                if (status == null || status.getCode() != Status.Code.Incomplete || waited == MAX_STALL_MILLIS) {
                    throw failure;
                }
                LockSupport.parkNanos(1_000_000);
            }
        }
    }

    @Override
    public boolean scan(int segment, List<Term> terms, Range range, Predicate<HistoryRecord> visitor) {
        List<HistoryRecord> open = openRecords(segment);
        return use(db -> new BlockScan(db, segment, terms, range, visitor).run(open));
    }

    private List<HistoryRecord> openRecords(int segment) {
        synchronized (openBlocks) {
            OpenBlock open = openBlocks.get(segment);
            return open == null ? List.of() : List.copyOf(open.records);
        }
    }

    @Override
    public void sync() {
        run(db -> {
            try (FlushOptions flush = new FlushOptions().setWaitForFlush(true)) {
                db.flush(flush);
            }
            PrivateFiles.restrictTree(directory);
        });
    }

    @Override
    public void purge(int first, int last) {
        run(db -> {
            try (CompactRangeOptions compaction = new CompactRangeOptions()
                    .setBottommostLevelCompaction(CompactRangeOptions.BottommostLevelCompaction.kForce)) {
                db.compactRange(
                        db.getDefaultColumnFamily(), BlockKeys.start(first), BlockKeys.start(last + 1), compaction);
            }
            PrivateFiles.restrictTree(directory);
        });
    }

    @Override
    public void verify() {
        run(db -> {
            db.verifyChecksum();
            RangeDeletions.compactAway(db);
            PrivateFiles.restrictTree(directory);
        });
    }

    @Override
    public void close() {
        lock.writeLock().lock();
        try {
            if (database != null) {
                database.close();
                database = null;
            }
            batch.close();
            writeOptions.close();
            options.close();
            filter.close();
            blockCache.close();
        } finally {
            lock.writeLock().unlock();
        }
    }

    @Override
    public void abandon() {
        try {
            run(db -> {
                try {
                    db.setDBOptions(MutableDBOptions.builder()
                            .setAvoidFlushDuringShutdown(true)
                            .build());
                } catch (RocksDBException notSaved) {
                    // The option applies even if the disk has no room for the options file.
                }
                db.cancelAllBackgroundWork(false);
            });
        } catch (StoreException closed) {
            // A closed store writes nothing.
        }
    }

    /** Closes the store as a crash would, losing what was not flushed. For tests. */
    void closeWithoutFlush() {
        run(db -> db.setDBOptions(
                MutableDBOptions.builder().setAvoidFlushDuringShutdown(true).build()));
        close();
    }

    private void run(Action action) {
        boolean _ = use(db -> {
            action.run(db);
            return true;
        });
    }

    private <T> T use(Operation<T> operation) {
        lock.readLock().lock();
        try {
            if (database == null) {
                throw new StoreException("the journal is closed", null);
            }
            return operation.run(database);
        } catch (RocksDBException | MsgpackException | UncheckedIOException cause) {
            throw new StoreException(String.valueOf(cause.getMessage()), cause);
        } finally {
            lock.readLock().unlock();
        }
    }

    private interface Operation<T> {
        T run(RocksDB db) throws RocksDBException;
    }

    private interface Action {
        void run(RocksDB db) throws RocksDBException;
    }
}
