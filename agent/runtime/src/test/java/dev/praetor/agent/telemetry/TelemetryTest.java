package dev.praetor.agent.telemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.praetor.base.Bytes;
import dev.praetor.base.metrics.ManualMetrics;
import dev.praetor.base.metrics.MetricNames;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.consensus.Leadership;
import dev.praetor.consensus.RaftObserver;
import dev.praetor.gossip.Pool;
import dev.praetor.model.catalog.IndexedServiceNodes;
import dev.praetor.model.catalog.ServiceNodeCodec;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.operator.AutopilotConfig;
import dev.praetor.model.request.QueryMetaCodec;
import dev.praetor.model.request.RestoreRequest;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;
import dev.praetor.model.request.TombstoneRequest;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.KvMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.protocol.settings.ConnectSettings;
import dev.praetor.protocol.settings.HistorySettings;
import dev.praetor.server.ServerNode;
import dev.praetor.server.members.ServerTags;
import dev.praetor.server.route.CallObserver;
import dev.praetor.server.settings.PrimarySettings;
import dev.praetor.server.settings.ServerSettings;
import dev.praetor.server.settings.ServerTimings;
import dev.praetor.server.watch.WatchSettings;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.command.Command;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.modules.MessageType;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** The agent's counters and timers (metrics.md section 2). */
class TelemetryTest {

    private static final WriteRequest NO_TOKEN = new WriteRequest("");

    private final ManualClock clock = new ManualClock();
    private final ManualTimers timers = new ManualTimers(clock);
    private final Metrics metrics = ManualMetrics.create(clock, timers);

    private String json() {
        return new String(metrics.json(), StandardCharsets.UTF_8);
    }

    private static Command set(String operation) {
        return new Command(
                MessageType.KVS,
                new KVSRequest(
                        "dc1",
                        operation,
                        new DirEntryBuilder().key(Bytes.of("a")).build(),
                        NO_TOKEN));
    }

    @Test
    void reportsReplicationProgress() {
        LeaderTelemetry leader = new LeaderTelemetry(metrics);
        leader.replicated("acl-policies", 17);
        leader.replicationFailed("config-entries");
        assertThat(json())
                .contains("{\"Name\":\"consul.leader.replication.acl-policies.status\",\"Value\":1,")
                .contains("{\"Name\":\"consul.leader.replication.acl-policies.index\",\"Value\":17,")
                .contains("{\"Name\":\"consul.leader.replication.config-entries.status\",\"Value\":0,")
                .doesNotContain("config-entries.index");
    }

    /** An idle replication round blocks for longer than the usual retention time. */
    @Test
    void gaugesOfRareEventsOutlastTheRetentionTime() {
        MetricNames names = new MetricNames("consul", "", List.of(), true);
        try (Metrics exported = new Metrics(names, Duration.ofMinutes(1), List.of(), clock, timers)) {
            LeaderTelemetry leader = new LeaderTelemetry(exported);
            leader.replicated("acl-policies", 17);
            new RaftTelemetry(exported).snapshotRead(5_000_000);
            timers.advance(Duration.ofMinutes(5));
            assertThat(exported.prometheus())
                    .asString(StandardCharsets.UTF_8)
                    .contains("acl_policies_status 1\n", "acl_policies_index 17\n", "lastRestoreDuration 5\n");

            leader.replicationStopped("acl-policies");
            assertThat(exported.prometheus())
                    .asString(StandardCharsets.UTF_8)
                    .contains("acl_policies_status 0\n", "acl_policies_index 0\n");
        }
    }

    @Test
    void timesCommandsByTheirOperation() {
        LogTelemetry log = new LogTelemetry(metrics);
        log.applied(set("set"), 2_000_000, 500_000);
        log.applied(set("set"), -1, 1_500_000);
        log.applied(set("cas"), 4_000_000, 1_000_000);
        log.applied(new Command(MessageType.TOMBSTONE, new TombstoneRequest("dc1", "reap", 1, NO_TOKEN)), 0, 1_000_000);
        log.committed(new StateMachine().snapshot(), ChangeSet.EMPTY);
        assertThat(json())
                .contains("{\"Name\":\"consul.fsm.kvs\",\"Count\":2,\"Rate\":0.2,\"Sum\":2,\"Min\":0.5,\"Max\":1.5,")
                .contains("\"Labels\":{\"op\":\"set\"}")
                .contains("\"Labels\":{\"op\":\"cas\"}")
                .contains("\"consul.fsm.tombstone\"")
                .as("what others proposed did not wait here")
                .contains("{\"Name\":\"consul.raft.commitTime\",\"Count\":3,\"Rate\":0.6,\"Sum\":6,")
                .contains("{\"Name\":\"consul.raft.apply\",\"Count\":3,")
                .contains("{\"Name\":\"consul.raft.fsm.apply\",\"Count\":1,\"Rate\":0.4,\"Sum\":4,")
                .contains("{\"Name\":\"consul.raft.commitNumLogs\",\"Value\":4,");
    }

