package dev.praetor.server.replication;

import dev.praetor.base.reply.Outcome;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.federation.FederationState;
import dev.praetor.model.federation.FederationStateRequest;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.protocol.FederationMethods;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.leader.LeaderTask;
import dev.praetor.server.leader.LeaderWrites;
import dev.praetor.server.leader.TaskSchedule;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.catalog.MeshGateways;
import dev.praetor.state.federation.FederationTables;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.table.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports this datacenter's mesh gateways to the primary datacenter whenever they change. The primary also prunes the
 * states of departed datacenters once an hour (semantics.md 13.4). State is owned by the leader's executor.
 */
final class FederationStateSync implements LeaderTask {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server");
    private static final Duration SYNC_INTERVAL = Duration.ofSeconds(2);
    private static final Duration PRUNE_INTERVAL = Duration.ofHours(1);
    private static final String KIND = "mesh-gateways";
    private static final RaftIndex NO_INDEX = new RaftIndex(0, 0);

    private final ReplicationTools tools;
    private final Supplier<List<String>> others;
    private final LeaderWrites writes;

    private final TaskSchedule schedule;

    private long term;
    private long lastPruneNanos;
    private Pacing pacing;

    /** The index of the latest change that was processed. */
    private @Unsigned long lastSeenIndex;

    private @Nullable List<CheckServiceNode> reported;

    /**
     * @param others supplies the names of all other known datacenters
     */
    FederationStateSync(ReplicationTools tools, Supplier<List<String>> others) {
        this.tools = tools;
        this.schedule = new TaskSchedule(tools.timers(), tools.executor());
        this.others = others;
        this.writes = new LeaderWrites(tools.consensus());
        this.pacing = Pacing.standard(tools.clock().nanoTime());
    }

    @Override
    public void start(long newTerm) {
        term = newTerm;
        lastPruneNanos = tools.clock().nanoTime();
        pacing = Pacing.standard(lastPruneNanos);
        lastSeenIndex = 0;
        reported = null;
        sync();
    }

    private void sync() {
        StateSnapshot state = tools.consensus().snapshot();
        if (tools.settings().isPrimary() && tools.clock().nanoTime() - lastPruneNanos >= PRUNE_INTERVAL.toNanos()) {
            lastPruneNanos = tools.clock().nanoTime();
            pruneUnknown(state);
        }
        @Unsigned long newest = newestChange(state);
        if (newest == lastSeenIndex) {
            scheduleSync();
            return;
        }
        List<CheckServiceNode> gateways = MeshGateways.in(state);
        FederationState replica = state.table(FederationTables.STATES)
                .rows()
                .get(FederationTables.key(tools.settings().localDatacenter()));
        // The primary may return the gateways in a different representation, so compare with both the sent and the
        // replicated version.
        boolean known = replica != null
                && (reported != null && MeshGateways.areSame(gateways, reported)
                        || MeshGateways.areSame(
                                gateways, replica.meshGateways() == null ? List.of() : replica.meshGateways()));
        if (known) {
            tools.failures().clear(KIND);
            lastSeenIndex = newest;
            scheduleSync();
            return;
        }
        report(gateways, newest);
    }

    /** Returns the index of the latest write that could affect gateways. */
    private static @Unsigned long newestChange(StateSnapshot state) {
        @Unsigned long newest = 0;
        for (Table<?> table :
                List.of(CatalogTables.SERVICES, CatalogTables.NODES, CatalogTables.CHECKS, FederationTables.STATES)) {
            newest = Math.max(newest, state.table(table).lastChange());
        }
        return newest;
    }

    private void report(List<CheckServiceNode> gateways, @Unsigned long newest) {
        FederationState localState = new FederationState(
                tools.settings().localDatacenter(),
                gateways.isEmpty() ? null : gateways,
                Instant.ofEpochMilli(tools.clock().wallMillis()),
                0,
                NO_INDEX);
        Executor callbacks = schedule.callbacks();
        if (tools.settings().isPrimary()) {
            write(
                    FederationStateRequest.UPSERT,
                    localState,
                    applied -> onReported(callbacks, applied, gateways, newest));
            return;
        }
        tools.primary()
                .call(
                        FederationMethods.APPLY,
                        new FederationStateRequest(
                                tools.settings().name(),
                                FederationStateRequest.UPSERT,
                                localState,
                                new WriteRequest(tools.settings().token().get())))
                .whenDone(outcome -> {
                    if (outcome instanceof Outcome.Failure<Boolean>(Throwable cause)) {
                        callbacks.execute(() -> tools.failures().record(KIND, String.valueOf(cause.getMessage())));
                        LOG.atWarn()
                                .addKeyValue("error", String.valueOf(cause.getMessage()))
                                .log("error performing anti-entropy sync of federation state");
                    }
                    onReported(callbacks, outcome instanceof Outcome.Success<Boolean>, gateways, newest);
                });
    }

    private void write(String operation, FederationState state, Consumer<Boolean> done) {
        writes.write(
                term,
                MessageType.FEDERATION_STATE,
                new FederationStateRequest(tools.settings().localDatacenter(), operation, state, Responses.NO_TOKEN),
                LOG,
                "error performing anti-entropy sync of federation state",
                done);
    }

    private void onReported(
            Executor callbacks, boolean successful, List<CheckServiceNode> gateways, @Unsigned long newest) {
        callbacks.execute(() -> {
            pacing = successful ? pacing.succeeded() : pacing.failed();
            if (successful) {
                tools.failures().clear(KIND);
                reported = gateways;
                lastSeenIndex = newest;
            }
            scheduleSync();
        });
    }

    private void pruneUnknown(StateSnapshot state) {
        List<String> known = others.get();
        for (FederationState each : AclRows.all(state, FederationTables.STATES)) {
            if (!each.datacenter().equals(tools.settings().localDatacenter()) && !known.contains(each.datacenter())) {
                LOG.atInfo().addKeyValue("datacenter", each.datacenter()).log("pruning stale federation state");
                write(FederationStateRequest.DELETE, each, applied -> {});
            }
        }
    }

    private void scheduleSync() {
        Duration delay = pacing.untilNext(tools.clock().nanoTime());
        schedule.after(delay.compareTo(SYNC_INTERVAL) > 0 ? delay : SYNC_INTERVAL, this::sync);
    }

    @Override
    public void stop() {
        schedule.cancel();
        tools.failures().clear(KIND);
    }
}
