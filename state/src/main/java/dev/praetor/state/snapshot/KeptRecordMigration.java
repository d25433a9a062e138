package dev.praetor.state.snapshot;

import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.kept.KeptTables;
import dev.praetor.state.table.TableVersion;
import dev.praetor.state.table.Transaction;
import java.util.List;

/**
 * Migrates snapshot records that an earlier version stored verbatim into the tables that this version has for them, so
 * that tokens and policies take effect. The result depends only on the snapshot, so all servers agree.
 */
final class KeptRecordMigration {

    private KeptRecordMigration() {}

    /**
     * Returns the migrated tables, or the same ones if there is nothing to migrate.
     *
     * @param index the index of the restore that brought the records
     * @param complete whether that restore has finished, in which case Consul's index rows are migrated too
     * @throws StateException if a record is corrupt
     */
    static List<TableVersion<?>> of(List<TableVersion<?>> tables, @Unsigned long index, boolean complete)
            throws StateException {
        if (!isNeeded(tables)) {
            return tables;
        }
        Transaction transaction = new Transaction(tables);
        transaction.begin(index);
        RecordReader reader = new RecordReader(transaction, index);
        for (RecordType type : RecordType.values()) {
            if (type.table() != null) {
                reader.adopt(type);
            }
        }
        if (complete) {
            RestoredIndexes.adopt(transaction, index);
        }
        transaction.takeChanges();
        return transaction.freeze();
    }

    private static boolean isNeeded(List<TableVersion<?>> tables) {
        for (RecordType type : RecordType.values()) {
            if (type.table() != null
                    && tables.get(KeptTables.KEPT.position()).rows().hasPrefix(KeptTables.prefix(type.number()))) {
                return true;
            }
        }
        return false;
    }
}
