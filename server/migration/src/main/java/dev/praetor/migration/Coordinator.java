package dev.praetor.migration;

import dev.praetor.base.reply.Reply;
import dev.praetor.migration.plan.MoveRequest;
import dev.praetor.migration.raft.LogReceiver;
import dev.praetor.migration.settings.SettingsSources;
import dev.praetor.migration.standby.Standby;
import dev.praetor.model.migration.MigrationRecord;
import dev.praetor.model.migration.MigrationRequest;
import dev.praetor.model.migration.MigrationStatus;
import dev.praetor.protocol.Router;
import dev.praetor.rpc.ChannelTakeover;
import dev.praetor.rpc.NotLeaderException;
import dev.praetor.rpc.client.Dialer;
import dev.praetor.server.endpoint.migration.MigrationControl;
import dev.praetor.server.leader.LeaderTask;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Runs a {@link Migration} whenever this server is Praetor's leader. Thread-safe. */
public final class Coordinator implements ServerModule, MigrationControl {

    private final Standby standby;
    private final Dialer dialer;
    private final SettingsSources settings;
    private volatile @Nullable ConsulMembership membership;
    private final Router router;
    private final LogReceiver receiver = new LogReceiver();
    private volatile @Nullable MigrationDriver driver;

    /** @param router calls the cluster that has the current state, including its peering methods */
    public Coordinator(Standby standby, Dialer dialer, SettingsSources settings, Router router) {
        this.settings = settings;
        this.standby = standby;
        this.dialer = dialer;
        this.router = router;
    }

    /** Wraps the handler for Raft connections, on which Consul's leader sends its log. */
    public ChannelTakeover raftPort(ChannelTakeover local) {
        return receiver.raftPort(local);
    }

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        standby.inspectionGate().enable();
        registry.raftTask("migration", _ -> new LeaderTask() {
            @Override
            public void start(long term) {
                ConsulMembership consul = new ConsulMembership(standby.consul(), context, settings);
                membership = consul;
                MigrationDriver started = new MigrationDriver(
                        new ClusterEffects(consul, standby, context, dialer, router, receiver, term),
                        context.clock(),
                        context.timers(),
                        () -> standby.inspectionGate().admit(term));
                driver = started;
                started.advance();
            }

            @Override
            public void restored(long term) {
                // A restore keeps the phase, and is one of the takeover's own steps.
            }

            @Override
            public void stop() {
                stopDriver();
            }
        });
        registry.beforeRaftStops(this::stopDriver);
    }

    @Override
    public MigrationStatus status() {
        MigrationStatus status = driver().status();
        return standby.relays()
                ? status.withWarnings(Objects.requireNonNull(membership).mismatches())
                : status;
    }

    @Override
    public Reply<MigrationStatus> run(MigrationRequest request) {
        return submit(request, false)
                .map(status ->
                        status.withWarnings(Objects.requireNonNull(membership).takeWarnings()));
    }

    @Override
    public Reply<MigrationStatus> back(MigrationRequest request) {
        return submit(request, true)
                .then(status -> status.phase().equals(MigrationRecord.STANDBY)
                        ? Reply.by(Thread::startVirtualThread, () -> status.withWarnings(missingVoters(request)))
                        : Reply.of(status));
    }

    private List<String> missingVoters(MigrationRequest request) {
        return Objects.requireNonNull(membership)
                .missingVoters(
                        standby.cluster().record().servers(),
                        request.writeRequest().token());
    }

    @Override
    public Reply<MigrationStatus> resolve(boolean keepPraetor) {
        return driver().resolve(keepPraetor);
    }

    private Reply<MigrationStatus> submit(MigrationRequest request, boolean back) {
        long maxPauseMs = request.maxPauseMs() == 0 ? MigrationRequest.DEFAULT_MAX_PAUSE_MS : request.maxPauseMs();
        return driver().submit(new MoveRequest(back, maxPauseMs, request.dryRun(), request.force()), request);
    }

    private MigrationDriver driver() {
        MigrationDriver current = driver;
        if (current == null) {
            throw new NotLeaderException("node is not the leader");
        }
        return current;
    }

    private void stopDriver() {
        MigrationDriver current = driver;
        driver = null;
        if (current != null) {
            current.close();
        }
    }
}
