package dev.praetor.server.journal;

import dev.praetor.model.history.HistoryRecord;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;

/** One {@link SegmentStore#scan} of a {@link RocksStore}. */
final class BlockScan {

    private final RocksDB db;
    private final int segment;
    private final BlockIndex.@Nullable Lookup lookup;
    private final Range range;
    private final Predicate<HistoryRecord> visitor;

    BlockScan(RocksDB db, int segment, List<Term> terms, Range range, Predicate<HistoryRecord> visitor) {
        this.db = db;
        this.segment = segment;
        this.lookup = terms.isEmpty() ? null : new BlockIndex.Lookup(terms);
        this.range = range;
        this.visitor = visitor;
    }

    /**
     * Visits the stored blocks and the open one, which may be stored at any time during the scan.
     *
     * @return false if the visitor did
     */
    boolean run(List<HistoryRecord> open) throws RocksDBException {
        Position openStart = open.isEmpty() ? null : Position.of(open.getFirst());
        if (openStart != null && openStart.compareTo(range.from()) <= 0) {
            return visit(open);
        }
        return range.newestFirst() ? visit(open) && visitStored(openStart) : visitStored(openStart) && visit(open);
    }

    private boolean visitStored(@Nullable Position limit) throws RocksDBException {
        byte part = lookup == null ? BlockKeys.RECORDS : lookup.usesHashes() ? BlockKeys.HASHES : BlockKeys.NAMES;
        // The first block at or above this key holds the end of the range.
        byte[] rangeEnd = BlockKeys.of(segment, part, range.to());
        try (Slice lower = new Slice(BlockKeys.of(segment, part, range.from()));
                Slice upper =
                        new Slice(limit == null ? BlockKeys.end(segment, part) : BlockKeys.of(segment, part, limit));
                ReadOptions bounds =
                        new ReadOptions().setIterateLowerBound(lower).setIterateUpperBound(upper);
                RocksIterator blocks = db.newIterator(bounds)) {
            boolean finished = range.newestFirst() ? visitBackward(blocks, rangeEnd) : visitForward(blocks, rangeEnd);
            // A corrupt block ends the iteration silently.
            blocks.status();
            return finished;
        }
    }

    private boolean visitForward(RocksIterator blocks, byte[] rangeEnd) throws RocksDBException {
        for (blocks.seekToFirst(); blocks.isValid(); blocks.next()) {
            if (!visit(read(blocks))) {
                return false;
            }
            if (Arrays.compareUnsigned(blocks.key(), rangeEnd) >= 0) {
                break;
            }
        }
        return true;
    }

    private boolean visitBackward(RocksIterator blocks, byte[] rangeEnd) throws RocksDBException {
        blocks.seek(rangeEnd);
        if (!blocks.isValid()) {
            blocks.status();
            blocks.seekToLast();
        }
        for (; blocks.isValid(); blocks.prev()) {
            if (!visit(read(blocks))) {
                return false;
            }
        }
        return true;
    }

    /** Returns the current block's records that may have one of the terms. */
    private List<HistoryRecord> read(RocksIterator blocks) throws RocksDBException {
        if (lookup == null) {
            return BlockCodec.decode(blocks.value(), _ -> true);
        }
        BitSet numbers = lookup.find(blocks.value());
        byte[] block = numbers.isEmpty() ? null : db.get(BlockKeys.sibling(blocks.key(), BlockKeys.RECORDS));
        return block == null ? List.of() : BlockCodec.decode(block, numbers::get);
    }

    private boolean visit(List<HistoryRecord> records) {
        for (HistoryRecord record : range.newestFirst() ? records.reversed() : records) {
            if (range.contains(record) && !visitor.test(record)) {
                return false;
            }
        }
        return true;
    }
}
