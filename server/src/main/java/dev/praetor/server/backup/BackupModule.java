package dev.praetor.server.backup;

import dev.praetor.base.reply.Outcome;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Scheduled snapshots and their status. */
public final class BackupModule implements ServerModule {

    private static final int MAX_REPORT_BYTES = 64 << 10;

    private static final Duration SHARING_INTERVAL = Duration.ofSeconds(2);
    private static final Logger LOG = LoggerFactory.getLogger("agent.snapshot");

    private volatile @Nullable ServerContext context;
    private volatile @Nullable EmbeddedBackups task;
    private volatile @Nullable ScheduleSharing sharing;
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
        registry.method(BackupMethods.OFFER, (offer, _) -> {
            ScheduleSharing current = sharing;
            return (current == null ? Reply.of(false) : current.accept(offer)).map(Responses::unshared);
        });
        registry.beforeRaftStops(() -> stopped = true);
        this.context = context;
        task = registry.leaderTask(
                "backup",
                executor -> new EmbeddedBackups(context.consensus(), context.clock(), context.timers(), executor));
    }

    /**
     * Sets this server's own configuration. Call once, after the server has started. Thread-safe.
     */
    public void configure(BackupConfig config) {
        ScheduleSharing created = new ScheduleSharing(Objects.requireNonNull(context), config);
        sharing = created;
        share(created);
    }

    /** Returns null until this server is configured. Thread-safe. */
    public @Nullable BackupReadiness readiness() {
        ScheduleSharing current = sharing;
        return current == null ? null : current.readiness();
    }

    private void share(ScheduleSharing current) {
        if (stopped) {
            return;
        }
        Tasks.run("backup", () -> {
            Objects.requireNonNull(task).refresh(current.plan());
            current.plan().inspectDirectories();
        });
        Reply.done().then(_ -> current.offer()).whenDone(outcome -> {
            // Failures are routine during elections and upgrades, and doctor reports a lasting one.
            if (outcome instanceof Outcome.Failure<Boolean>(Throwable cause)) {
                LOG.atDebug().addKeyValue("error", cause.getMessage()).log("failed to share the snapshot schedule");
            }
            Objects.requireNonNull(context).timers().schedule(SHARING_INTERVAL, () -> share(current));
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
