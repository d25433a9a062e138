package dev.praetor.state.backup;

import dev.praetor.model.backup.BackupReport;
import dev.praetor.model.backup.BackupReportRequest;
import dev.praetor.model.backup.BackupReportRequestCodec;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.schema.StateModule;
import dev.praetor.state.schema.TableDescriptor;
import dev.praetor.state.table.Transaction;
import dev.praetor.state.upgrade.SharedSchedules;
import java.util.List;

/** The tables and commands for scheduled snapshots. */
public final class BackupStateModule {

    /** Replaces or deletes a report, and removes retired ones. Returns {@code true}. */
    public static final CommandType REPORT_BACKUPS = CommandType.of(
            "REPORT_BACKUPS",
            115,
            ClusterVersion.V4,
            BackupReportRequestCodec.INSTANCE,
            BackupStateModule::apply,
            "fsm.backup");

    /** Snapshots omit the schedule. It holds credentials, and a restored copy of a cluster would delete the original's backups. */
    public static final StateModule MODULE = new StateModule(
            List.of(TableDescriptor.internal(BackupTable.REPORTS), TableDescriptor.preserved(SharedSchedules.TABLE)),
            List.of(REPORT_BACKUPS, SharedSchedules.SHARE));

    /** Bounds the table and the work of a command. The embedded schedule is always accepted. */
    private static final int MAX_REPORTS = 64;

    private BackupStateModule() {}

    private static Object apply(BackupReportRequest request, Transaction transaction) {
        BackupReport report = request.report();
        long others = BackupTable.list(transaction).stream()
                .filter(other -> !other.lockKey().equals(report.lockKey()))
                .count();
        if (others >= MAX_REPORTS && !report.lockKey().equals(BackupReport.EMBEDDED)) {
            throw new CommandRejectedException(
                    "the limit of " + MAX_REPORTS + " snapshot schedules is reached; delete an unused lock key");
        }
        for (BackupReport stored : BackupTable.all(transaction)) {
            if (BackupTable.isRetired(transaction, stored)) {
                transaction.remove(BackupTable.REPORTS, BackupTable.key(stored.lockKey()));
            }
        }
        if (report.statuses().isEmpty()) {
            transaction.remove(BackupTable.REPORTS, BackupTable.key(report.lockKey()));
        } else {
            transaction.put(BackupTable.REPORTS, report);
        }
        return true;
    }
}
