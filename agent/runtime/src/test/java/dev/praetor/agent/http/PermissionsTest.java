package dev.praetor.agent.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.LocalComponents;
import dev.praetor.agent.acl.AclObserver;
import dev.praetor.agent.acl.AgentTokens;
import dev.praetor.agent.cache.AgentCache;
import dev.praetor.agent.config.UiConfig;
import dev.praetor.agent.definition.ConfiguredDefinitions;
import dev.praetor.agent.event.UserEvents;
import dev.praetor.agent.http.handler.agent.AgentDescription;
import dev.praetor.agent.http.handler.agent.AgentRoutes;
import dev.praetor.agent.http.handler.agent.ClusterApi;
import dev.praetor.agent.http.handler.agent.Leave;
import dev.praetor.agent.http.handler.agent.LocalApi;
import dev.praetor.agent.http.handler.event.EventEndpoints;
import dev.praetor.agent.http.handler.ui.UiEndpoints;
import dev.praetor.agent.local.DefinitionStore;
import dev.praetor.agent.local.Done;
import dev.praetor.agent.local.LocalState;
import dev.praetor.agent.local.NodeIdentity;
import dev.praetor.agent.local.Origin;
import dev.praetor.agent.local.SidecarSettings;
import dev.praetor.agent.sync.SyncSettings;
import dev.praetor.base.log.LogSystem;
import dev.praetor.base.metrics.ManualMetrics;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.SleepingTimers;
import dev.praetor.check.CheckSettings;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.RuleSet;
import dev.praetor.model.acl.rule.RulesException;
import dev.praetor.model.catalog.Coord;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.event.UserEvent;
import dev.praetor.model.event.UserEventEncoding;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;

