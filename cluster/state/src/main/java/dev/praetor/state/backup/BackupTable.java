package dev.praetor.state.backup;

import dev.praetor.base.Bytes;
import dev.praetor.model.backup.BackupReport;
import dev.praetor.model.backup.BackupReportCodec;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.state.kv.KeyReads;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.RowCodec;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Table;
import dev.praetor.state.tree.Cursor;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The status of each snapshot schedule, by lock key. */
public final class BackupTable {

    /** No query blocks on this table, so its rows carry no index. */
    public static final Table<BackupReport> REPORTS = new Table<>(
            28,
            "backup-reports",
            ClusterVersion.V4,
            RowCodec.of(BackupReportCodec.INSTANCE),
            report -> key(report.lockKey()),
            _ -> 0);

    private BackupTable() {}

    static byte[] key(String lockKey) {
        return new KeyBuilder().text(lockKey).build();
    }

    /** Returns the report of the schedule that the leader runs, or null. */
    public static @Nullable BackupReport embedded(StateReader state) {
        return state.table(REPORTS).rows().get(key(BackupReport.EMBEDDED));
    }

    /**
     * Returns the current schedules, the embedded one first. Deleting a snapshot agent's lock key retires its report.
     */
    public static List<BackupReport> list(StateReader state) {
        return all(state).stream().filter(report -> !isRetired(state, report)).toList();
    }

    static List<BackupReport> all(StateReader state) {
        List<BackupReport> reports = new ArrayList<>();
        Cursor<BackupReport> rows = state.table(REPORTS).rows().prefix(new byte[0]);
        while (rows.next()) {
            reports.add(rows.value());
        }
        return reports;
    }

    static boolean isRetired(StateReader state, BackupReport report) {
        return !report.lockKey().equals(BackupReport.EMBEDDED)
                && KeyReads.get(state, Bytes.of(report.lockKey())) == null;
    }
}
