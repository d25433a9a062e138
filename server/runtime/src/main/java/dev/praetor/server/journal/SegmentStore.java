package dev.praetor.server.journal;

import dev.praetor.model.history.HistoryRecord;
import java.util.List;
import java.util.function.Predicate;

/**
 * Stores the records of a journal's segments, and its {@link Manifest}. The methods up to {@link #save} need the
 * journal's lock; the others are thread-safe. After a crash, a store holds a saved manifest and its records. Every method may
 * throw {@link StoreException}.
 */
interface SegmentStore extends AutoCloseable {

    /** Adds records that are in order, and either all before or all after the segment's other records. */
    void add(int segment, List<HistoryRecord> records);

    /** Replaces the records at the same positions. The records are in order, and their terms do not change. */
    void replace(int segment, List<HistoryRecord> records);

    /** Deletes a segment. The caller must save the manifest next. */
    void drop(int segment);

    /** Saves the manifest and the records added so far. It does not wait for the disk. */
    void save(Manifest manifest);

    /**
     * Visits records in order until the visitor returns false. A dropped segment has none.
     *
     * @param terms if not empty, the store may skip records that have none of them
     * @return false if the visitor did
     */
    boolean scan(int segment, List<Term> terms, Range range, Predicate<HistoryRecord> visitor);

    /** Makes the saved manifest and its records durable. */
    void sync();

    /** Removes the dropped and replaced records of the segments with IDs from first to last from the files. */
    void purge(int first, int last);

    /** Reads all files, to detect damage, and converts those that a later RocksDB could not keep readable. */
    void verify();

    @Override
    void close();

    /** Stops all writing to disk, because the store will only be closed and deleted. Does not block, and never fails. */
    default void abandon() {}
}
