package dev.praetor.state.snapshot;

import dev.praetor.model.feature.Feature;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.kept.KeptTables;
import dev.praetor.state.schema.RecordFormat;
import dev.praetor.state.schema.Schema;
import dev.praetor.state.schema.TableDescriptor;
import dev.praetor.state.snapshot.format.StateException;
import dev.praetor.state.table.TableVersion;
import dev.praetor.state.table.Transaction;
import java.util.List;

/**
 * Moves snapshot records that were kept verbatim into their tables. The result depends only on the state, so all
 * servers agree.
 *
 * <p>Baseline tables are migrated when a Raft snapshot is loaded. The records of a later table stay kept during a
 * restore, because a server may lack that table. They are migrated at its end if the cluster has stored their feature's
 * name, and otherwise by the next command that needs them.
 */
public final class KeptRecordMigration {

    private KeptRecordMigration() {}

    /**
     * Returns the tables with the baseline records migrated, or the same tables if there is nothing to migrate.
     *
     * @param index the index of the restore that brought the records
     * @param complete whether that restore has finished, in which case Consul's index rows are migrated too
     * @throws StateException if a record is corrupt
     */
    static List<TableVersion<?>> migrateBaseline(
            Schema schema, List<TableVersion<?>> tables, @Unsigned long index, boolean complete) throws StateException {
        List<TableDescriptor> descriptors = schema.baseline();
        Transaction transaction = new Transaction(tables);
        transaction.begin(index);
        if (!migrateRecords(descriptors, transaction)) {
            return tables;
        }
        if (complete) {
            RestoredIndexes.load(descriptors, transaction, index)
                    .forEach((table, lastChange) -> transaction.table(table).lastChange(lastChange));
        }
        return transaction.freeze();
    }

    /**
     * Migrates the records of a feature as part of the current command.
     *
     * @throws CommandRejectedException if a record is corrupt; the caller must discard the transaction's writes
     */
    public static void migrate(Schema schema, Feature feature, Transaction transaction) {
        migrate(schema.descriptors(feature), feature, transaction);
    }

    /** Like {@link #migrate(Schema, Feature, Transaction)}, for some of the feature's tables. */
    public static void migrate(List<TableDescriptor> descriptors, Feature feature, Transaction transaction) {
        try {
            if (migrateRecords(descriptors, transaction)) {
                // The tables keep this command's index as their last change, because their contents have just changed.
                RestoredIndexes.load(descriptors, transaction, transaction.index());
            }
        } catch (StateException | MsgpackException corrupt) {
            throw new CommandRejectedException(
                    "cannot load the restored records of feature \"" + feature.name() + "\": " + corrupt.getMessage());
        }
    }

    /** Returns whether there were any records. */
    private static boolean migrateRecords(List<TableDescriptor> descriptors, Transaction transaction)
            throws StateException {
        boolean found = false;
        for (TableDescriptor descriptor : descriptors) {
            RecordFormat format = descriptor.records();
            if (format != null
                    && format.migratesKeptRecords()
                    && transaction
                            .table(KeptTables.KEPT)
                            .rows()
                            .hasPrefix(KeptTables.prefix(format.type().number()))) {
                new RecordReader(descriptors, transaction, 0).migrate(format.type());
                found = true;
            }
        }
        return found;
    }
}
