package dev.praetor.server.backup;

import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.Tasks;
import dev.praetor.consensus.Submission;
import dev.praetor.model.backup.BackupReadiness;
import dev.praetor.model.backup.BackupReport;
import dev.praetor.model.backup.BackupReportCodec;
import dev.praetor.model.backup.BackupReportRequest;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.protocol.BackupMethods;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.snapshot.BackupConfig;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;
import dev.praetor.state.backup.BackupStateModule;
import dev.praetor.state.backup.BackupTable;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Scheduled snapshots and their status. */
public final class BackupModule implements ServerModule {

    private static final int MAX_REPORT_BYTES = 64 << 10;

    private static final Duration INSPECTION_INTERVAL = Duration.ofSeconds(2);

    private volatile @Nullable ServerContext context;
    private volatile @Nullable EmbeddedBackups task;
    private volatile @Nullable EffectivePlan plan;
    private volatile boolean stopped;

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        registry.method(
                BackupMethods.LIST,
                (_, _) -> Reply.of(
                        Responses.unshared(BackupTable.list(context.consensus().snapshot()))));
        registry.method(
                BackupMethods.REPORT,
                (request, _) -> report(context.proposals(), request.report()).map(_ -> Responses.unshared(true)));
        registry.method(BackupMethods.OWNER, (_, _) -> Reply.of(Responses.unshared(SnapshotOwner.of(context))));
        registry.beforeRaftStops(() -> stopped = true);
        this.context = context;
        task = registry.leaderTask(
                "backup",
                executor -> new EmbeddedBackups(
                        context.consensus(),
                        () -> SnapshotOwner.of(context),
                        context.clock(),
                        context.timers(),
                        executor));
    }

    /**
     * Sets the schedule, once the server has started and after each change. Thread-safe, and does not block.
     *
     * @param config this server's own block
     * @param schedule the cluster's block as JSON; empty if it has none
     */
    public synchronized void configure(BackupConfig config, String schedule) {
        String settings = config.disabled() ? "" : schedule;
        EffectivePlan previous = plan;
        EffectivePlan current = previous != null
                ? previous
                : new EffectivePlan(Objects.requireNonNull(context).settings().dataDirectory(), config);
        current.configure(config, settings);
        plan = current;
        Objects.requireNonNull(task).refresh(current);
        Objects.requireNonNull(context)
                .timers()
                .schedule(Duration.ZERO, () -> Tasks.run("backup", current::inspectDirectories));
        if (previous == null) {
            scheduleInspection(current);
        }
    }

    /** Returns null until this server is configured. Thread-safe. */
    public @Nullable BackupReadiness readiness() {
        EffectivePlan current = plan;
        return current == null ? null : current.readiness();
    }

    private void scheduleInspection(EffectivePlan current) {
        Objects.requireNonNull(context).timers().schedule(INSPECTION_INTERVAL, () -> {
            if (!stopped) {
                scheduleInspection(current);
                Tasks.run("backup", current::inspectDirectories);
            }
        });
    }

    private static Reply<Submission.Applied> report(Proposals proposals, BackupReport report) {
        if (report.lockKey().equals(BackupReport.EMBEDDED)) {
            throw new RpcException("a snapshot agent's report needs a LockKey");
        }
        int size = MsgpackWriter.encode(report, BackupReportCodec.INSTANCE).length;
        if (size > MAX_REPORT_BYTES) {
            throw new RpcException("the report has " + size + " bytes; the limit is " + MAX_REPORT_BYTES);
        }
        return proposals.propose(
                BackupStateModule.REPORT_BACKUPS, new BackupReportRequest("", report, Responses.NO_TOKEN), "");
    }
}
