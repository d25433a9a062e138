package dev.praetor.consensus.jraft.storage;

import dev.praetor.base.memory.HeapShare;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.CompressionType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.WALRecoveryMode;
import org.rocksdb.WriteOptions;

/**
 * The RocksDB options for the log. They use half the memory of JRaft's defaults, because entries are read from disk
 * only at startup and for lagging members. Close them after the database.
 */
final class RocksSettings implements AutoCloseable {

    private static final long MEGABYTE = 1 << 20;

    private final LRUCache blockCache;
    private final Options options;
    private final ReadOptions totalOrderRead;
    private final WriteOptions syncWrite;

    RocksSettings() {
        RocksDB.loadLibrary();
        blockCache = new LRUCache(HeapShare.RAFT_BLOCK_CACHE.bytes());
        options = new Options()
                .setCreateIfMissing(true)
                // A truncated final record was never acknowledged. Any other corruption prevents startup.
                .setWalRecoveryMode(WALRecoveryMode.TolerateCorruptedTailRecords)
                .setParanoidChecks(true)
                .setWriteBufferSize(HeapShare.RAFT_WRITE_BUFFER.bytes())
                .setMaxWriteBufferNumber(3)
                .setMaxTotalWalSize(64 * MEGABYTE)
                .setMaxOpenFiles(64)
                .setCompressionType(CompressionType.LZ4_COMPRESSION)
                .setTableFormatConfig(new BlockBasedTableConfig().setBlockCache(blockCache))
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                .setKeepLogFileNum(2)
                .setStatsDumpPeriodSec(0)
                .setStatsPersistPeriodSec(0);
        totalOrderRead = new ReadOptions().setTotalOrderSeek(true);
        syncWrite = new WriteOptions().setSync(true);
    }

    Options options() {
        return options;
    }

    ReadOptions totalOrderRead() {
        return totalOrderRead;
    }

    WriteOptions syncWrite() {
        return syncWrite;
    }

    @Override
    public void close() {
        syncWrite.close();
        totalOrderRead.close();
        options.close();
        blockCache.close();
    }
}
