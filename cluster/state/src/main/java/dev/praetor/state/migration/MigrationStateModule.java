package dev.praetor.state.migration;

import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.migration.MigrationRecord;
import dev.praetor.model.migration.MigrationUpdate;
import dev.praetor.model.migration.MigrationUpdateCodec;
import dev.praetor.model.migration.StoredMigration;
import dev.praetor.model.migration.StoredMigrationCodec;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.schema.StateModule;
import dev.praetor.state.schema.TableDescriptor;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.RowCodec;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Table;
import dev.praetor.state.table.Transaction;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The table and command for a migration from Consul. */
public final class MigrationStateModule {
    private static final byte[] KEY = new KeyBuilder().build();

    /** No query blocks on this table, so its only row carries no index. */
    public static final Table<StoredMigration> TABLE = new Table<>(
            40, "migration", ClusterVersion.V4, RowCodec.of(StoredMigrationCodec.INSTANCE), _ -> KEY, _ -> 0);

    /** Returns {@code true}. */
    public static final CommandType MIGRATION = CommandType.of(
            "MIGRATION",
            125,
            ClusterVersion.V4,
            MigrationUpdateCodec.INSTANCE,
            MigrationStateModule::apply,
            "fsm.migration");

    /** The phase describes this cluster's servers, so snapshots omit it and a restore keeps it. */
    public static final StateModule MODULE =
            new StateModule(List.of(TableDescriptor.preserved(TABLE)), List.of(MIGRATION));

    private MigrationStateModule() {}

    /** Returns the migration, or null if the cluster has never been a standby. */
    public static @Nullable StoredMigration read(StateReader state) {
        return state.table(TABLE).rows().get(KEY);
    }

    private static Object apply(MigrationUpdate update, Transaction transaction) {
        StoredMigration stored = Objects.requireNonNullElse(read(transaction), StoredMigration.INITIAL);
        MigrationRecord progress = Objects.requireNonNullElse(update.progress(), stored.progress());
        long holdTerm = update.holdTerm() == 0 ? stored.holdTerm() : update.holdTerm();
        boolean released = update.release() || !stored.isIn(progress.phase());
        transaction.put(TABLE, new StoredMigration(progress, released ? 0 : holdTerm));
        if (progress.phase().equals(MigrationRecord.ACTIVE)) {
            ReplayStateModule.end(transaction);
        }
        return true;
    }
}
