package dev.praetor.state.kv;

import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Transaction;
import dev.praetor.state.tree.Cursor;
import java.util.Objects;

/** What a restore or recovery does to the keys. Runs on the apply thread. */
public final class RestoredKeys {

    private RestoredKeys() {}

    /** Lets a restored key share the memory of an equal current value, although their indexes differ. */
    public static void shareValue(Transaction restored, DirEntry entry, StateReader current) {
        DirEntry existing = KeyReads.get(current, entry.key());
        DirEntry stored = KeyReads.get(restored, entry.key());
        if (existing != null && stored != null && Objects.equals(existing.value(), stored.value())) {
            restored.table(KeyTables.KEYS)
                    .put(
                            DirEntryBuilder.from(stored)
                                    .key(existing.key())
                                    .value(existing.value())
                                    .build(),
                            restored.index());
        }
    }

    /** Gives every key the transaction's index, and moves its deadline to that version. */
    public static void reindex(Transaction transaction) {
        Cursor<DirEntry> keys =
                transaction.table(KeyTables.KEYS).freeze().rows().prefix(Scope.LOCAL.prefix());
        while (keys.next()) {
            DirEntry entry = keys.value();
            Deadline deadline = Deadlines.of(transaction, entry);
            if (deadline != null) {
                Deadlines.put(transaction, new Deadline(entry.key(), deadline.millis(), transaction.index()));
            }
            RaftIndex indexes = new RaftIndex(entry.raftIndex().createIndex(), transaction.index());
            // Bypasses the transaction's list of changes, which would hold an object for every key.
            transaction
                    .table(KeyTables.KEYS)
                    .put(DirEntryBuilder.from(entry).raftIndex(indexes).build(), transaction.index());
        }
    }
}
