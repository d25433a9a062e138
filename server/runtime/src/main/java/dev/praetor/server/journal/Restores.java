package dev.praetor.server.journal;

import dev.praetor.model.history.HistoryException;
import dev.praetor.model.history.HistoryKind;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.history.NameFilter;
import dev.praetor.model.wire.Unsigned;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The breaks in a journal: snapshot restores and recoveries from lost quorum. Each has a {@code restore} record whose
 * ID is the last index before it. The indexes between that ID and the record's own index were never used by this
 * cluster. A client that passes such an index got it from the lost servers or from another cluster.
 */
public record Restores(JournalView view) {

    /** The name of a recovery's record. The record of a snapshot restore has no name. */
    static final String RECOVERY = "recovery";

    private static final Selection RECORDS = Selection.of(NameFilter.ALL, HistoryKind.RESTORE);

    /**
     * Checks that no restore or recovery skipped an index.
     *
     * @throws HistoryException 410 otherwise
     */
    public void requireNotSkipped(@Unsigned long index) {
        HistoryRecord next = first(index, _ -> true);
        // Clients subtract one from a record's index to get the point just before it.
        if (next != null && index > lastIndexBefore(next) && index < next.index() - 1) {
            throw HistoryException.gone(
                    next.index(),
                    (isRecovery(next) ? "the cluster was recovered from lost quorum" : "a snapshot was restored")
                            + ", and the changes between indexes " + lastIndexBefore(next) + " and " + next.index()
                            + " are lost");
        }
    }

    /**
     * Returns the index up to which a follower may read. A snapshot restore changes objects without records of their
     * own, so a follower must not pass one without receiving its record.
     *
     * @param delivered whether the follower would receive a record
     * @throws HistoryException 410 if the follower has read everything before such a restore
     */
    public @Unsigned long followableUntil(@Unsigned long since, Predicate<HistoryRecord> delivered) {
        HistoryRecord hidden = first(since, record -> !isRecovery(record) && !delivered.test(record));
        if (hidden == null) {
            return view.index();
        }
        if (since >= lastIndexBefore(hidden)) {
            throw HistoryException.gone(hidden.index(), "a snapshot was restored at that index");
        }
        return lastIndexBefore(hidden);
    }

    private @Nullable HistoryRecord first(@Unsigned long since, Predicate<HistoryRecord> filter) {
        @Unsigned long latest = view.state().floor();
        if (since >= latest) {
            return null;
        }
        List<HistoryRecord> found =
                view.page(RECORDS, Range.of(since, latest, false), filter, 1).records();
        return found.isEmpty() ? null : found.getFirst();
    }

    private static boolean isRecovery(HistoryRecord record) {
        return record.name().utf8().equals(RECOVERY);
    }

    private static @Unsigned long lastIndexBefore(HistoryRecord record) {
        return record.id().isEmpty() ? record.index() - 1 : Long.parseUnsignedLong(record.id());
    }
}
