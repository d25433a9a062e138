package dev.praetor.consensus.jraft.storage;

import org.rocksdb.CompactRangeOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Removes range deletions from a database. When RocksDB 9.1 or later compacts one, it can write a manifest that 9.0
 * rejects, which would rule out a downgrade. Praetor therefore deletes single keys, but stored data may still have ranges.
 */
public final class RangeDeletions {
    private RangeDeletions() {}

    /** Rewrites the database if one of its tables has a range deletion. Blocks. */
    public static void compactAway(RocksDB db) throws RocksDBException {
        if (db.getPropertiesOfAllTables().values().stream().anyMatch(table -> table.getNumRangeDeletions() > 0)) {
            try (CompactRangeOptions all = new CompactRangeOptions()
                    .setBottommostLevelCompaction(CompactRangeOptions.BottommostLevelCompaction.kForce)) {
                db.compactRange(db.getDefaultColumnFamily(), null, null, all);
            }
        }
    }
}
