package dev.praetor.state.upgrade;

import dev.praetor.model.backup.SharedSchedule;
import dev.praetor.model.backup.SharedScheduleCodec;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.RowCodec;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Table;
import dev.praetor.state.table.Transaction;
import org.jspecify.annotations.Nullable;

/** The snapshot schedule that the leaders of 0.4.0 stored. The first write of the cluster's settings takes it over. */
public final class SharedSchedules {
    private static final byte[] KEY = new KeyBuilder().build();

    public static final Table<SharedSchedule> TABLE = new Table<>(
            37, "backup-schedule", ClusterVersion.V4, RowCodec.of(SharedScheduleCodec.INSTANCE), _ -> KEY, _ -> 0);

    /** Replaces the schedule, or deletes it if the settings are empty. */
    public static final CommandType SHARE = CommandType.of(
            "SHARE_BACKUP_SCHEDULE",
            118,
            ClusterVersion.V4,
            SharedScheduleCodec.INSTANCE,
            SharedSchedules::share,
            "fsm.backup");

    private SharedSchedules() {}

    public static @Nullable SharedSchedule get(StateReader state) {
        return state.table(TABLE).rows().get(KEY);
    }

    public static void remove(Transaction transaction) {
        if (get(transaction) != null) {
            transaction.remove(TABLE, KEY);
        }
    }

    private static Object share(SharedSchedule schedule, Transaction transaction) {
        if (schedule.settings().isEmpty()) {
            transaction.remove(TABLE, KEY);
        } else {
            transaction.put(TABLE, schedule);
        }
        return true;
    }
}