    @Test
    void recordsRaftStorageMetrics() {
        RaftObserver raft = new LogTelemetry(metrics).raft();
        raft.appended(true, 3, 1_000, 2_000_000);
        raft.appended(false, 2, 500, 1_000_000);
        raft.truncated(true);
        raft.snapshotTaken(4_000_000);
        raft.snapshotWritten(3_000_000);
        raft.snapshotRead(5_000_000);
        raft.readConfirmed(1_000_000);
        raft.electionStarted();
        raft.leaderContactLost();
        raft.quorumContactLost();
        assertThat(json())
                .contains("{\"Name\":\"consul.raft.wal.log_appends\",\"Count\":2,")
                .contains("{\"Name\":\"consul.raft.wal.log_entries_written\",\"Count\":2,\"Rate\":0.5,\"Sum\":5,")
                .contains(
                        "{\"Name\":\"consul.raft.wal.log_entry_bytes_written\",\"Count\":2,\"Rate\":150,\"Sum\":1500,")
                .contains("{\"Name\":\"consul.raft.wal.head_truncations\",\"Count\":1,")
                .contains("{\"Name\":\"consul.raft.leader.dispatchLog\",\"Count\":1,\"Rate\":0.2,\"Sum\":2,")
                .contains("{\"Name\":\"consul.raft.leader.dispatchNumLogs\",\"Value\":3,")
                .contains("{\"Name\":\"consul.raft.rpc.appendEntries.storeLogs\",\"Count\":1,\"Rate\":0.1,\"Sum\":1,")
                .contains("{\"Name\":\"consul.raft.snapshot.takeSnapshot\",\"Count\":1,\"Rate\":0.4,\"Sum\":4,")
                .contains("{\"Name\":\"consul.raft.snapshot.persist\",\"Count\":1,\"Rate\":0.3,\"Sum\":3,")
                .contains("{\"Name\":\"consul.raft.fsm.restore\",\"Count\":1,\"Rate\":0.5,\"Sum\":5,")
                .contains("{\"Name\":\"consul.raft.fsm.lastRestoreDuration\",\"Value\":5,")
                .contains("{\"Name\":\"consul.raft.verify_leader\",\"Count\":1,")
                .contains("{\"Name\":\"consul.rpc.consistentRead\",\"Count\":1,\"Rate\":0.1,\"Sum\":1,")
                .contains("{\"Name\":\"consul.raft.state.candidate\",\"Count\":1,")
                .contains("{\"Name\":\"consul.raft.transition.heartbeat_timeout\",\"Count\":1,")
                .contains("{\"Name\":\"consul.raft.transition.leader_lease_timeout\",\"Count\":1,");
    }

    @Test
    void timesAUserRestoreFromStartToFinish() {
        LogTelemetry log = new LogTelemetry(metrics);
        for (String step : List.of(RestoreRequest.BEGIN, RestoreRequest.RECORDS, RestoreRequest.COMMIT)) {
            Command command = new Command(MessageType.RESTORE, new RestoreRequest("r", step, 0, null));
            log.applied(command, 0, 1_000_000);
            log.applied(command, -1, 1_000_000);
        }
        assertThat(json())
                .contains("{\"Name\":\"consul.raft.restore\",\"Count\":1,")
                .contains("{\"Name\":\"consul.raft.restoreUserSnapshot\",\"Count\":1,");
    }

    @Test
    void countsLeadershipChanges() {
        LeadershipTelemetry leadership = new LeadershipTelemetry(metrics);
        leadership.accept(new Leadership(0, "", false));
        leadership.accept(new Leadership(2, "a", true));
        leadership.accept(new Leadership(3, "b", false));
        leadership.accept(new Leadership(4, "a", true));
        assertThat(json())
                .contains("{\"Name\":\"consul.raft.state.leader\",\"Count\":2,")
                .contains("{\"Name\":\"consul.raft.state.follower\",\"Count\":1,")
                .as("losing the leader is not an election")
                .doesNotContain("candidate");
    }

