package dev.praetor.state.kv;

import dev.praetor.model.candidate.StoredCandidate;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.system.Counter;
import dev.praetor.state.system.Counters;
import dev.praetor.state.system.Extinction;
import dev.praetor.state.system.SystemTables;
import dev.praetor.state.table.Change;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Transaction;
import dev.praetor.state.tree.Cursor;
import java.util.ArrayList;
import java.util.List;

/** Manages tombstones, which let a deletion raise the index of a list until they are reaped (semantics.md row 2.10). */
public final class Tombstones {

    private Tombstones() {}

    /**
     * Removes tombstones up to and including an index, and raises the floor to it. Wakes no watchers.
     *
     * @param keepIndexes whether to record them in {@link ReapedPrefixes}
     */
    public static void reap(Transaction transaction, @Unsigned long upTo, boolean keepIndexes) {
        List<Tombstone> expired = new ArrayList<>();
        Cursor<Tombstone> cursor = transaction
                .table(KeyTables.TOMBSTONES)
                .rows(KeyTables.TOMBSTONES_BY_INDEX)
                .prefix(Scope.LOCAL.prefix());
        while (cursor.next() && Long.compareUnsigned(cursor.value().index(), upTo) <= 0) {
            expired.add(cursor.value());
        }
        for (Tombstone tombstone : expired) {
            transaction.remove(KeyTables.TOMBSTONES, KeyTables.rowKey(Scope.LOCAL, tombstone.key()));
        }
        if (keepIndexes) {
            expired.forEach(tombstone -> ReapedPrefixes.add(transaction, tombstone));
        }
        Candidates.reap(transaction, upTo);
        if (!expired.isEmpty()) {
            Counters.raise(transaction, Counter.KEYS_FLOOR, upTo);
        }
    }

    /** Returns whether the changes created anything that must be reaped later. */
    public static boolean createdBy(ChangeSet changes) {
        for (Change<?> change : changes.changes()) {
            if (change.after() instanceof Tombstone
                    || change.after() instanceof Extinction
                    || (change.after() instanceof StoredCandidate row
                            && !row.candidate().isActive())) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether the state holds anything that must be reaped later. */
    public static boolean existIn(StateReader state) {
        return state.table(KeyTables.TOMBSTONES).rows().size() > 0
                || state.table(SystemTables.EXTINCTIONS).rows().size() > 0
                || !Candidates.ended(state).isEmpty();
    }
}