/**
 * Tests every locally served endpoint over HTTP at each relevant access level, as listed in {@code permissions.txt}. An
 * endpoint without a row or without a guard fails the test. A token's secret is the text of its rules.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PermissionsTest {

    private static final Map<String, Integer> LEVELS = Map.of("deny", 0, "read", 1, "write", 2);
    private static final NodeIdentity NODE = new NodeIdentity("id", "n", "dc1", "127.0.0.1", Map.of(), Map.of(), null);

    private final SleepingTimers timers = new SleepingTimers("test-timers");
    private final ExecutorService blocking = Executors.newVirtualThreadPerTaskExecutor();
    private final Metrics metrics = ManualMetrics.create();
    private final HttpClient client = HttpClient.newHttpClient();
    private final LocalState state = new LocalState();
    private final UserEvents events = new UserEvents("n", state, timers, Runnable::run);
    private final Routes routes = new Routes();
    private final Router noLeader = new NoLeader();
    private final AgentCache cache = new AgentCache(noLeader, Clock.SYSTEM, timers, new Random(1), 10);
    private final LocalComponents local = new LocalComponents(
            NODE,
            state,
            CheckSettings.DEFAULTS,
            SyncSettings.DEFAULTS,
            SidecarSettings.DEFAULTS,
            DefinitionStore.NONE,
            noLeader,
            new AgentTokens(null),
            AclObserver.NONE,
            timers,
            Clock.SYSTEM,
            blocking,
            new Random(1),
            () -> 1);
    private HttpServer server;
    private LocalApi api;
    private String base;

    /** A line of the table. */
    private record Row(String request, String body, String rule, String access, String whenDenied, String extraRules) {

        static Row of(String line) {
            String[] cells = Stream.of(line.split("\\|", -1)).map(String::strip).toArray(String[]::new);
            return cells.length == 3
                    ? new Row(cells[0], cells[1], cells[2], "", "", "")
                    : new Row(cells[0], cells[1], cells[2], cells[3], cells[4], cells.length > 5 ? cells[5] : "");
        }

        boolean open() {
            return rule.equals("open");
        }

        String path() {
            return request.split(" ", -1)[1];
        }

        String resource() {
            return rule.split(" ", -1)[0].replace("_prefix", "");
        }

        String name() {
            return rule.contains(" ") ? rule.split(" ", -1)[1] : "";
        }
    }

    /** Fails every RPC. */
    private static final class NoLeader implements Router {
        @Override
        public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
            return Reply.failed(new RpcException(ErrorCode.NO_LEADER, "No cluster leader"));
        }
    }

    private static final class StandaloneAgent implements AgentDescription {

        private final Pools pools = Pools.standalone(member("n"), member("n.dc1"));

        private static Member member(String name) {
            return new Member(
                    name,
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                    Map.of(),
                    MemberStatus.ALIVE,
                    new Member.Versions(1, 5, 2, 2, 5, 4));
        }

        @Override
        public NodeIdentity node() {
            return NODE;
        }

        @Override
        public String primaryDatacenter() {
            return "dc1";
        }

        @Override
        public boolean server() {
            return true;
        }

        @Override
        public Pools pools() {
            return pools;
        }

        @Override
        public @Nullable Coord coordinate() {
            return null;
        }

        @Override
        public Reply<byte[]> debugConfig() {
            return Reply.of("{}".getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public SortedMap<String, SortedMap<String, String>> stats() {
            return new TreeMap<>();
        }

        @Override
        public Map.Entry<Integer, Integer> grpcPorts() {
            return Map.entry(0, 0);
        }
    }

    private static Reply<Permissions> permissions(String rules) {
        try {
            RuleSet set = RuleSet.parse(rules);
            return Reply.of(new Permissions(Authorizer.of(List.of(set), false), "a"));
        } catch (RulesException e) {
            throw new AssertionError(rules, e);
        }
    }

    @BeforeAll
    void start() throws IOException {
        LiveSettings settings = new LiveSettings(HttpSettings.defaults());
        Api servers = new Api(noLeader, cache, settings, "dc1", "n", () -> "");
        AclGuard guard = new AclGuard(PermissionsTest::permissions, servers.parameters()::token, "n");
        api = local.api(ClusterApi.off(servers), guard);
        AgentRoutes.registerLocal(routes, api);
        AgentRoutes.registerSelf(
                routes,
                api,
                new StandaloneAgent(),
                () -> Reply.of(Done.DONE),
                noLeader,
                null,
                new AgentTokens(null),
                metrics,
                (_, _) -> Reply.of(List.of()),
                new LogSystem(),
                blocking,
                new Leave.Action() {
                    @Override
                    public Reply<Done> leave() {
                        return Reply.of(Done.DONE);
                    }

                    @Override
                    public void left() {}
                },
                () -> {});
        EventEndpoints.register(routes, servers, events, guard);
        UiEndpoints.register(routes, servers, this::ui, blocking, guard, List.of("consul."));
        server = new HttpServer(routes, settings);
        base = "http://127.0.0.1:"
                + server.bind(new InetSocketAddress("127.0.0.1", 0)).getPort() + "/v1/";
        UserEvent event =
                new UserEvent("00000000-0000-0001-0000-000000000004", "deploy", null, "", "", "", UserEvent.VERSION, 0);
        events.deliver(1, "consul:event:deploy", UserEventEncoding.encode(event));
    }

    /** This server doubles as the metrics server and responds that the path does not exist. */
    private UiConfig ui() {
        return new UiConfig(
                true,
                "",
                "/ui/",
                "",
                List.of(),
                "",
                new UiConfig.MetricsProxy(base + "none", List.of(), List.of()),
                Map.of());
    }

    @AfterAll
    void stop() {
        server.close();
        local.close();
        cache.close();
        metrics.close();
        blocking.shutdownNow();
        timers.close();
        client.close();
    }

    private static List<Row> rows() throws IOException {
        try (InputStream in = Objects.requireNonNull(PermissionsTest.class.getResourceAsStream("permissions.txt"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(Row::of)
                    .toList();
        }
    }

    @Test
    void everyEndpointOfTheAgentHasAGuardAndARow() throws IOException {
        List<String> withRow = rows().stream()
                .map(row -> Objects.requireNonNull(
                                routes.find("/v1/" + row.path().replaceAll("\\?.*", "")))
                        .pattern())
                .toList();
        assertThat(routes.all())
                .filteredOn(route -> route.pattern().startsWith("/v1/agent/"))
                .allSatisfy(route -> {
                    assertThat(route.handler()).as(route.pattern()).isInstanceOf(AclGuard.Guarded.class);
                    assertThat(withRow).contains(route.pattern());
                });
        assertThat(routes.all())
                .filteredOn(route -> route.handler() instanceof AclGuard.Guarded)
                .extracting(Route::pattern)
                .allSatisfy(pattern -> assertThat(withRow).contains(pattern));
    }

    @TestFactory
    Stream<DynamicTest> enforcesEachAccessLevel() throws IOException {
        return rows().stream()
                .map(row -> DynamicTest.dynamicTest(
                        row.request() + " by " + row.rule() + ":" + row.access(), () -> check(row)));
    }

    private void check(Row row) throws IOException, InterruptedException {
        if (row.open()) {
            assertThat(outcome(row, "")).isEmpty();
            return;
        }
        for (String level : List.of("", "deny", "read", "write")) {
            boolean allowed = !level.isEmpty()
                    && Objects.requireNonNull(LEVELS.get(level)) >= Objects.requireNonNull(LEVELS.get(row.access()));
            for (String rules : rules(row, level)) {
                prepare();
                assertThat(outcome(row, rules + " " + row.extraRules()))
                        .as("%s with: %s", row, rules)
                        .isEqualTo(allowed ? "" : expected(row));
            }
        }
    }

    /** The exact-match rule and the prefix rule. */
    private static List<String> rules(Row row, String level) {
        if (level.isEmpty()) {
            return List.of("");
        }
        String body = " { policy = \"" + level + "\" }";
        if (row.rule().endsWith("_prefix")) {
            return List.of(row.rule() + " \"\"" + body);
        }
        if (row.name().isEmpty()) {
            return List.of(row.resource() + " = \"" + level + "\"");
        }
        return List.of(
                row.resource() + " \"" + row.name() + "\"" + body,
                row.resource() + "_prefix \"" + row.name().charAt(0) + "\"" + body);
    }

    private static String expected(Row row) {
        if (row.whenDenied().equals("hidden")) {
            return "hidden";
        }
        String name = row.whenDenied().contains(": ") ? row.whenDenied().split(": ", -1)[1] : row.name();
        String reason = row.whenDenied().equals("code")
                ? ", which is required because \"envoy_tracing_json\" can run code in Envoy"
                : "";
        return "Permission denied: token with AccessorID 'a' lacks permission '" + row.resource() + ":" + row.access()
                + "'" + (name.isEmpty() ? "" : " on \"" + name + "\"") + reason;
    }

    /** Returns an empty string if the request is allowed, otherwise the error or a note that results were filtered. */
    private String outcome(Row row, String rules) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(base + row.path()))
                .method(row.request().split(" ", -1)[0], HttpRequest.BodyPublishers.ofString(row.body()))
                .header("X-Consul-Token", rules.isBlank() ? "key \"\" { policy = \"deny\" }" : rules)
                .build();
        HttpResponse<InputStream> response = client.send(request, HttpResponse.BodyHandlers.ofInputStream());
        try (InputStream body = response.body()) {
            if (response.statusCode() == 403) {
                return new String(body.readAllBytes(), StandardCharsets.UTF_8);
            }
        }
        return response.headers()
                .firstValue("X-Consul-Results-Filtered-By-Acls")
                .map(yes -> "hidden")
                .orElse("");
    }

    /** Restores exactly the objects that the rows refer to, because earlier rows may have changed them. */
    private void prepare() {
        List.copyOf(state.snapshot().checks().keySet()).forEach(api.registrar()::deregisterCheck);
        List.copyOf(state.snapshot().services().keySet()).forEach(api.registrar()::deregisterService);
        service(Map.of("name", "web", "id", "w1", "check", Map.of("id", "c1", "ttl", "1h")));
        service(Map.of("name", "api", "id", "a1"));
        api.registrar()
                .registerCheck(
                        ConfiguredDefinitions.check(Map.of("id", "c2", "name", "c2", "ttl", "1h")), "", Origin.API);
    }

    private void service(Map<String, Object> definition) {
        api.registrar().registerService(ConfiguredDefinitions.service(definition), "", Origin.API, true);
    }
}
