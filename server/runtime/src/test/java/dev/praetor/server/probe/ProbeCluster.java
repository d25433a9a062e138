package dev.praetor.server.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.check.CheckCidrs;
import dev.praetor.check.CheckResult;
import dev.praetor.check.CheckType;
import dev.praetor.check.CheckTypeBuilder;
import dev.praetor.check.ProbeBuilder;
import dev.praetor.check.StoredChecks;
import dev.praetor.model.agentless.Agentless;
import dev.praetor.model.agentless.AgentlessSettings;
import dev.praetor.model.agentless.ClusterRegistration;
import dev.praetor.model.agentless.OwnedCheck;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.HealthCheckDefinition;
import dev.praetor.model.catalog.HealthCheckDefinitionBuilder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.model.request.DeregisterRequest;
import dev.praetor.protocol.AgentlessMethods;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.server.TestCluster;
import dev.praetor.server.TestServer;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogReads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Three in-memory servers whose probes reach simulated targets. A check's ID is also its target and, up to a hyphen, its service. */
final class ProbeCluster implements AutoCloseable {

    static final Duration UPDATE_INTERVAL = Duration.ofSeconds(20);

    static final Duration DEFAULT_LEASE = Duration.ofMinutes(10);

    record Call(int server, String target, CheckCidrs allowed) {}

    final TestCluster cluster = new TestCluster(3);
    final Map<Integer, TestServer> servers = new TreeMap<>();
    final List<Call> calls = new ArrayList<>();

    /** The result by server and target. */
    BiFunction<Integer, String, CheckResult> targets = (_, _) -> CheckResult.passing("ok");

    Function<String, Duration> latency = _ -> Duration.ZERO;
    int running;
    int mostRunning;

    ProbeCluster() {
        IntStream.range(0, 3).forEach(this::start);
        advance(2);
    }

    static AgentlessSettings settings(boolean external, String cidr, int maxChecks) {
        return new AgentlessSettings(
                true, external, DEFAULT_LEASE, List.of(cidr), maxChecks, UPDATE_INTERVAL, 4096, false);
    }

    void start(int number) {
        TestServer server = cluster.start(number);
        servers.put(number, server);
        server.node
                .probes()
                .worker()
                .useRunner((check, allowed, _, done) ->
                        run(new Call(number, check.probe().tcp(), allowed), done));
        server.node.agentless().configure(settings(true, "127.0.0." + number + "/32", 50_000));
    }

    private Runnable run(Call call, Consumer<CheckResult> done) {
        calls.add(call);
        mostRunning = Math.max(mostRunning, ++running);
        AtomicBoolean finished = new AtomicBoolean();
        Consumer<CheckResult> finish = result -> {
            if (!finished.getAndSet(true)) {
                running--;
                done.accept(result);
            }
        };
        cluster.timers.schedule(
                latency.apply(call.target()), () -> finish.accept(targets.apply(call.server(), call.target())));
        return () -> cluster.timers.schedule(Duration.ZERO, () -> finish.accept(CheckResult.critical("aborted")));
    }

    TestServer server(int number) {
        return Objects.requireNonNull(servers.get(number));
    }

    void kill(int number) {
        server(number).close();
        servers.remove(number);
    }

    TestServer leader() {
        return servers.values().stream()
                .filter(server -> server.node.consensus().leadership().leading())
                .findFirst()
                .orElseThrow();
    }

    StateSnapshot state() {
        return leader().node.consensus().snapshot();
    }

    void advance(int seconds) {
        cluster.timers.advance(Duration.ofSeconds(seconds));
    }

    /** Returns the servers that probe each target during the next two seconds. */
    Map<String, Set<Integer>> observe() {
        calls.clear();
        advance(2);
        return calls.stream()
                .collect(Collectors.groupingBy(Call::target, Collectors.mapping(Call::server, Collectors.toSet())));
    }

    void registerMany(int count) {
        IntStream.range(0, count).forEach(number -> register("web" + number));
        advance(2);
    }

    void register(String id) {
        register(id, new ProbeBuilder().tcp(id));
    }

    void register(String id, ProbeBuilder probe) {
        register(id, probe.interval(Duration.ofSeconds(1)), "");
    }

    /** @param status the initial status, or empty for the default */
    void register(String id, ProbeBuilder probe, String status) {
        CheckType type = new CheckTypeBuilder().probe(probe.build()).build();
        HealthCheck row = row(Agentless.NODE, id).type("tcp").status(status).build();
        OwnedCheck check = new OwnedCheck(row, StoredChecks.encode(type));
        ClusterRegistration request =
                new ClusterRegistration("", id, service(id), List.of(check), true, TestServer.NO_TOKEN);
        assertThat(leader().call(AgentlessMethods.REGISTER, request)).isTrue();
    }

    /** Registers a node of the same name in the catalog, with a critical check that has a lease of ten seconds. */
    void registerNode(String id, boolean external) {
        registerNode(id, external, Duration.ofSeconds(10));
    }

    void registerNode(String id, boolean external, Duration lease) {
        HealthCheckDefinition definition = new HealthCheckDefinitionBuilder()
                .tcp(id)
                .interval(Duration.ofMillis(10))
                .deregisterCriticalServiceAfter(lease)
                .build();
        leader().call(
                        CatalogMethods.REGISTER,
                        new RegisterRequestBuilder()
                                .node(id)
                                .address("127.0.0.1")
                                .nodeMeta(Map.of("external-node", String.valueOf(external)))
                                .service(service(id))
                                .check(row(id, id)
                                        .status("critical")
                                        .definition(definition)
                                        .build())
                                .build());
    }

    void deregister(String node, String id) {
        leader().call(CatalogMethods.DEREGISTER, new DeregisterRequest("", node, id, "", "", TestServer.NO_TOKEN));
    }

    List<HealthCheck> checks() {
        return CatalogReads.checks(state(), Agentless.NODE);
    }

    HealthCheck check(String id) {
        HealthCheck owned = CatalogReads.check(state(), Agentless.NODE, id);
        return Objects.requireNonNull(owned == null ? CatalogReads.check(state(), id, id) : owned);
    }

    private static NodeService service(String id) {
        return new NodeServiceBuilder()
                .id(id)
                .service(id.replaceFirst("-.*", ""))
                .address("127.0.0.1")
                .build();
    }

    private static HealthCheckBuilder row(String node, String id) {
        return new HealthCheckBuilder().node(node).checkId(id).name(id).serviceId(id);
    }

    @Override
    public void close() {
        cluster.close();
    }
}