    @Test
    void countsCacheHitsAndMisses() {
        CacheTelemetry cache = new CacheTelemetry(metrics);
        cache.entries(() -> 3);
        cache.read("Catalog.ServiceNodes", false);
        cache.read("Catalog.ServiceNodes", true);
        cache.read("Catalog.ServiceNodes", true);
        cache.read("KVS.Get", true);
        assertThat(json())
                .contains("{\"Name\":\"consul.cache.catalog-services.hit\",\"Count\":2,")
                .contains("{\"Name\":\"consul.consul.cache.catalog-services.hit\",\"Count\":2,")
                .contains("{\"Name\":\"consul.cache.catalog-services.miss_new\",\"Count\":1,")
                .contains("{\"Name\":\"consul.cache.entries_count\",\"Value\":3,")
                .contains("{\"Name\":\"consul.consul.cache.entries_count\",\"Value\":3,");
    }

    /** Serves the same response to every call. */
    private record FixedRouter(Object response, CallObserver observer) implements Router {
        @Override
        @SuppressWarnings("unchecked") // each test passes a response of the right type
        public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
            Supplier<Reply<RpcResponse<R>>> endpoint = () -> response instanceof RuntimeException failure
                    ? Reply.failed(failure)
                    : Reply.of(new RpcResponse<>((R) response, null));
            return observer.receive(method, request, () -> observer.serve(method, request, endpoint));
        }
    }

    private Router server(Object response) {
        return new FixedRouter(response, new CallTelemetry(metrics, "dc1", () -> true));
    }

    private static void write(Router server) {
        server.call(KvMethods.APPLY, (KVSRequest) set("set").request(), Caller.SELF)
                .whenDone(_ -> {});
    }

    @Test
    void timesWritesExceptForAttemptsThatAreRetried() {
        write(server(true));
        write(server(new IllegalStateException("rejected")));
        write(server(new TryAgainException("No cluster leader")));
        assertThat(json())
                .contains("{\"Name\":\"consul.kvs.apply\",\"Count\":2,")
                .doesNotContain("rpc.query");
    }

    @Test
    void timesAThrownRejectionAndRethrowsIt() {
        CallTelemetry calls = new CallTelemetry(metrics, "dc1", () -> true);
        RuntimeException rejection = new IllegalStateException("rejected");

        assertThatThrownBy(() ->
                        calls.serve(KvMethods.APPLY, (KVSRequest) set("set").request(), () -> {
                            throw rejection;
                        }))
                .isSameAs(rejection);
        assertThat(json()).contains("{\"Name\":\"consul.kvs.apply\",\"Count\":1,");
    }

    @Test
    void timesEveryMethodOnlyWhileAFilterNamesTheMetric() {
        Router server = server(true);
        write(server);
        metrics.filter(List.of("+consul.rpc"), true);
        write(server);
        metrics.filter(List.of("+consul.rpc.server.call"), true);
        write(server);
        metrics.filter(List.of(), true);
        write(server);
        assertThat(json())
                .containsOnlyOnce("rpc.server.call")
                .contains("{\"Name\":\"consul.rpc.server.call\",\"Count\":1,")
                .contains(
                        "\"method\":\"KVS.Apply\"",
                        "\"errored\":\"false\"",
                        "\"request_type\":\"write\"",
                        "\"rpc_type\":\"net/rpc\"",
                        "\"leader\":\"true\"",
                        "\"target_datacenter\":\"dc1\"",
                        "\"locality\":\"local\"");
    }

    private void call(Object response, ServiceSpecificRequest request) {
        List<Outcome<?>> outcomes = new ArrayList<>();
        new ApiTelemetry(metrics, "n")
                .count(
                        CatalogMethods.SERVICE_NODES,
                        server(response).call(CatalogMethods.SERVICE_NODES, request, Caller.SELF))
                .whenDone(outcomes::add);
        assertThat(outcomes).hasSize(1);
    }

    @Test
    void countsServiceQueriesAndMisses() {
        Object empty = new IndexedServiceNodes(List.of(), QueryMetaCodec.ZERO);
        Object one = new IndexedServiceNodes(List.of(ServiceNodeCodec.ZERO), QueryMetaCodec.ZERO);
        ServiceSpecificRequestBuilder web = new ServiceSpecificRequestBuilder().serviceName("web");
        call(one, web.build());
        call(empty, web.build());
        call(one, web.tagFilter(true).serviceTags(List.of("a", "b")).build());
        call(
                one,
                new ServiceSpecificRequestBuilder()
                        .serviceName("web")
                        .connect(true)
                        .build());
        call(new IllegalStateException("no leader"), web.build());
        assertThat(json())
                .contains("{\"Name\":\"consul.catalog.service.query\",\"Count\":3,")
                .contains("{\"Name\":\"consul.catalog.service.not-found\",\"Count\":1,")
                .contains("{\"Name\":\"consul.catalog.service.query-tags\",\"Count\":1,")
                .contains("{\"Name\":\"consul.catalog.connect.query\",\"Count\":1,")
                .contains("{\"Name\":\"consul.client.api.catalog_service_nodes\",\"Count\":5,")
                .contains("{\"Name\":\"consul.client.api.success.catalog_service_nodes\",\"Count\":4,");
    }

    @Test
    void boundsMetricsForUnknownServiceNames() {
        CatalogTelemetry catalog = new CatalogTelemetry(metrics);
        Object empty = new IndexedServiceNodes(List.of(), QueryMetaCodec.ZERO);
        for (int number = 0; number < 10_100; number++) {
            catalog.count(
                    "catalog",
                    new ServiceSpecificRequestBuilder()
                            .serviceName("guess" + number)
                            .build(),
                    empty);
        }
        // Two counters per service: queries and misses.
        assertThat(json()).contains("\"guess4999\"").doesNotContain("\"guess5000\"");
    }

    @Test
    void reportsStateGaugesOnceTheServerRuns() throws Exception {
        ServerSettings settings = new ServerSettings(
                "dc1",
                PrimarySettings.forPrimary("dc1"),
                "n",
                "11111111-2222-3333-4444-555555555555",
                "127.0.0.1",
                8300,
                0,
                0,
                "1.21.4",
                null,
                true,
                0,
                1,
                ServerSettings.Snapshots.DEFAULT,
                AutopilotConfig.DEFAULT,
                AclSettings.OFF,
                ServerTimings.DEFAULT,
                WatchSettings.DEFAULT,
                List.of(),
                ConnectSettings.DEFAULT,
                HistorySettings.IN_MEMORY);
        Pool lan = ServerTags.standalone(settings).lan();
        assertThat(json()).doesNotContain("state.nodes");
        try (ServerNode node = ServerNode.start(settings, timers, (message, cause) -> {})) {
            new ServerTelemetry(metrics, "dc1", lan, node);
            await().untilAsserted(() -> assertThat(json())
                    .contains("{\"Name\":\"consul.state.nodes\",\"Value\":1,\"Labels\":{\"datacenter\":\"dc1\"}}")
                    .contains("{\"Name\":\"consul.state.services\",\"Value\":1,")
                    .contains("{\"Name\":\"consul.state.service_instances\",\"Value\":1,")
                    .contains("{\"Name\":\"consul.state.billable_service_instances\",\"Value\":0,")
                    .contains("{\"Name\":\"consul.state.kv_entries\",\"Value\":0,")
                    .contains("{\"Name\":\"consul.state.connect_instances\",\"Value\":0,"
                            + "\"Labels\":{\"datacenter\":\"dc1\",\"kind\":\"mesh-gateway\"}}")
                    .contains("{\"Name\":\"consul.autopilot.healthy\",\"Value\":1,")
                    .contains("{\"Name\":\"consul.members.servers\",\"Value\":1,")
                    .contains("{\"Name\":\"consul.rpc.queries_blocking\",\"Value\":0,"));
        }
    }

    @Test
    void collectsGcMetricsOnlyOnceMetricsAreRead() {
        new RuntimeTelemetry(metrics, "1.21.4");
        assertThat(metrics.isWatched()).isFalse();
        assertThat(json()).contains("runtime.alloc_bytes", "runtime.total_gc_runs");
        assertThat(metrics.isWatched()).isTrue();

        System.gc();
        await().untilAsserted(() -> assertThat(json())
                .contains("runtime.gc_pause_ns")
                .containsPattern("runtime.max_gc_pause_ns\",\"Value\":[1-9]"));
        metrics.close();
    }
}
