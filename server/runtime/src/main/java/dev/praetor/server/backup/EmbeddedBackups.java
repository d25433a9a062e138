package dev.praetor.server.backup;

import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.backup.BackupReport;
import dev.praetor.model.backup.BackupReportRequest;
import dev.praetor.model.backup.BackupStatus;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.snapshot.BackupPlan;
import dev.praetor.protocol.snapshot.Destination;
import dev.praetor.server.leader.LeaderTask;
import dev.praetor.server.leader.LeaderWrites;
import dev.praetor.server.snapshot.StateArchive;
import dev.praetor.state.backup.BackupStateModule;
import dev.praetor.state.backup.BackupTable;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the snapshot schedule on the leader and replicates its status, so that the next leader continues it. Confined to
 * the leader's executor.
 */
final class EmbeddedBackups implements LeaderTask {

    private static final Logger LOG = LoggerFactory.getLogger("agent.snapshot");
    private static final Duration REPORT_RETRY = Duration.ofSeconds(30);

    private final Consensus consensus;
    private final SnapshotOwner owner;
    private final Clock clock;
    private final Timers timers;
    private final Executor executor;
    private final Instant serverStart;

    /** Null until the agent has passed its configuration. */
    private @Nullable EffectivePlan source;

    private @Nullable BackupPlan plan;
    private @Nullable BackupSchedule schedule;
    private boolean leading;
    private long term;
    private boolean reporting;

    EmbeddedBackups(Consensus consensus, SnapshotOwner owner, Clock clock, Timers timers, Executor executor) {
        this.consensus = consensus;
        this.owner = owner;
        this.clock = clock;
        this.timers = timers;
        this.executor = executor;
        this.serverStart = Instant.ofEpochMilli(clock.wallMillis());
    }

    /** Restarts the schedule if the plan has changed. Thread-safe. */
    void refresh(EffectivePlan effective) {
        executor.execute(() -> {
            source = effective;
            if (!effective.get().equals(plan)) {
                restartSchedule();
            }
        });
    }

    @Override
    public void start(long newTerm) {
        leading = true;
        term = newTerm;
        restartSchedule();
    }

    /**
     * Keeps the schedule running after a restore, and writes its status again, which the restore has deleted. A restart
     * would save a snapshot at once, and retention could then delete the one that was just restored.
     */
    @Override
    public void restored(long sameTerm) {
        report();
    }

    @Override
    public void stop() {
        leading = false;
        restartSchedule();
    }

    private void restartSchedule() {
        if (schedule != null) {
            schedule.stop();
            schedule = null;
        }
        plan = source == null ? null : source.get();
        if (leading && plan != null && !plan.destinations().isEmpty()) {
            BackupReport previous = BackupTable.embedded(consensus.snapshot());
            List<BackupStatus> statuses = previous == null ? List.of() : previous.statuses();
            List<Destination> destinations = plan.destinations().stream()
                    .map(each -> guardIfNew(each, statuses))
                    .toList();
            schedule = new BackupSchedule(
                    new BackupPlan(plan.interval(), plan.retain(), destinations, plan.recipients()),
                    out -> StateArchive.of(consensus.snapshot(), consensus, clock)
                            .writeTo(out),
                    owner,
                    statuses,
                    clock,
                    timers,
                    () -> executor.execute(this::report));
            schedule.start();
        }
        report();
    }

    private Destination guardIfNew(Destination destination, List<BackupStatus> statuses) {
        boolean used = statuses.stream()
                .anyMatch(status -> status.destination().equals(destination.name()) && status.lastSuccess() != null);
        return used ? destination : new GuardedDestination(destination, consensus::snapshot, serverStart, clock);
    }

    /** Writes the status if it differs from the stored one. A cluster that never had a schedule writes nothing. */
    private void report() {
        if (!leading || plan == null || reporting) {
            return;
        }
        BackupReport report = new BackupReport(
                BackupReport.EMBEDDED, plan.interval(), schedule == null ? List.of() : schedule.statuses());
        BackupReport stored = BackupTable.embedded(consensus.snapshot());
        if (stored == null ? schedule == null : stored.equals(report)) {
            return;
        }
        reporting = true;
        new LeaderWrites(consensus)
                .write(
                        term,
                        BackupStateModule.REPORT_BACKUPS,
                        new BackupReportRequest("", report, new WriteRequest("")),
                        LOG,
                        "failed to store the snapshot status",
                        applied -> executor.execute(() -> reported(applied)));
    }

    private void reported(boolean applied) {
        reporting = false;
        if (applied) {
            report();
        } else {
            timers.schedule(REPORT_RETRY, () -> executor.execute(this::report));
        }
    }
}
