package dev.praetor.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.agent.acl.AclObserver;
import dev.praetor.agent.acl.AgentTokens;
import dev.praetor.agent.acl.LocalPermissions;
import dev.praetor.agent.cache.AgentCache;
import dev.praetor.agent.http.AclGuard;
import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.HttpServer;
import dev.praetor.agent.http.HttpSettings;
import dev.praetor.agent.http.HttpTimeouts;
import dev.praetor.agent.http.LiveSettings;
import dev.praetor.agent.http.Routes;
import dev.praetor.agent.http.events.EventStreams;
import dev.praetor.agent.http.handler.ServerEndpoints;
import dev.praetor.agent.http.handler.agent.AgentRoutes;
import dev.praetor.agent.http.handler.agent.ClusterApi;
import dev.praetor.agent.http.handler.leaf.AgentConnectEndpoints;
import dev.praetor.agent.http.handler.ui.UiEndpoints;
import dev.praetor.agent.local.DefinitionStore;
import dev.praetor.agent.local.FileStore;
import dev.praetor.agent.local.LocalState;
import dev.praetor.agent.local.NodeIdentity;
import dev.praetor.agent.local.SidecarSettings;
import dev.praetor.agent.stream.ServiceReads;
import dev.praetor.agent.sync.SyncSettings;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.SleepingTimers;
import dev.praetor.check.CheckSettings;
import dev.praetor.model.intention.IntentionDefault;
import dev.praetor.model.operator.AutopilotConfig;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.protocol.settings.ConnectSettings;
import dev.praetor.protocol.settings.HistorySettings;
import dev.praetor.protocol.settings.QueryTimes;
import dev.praetor.server.ServerNode;
import dev.praetor.server.settings.PrimarySettings;
import dev.praetor.server.settings.ServerSettings;
import dev.praetor.server.settings.ServerTimings;
import dev.praetor.server.watch.WatchSettings;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The service and check HTTP endpoints, backed by an in-memory server (http-api.md 2.2). */
class AgentEndpointsTest {

    private static final String ID = "11111111-2222-3333-4444-555555555555";

    @TempDir
    Path directory;

    private final SleepingTimers timers = new SleepingTimers("test-timers");
    private final ExecutorService blocking = Executors.newVirtualThreadPerTaskExecutor();
    private final RandomGenerator random = () -> ThreadLocalRandom.current().nextLong();
    private final HttpClient client = HttpClient.newHttpClient();
    private final NodeIdentity node = new NodeIdentity(ID, "n", "dc1", "127.0.0.1", Map.of(), Map.of(), null);
    private final LiveSettings settings = new LiveSettings(HttpSettings.defaults());
    private final AclGuard guard = new AclGuard(LocalPermissions.OFF, request -> "", "n");
    private ServerNode server;
    private AgentCache cache;
    private LocalComponents local;
    private HttpServer http;
    private String base;

    @BeforeEach
    void start() throws Exception {
        server = ServerNode.start(
                new ServerSettings(
                        "dc1",
                        PrimarySettings.forPrimary("dc1"),
                        "n",
                        ID,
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
                        HistorySettings.IN_MEMORY),
                timers,
                (message, cause) -> {});
        cache = new AgentCache(ServiceReads.markingStreamed(server.router()), Clock.SYSTEM, timers, random, 100);
        local = newComponents(DefinitionStore.NONE);
        local.start(local.load(List.of(), List.of()), List.of());
        Api api = new Api(server.router(), cache, settings, "dc1", "n", () -> "");
        Routes routes = new Routes();
        ServerEndpoints.register(routes, api, guard, new EventStreams(api, timers, blocking), _ -> "n");
        UiEndpoints.register(
                routes,
                api,
                () -> {
                    throw new AssertionError("no test uses the metrics proxy");
                },
                blocking,
                guard,
                List.of("consul."));
        AgentRoutes.registerLocal(routes, local.api(ClusterApi.off(api), guard));
        AgentConnectEndpoints.register(
                routes,
                api,
                guard,
                (_, _, _) -> {
                    throw new AssertionError("no test reads a leaf certificate");
                },
                () -> new IntentionDefault(true, "no intention"));
        http = new HttpServer(routes, new LiveSettings(HttpSettings.defaults()));
        base = "http://127.0.0.1:"
                + http.bind(new InetSocketAddress("127.0.0.1", 0)).getPort() + "/v1/";
    }

    private LocalComponents newComponents(DefinitionStore store) {
        return new LocalComponents(
                node,
                new LocalState(),
                CheckSettings.DEFAULTS,
                SyncSettings.DEFAULTS,
                SidecarSettings.DEFAULTS,
                store,
                server.router(),
                new AgentTokens(null),
                AclObserver.NONE,
                timers,
                Clock.SYSTEM,
                blocking,
                random,
                () -> 1);
    }

    @AfterEach
    void stop() {
        http.close();
        local.close();
        cache.close();
        server.close();
        blocking.close();
        timers.close();
        client.close();
    }

    private HttpResponse<String> put(String path, String body) {
        return send(HttpRequest.newBuilder(URI.create(base + path)).PUT(HttpRequest.BodyPublishers.ofString(body)));
    }

    private HttpResponse<String> get(String path) {
        return send(HttpRequest.newBuilder(URI.create(base + path)));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        return client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
    }

    private CompletableFuture<HttpResponse<String>> wait(String path) {
        return client.sendAsync(
                HttpRequest.newBuilder(URI.create(base + path)).build(), HttpResponse.BodyHandlers.ofString());
    }

    private void reload(boolean useCache, QueryTimes queryTimes) {
        HttpSettings defaults = HttpSettings.defaults();
        settings.replace(new HttpSettings(
                defaults.responseHeaders(),
                defaults.blockEndpoints(),
                defaults.allowWriteFrom(),
                defaults.maxHeaderBytes(),
                useCache,
                defaults.discoveryMaxStale(),
                defaults.kvMaxValueSize(),
                defaults.txnMaxRequestLength(),
                defaults.maxConnectionsPerClient(),
                defaults.handshakeTimeout(),
                defaults.alwaysPretty(),
                defaults.unprintableFilter(),
                defaults.defaultAclPolicy(),
                defaults.translateWanAddresses(),
                queryTimes,
                defaults.hosts(),
                HttpTimeouts.NONE,
                0,
                0));
    }

    private String hash(String service) {
        return get("agent/service/" + service)
                .headers()
                .firstValue("X-Consul-ContentHash")
                .orElseThrow();
    }

    @Test
    void syncsAServiceToTheCatalogBeforeResponding() {
        assertThat(put("agent/service/register", "{\"Name\":\"web\",\"Check\":{\"TTL\":\"1h\"}}")
                        .statusCode())
                .isEqualTo(200);
        assertThat(get("health/service/web").body()).contains("\"CheckID\":\"service:web\"", "\"Status\":\"critical\"");
        assertThat(put("agent/check/pass/service:web?note=fine", "").statusCode())
                .isEqualTo(200);
        assertThat(get("health/service/web?passing").body()).contains("\"Output\":\"fine\"");
        assertThat(put("agent/service/deregister/web", "").statusCode()).isEqualTo(200);
        assertThat(get("health/service/web").body()).isEqualTo("[]");
    }

    @Test
    void localHealthDistinguishesEmptyTagsFromOmittedOnes() {
        put("agent/service/register", "{\"Name\":\"web\",\"Tags\":[],\"Check\":{\"TTL\":\"1h\"}}");
        put("agent/service/register", "{\"Name\":\"db\",\"Check\":{\"TTL\":\"1h\"}}");
        assertThat(get("agent/health/service/id/web").body()).contains("\"ServiceTags\":[]");
        assertThat(get("agent/health/service/name/db").body()).contains("\"ServiceTags\":null");
    }

    @Test
    void syncsASidecarWithCentralConfigurationAndFollowsChanges() {
        put("config", "{\"Kind\":\"proxy-defaults\",\"Name\":\"global\",\"Mode\":\"transparent\"}");
        put("agent/service/register", "{\"Name\":\"web\",\"Port\":80,\"Connect\":{\"SidecarService\":{}}}");
        assertThat(get("health/connect/web").body())
                .contains("\"Mode\":\"transparent\"", "\"240.0.0.1\"", "Connect Sidecar Listening");

        put("config", "{\"Kind\":\"service-defaults\",\"Name\":\"web\",\"Protocol\":\"grpc\"}");
        await().until(() -> get("catalog/connect/web").body().contains("\"protocol\":\"grpc\""));

        send(HttpRequest.newBuilder(URI.create(base + "config/proxy-defaults/global"))
                .DELETE());
        await().until(() -> !get("catalog/connect/web").body().contains("transparent"));

        put("agent/service/deregister/web", "");
        assertThat(get("catalog/connect/web").body()).isEqualTo("[]");
        assertThat(get("agent/services").body()).isEqualTo("{}");
    }

    @Test
    void assignsManualVirtualIps() {
        put("config", "{\"Kind\":\"service-defaults\",\"Name\":\"web\"}");
        assertThat(put("internal/service-virtual-ip", "{\"Service\":\"web\",\"ManualVIPs\":[\"10.0.0.1\"]}")
                        .body())
                .isEqualTo("{\"Found\":true,\"UnassignedFrom\":null}");
        assertThat(assignVirtualIps("web", "10.0.0")).isEqualTo("\"10.0.0\" is not a valid IPv4 address");
        assertThat(assignVirtualIps("web", "fe80::1%lo")).isEqualTo("\"fe80::1%lo\" is not a valid IPv6 address");
    }

    @Test
    void aManualIpv6AddressHasOneSpellingAndOneOwner() {
        put("config", "{\"Kind\":\"service-defaults\",\"Name\":\"web\"}");
        put("config", "{\"Kind\":\"service-defaults\",\"Name\":\"api\"}");

        assignVirtualIps("web", "FD86:0::0007", "fd86::7", "::ffff:10.0.0.1");

        assertThat(get("discovery-chain/web").body()).contains("\"ManualVirtualIPs\":[\"10.0.0.1\",\"fd86::7\"]");
        assertThat(assignVirtualIps("api", "fd86:0:0:0:0:0:0:7")).contains("\"Name\":\"web\"");
        assertThat(get("discovery-chain/web").body()).contains("\"ManualVirtualIPs\":[\"10.0.0.1\"]");
    }

    private String assignVirtualIps(String service, String... addresses) {
        String request =
                "{\"Service\":\"%s\",\"ManualVIPs\":[\"%s\"]}".formatted(service, String.join("\",\"", addresses));
        return put("internal/service-virtual-ip", request).body();
    }

    /** Patroni does this during a failover. */
    @Test
    void syncsLocalTagChangesDespiteTagOverride() {
        for (String role : List.of("replica", "master")) {
            put("agent/service/register", "{\"Name\":\"db\",\"EnableTagOverride\":true,\"Tags\":[\"" + role + "\"]}");
            assertThat(get("catalog/service/db?tag=" + role).body()).contains("\"ServiceTags\":[\"" + role + "\"]");
        }
    }

    /** The agent's default wait applies instead of the server's, because the agent must know the timeout. */
    @Test
    void blockingQueryUsesTheConfiguredDefaultWait() {
        reload(true, new QueryTimes(Duration.ofMillis(50), Duration.ofMillis(100)));
        assertThat(get("health/service/none?index=1").body()).isEqualTo("[]");
        assertThat(get("health/service/none?index=1&wait=1h").body()).isEqualTo("[]");
        put("agent/service/register", "{\"Name\":\"web\"}");
        assertThat(get("agent/service/web?hash=" + hash("web")).statusCode()).isEqualTo(200);
    }

    @Test
    void blocksUntilTheServiceHashChanges() throws Exception {
        put("agent/service/register", "{\"Name\":\"web\"}");
        put("agent/service/register", "{\"Name\":\"other\"}");
        String initialHash = hash("web");
        CompletableFuture<HttpResponse<String>> waiting = wait("agent/service/web?hash=" + initialHash);
        put("agent/service/register", "{\"Name\":\"other\",\"Port\":1}");
        put("agent/service/register", "{\"Name\":\"web\",\"Tags\":[\"new\"]}");
        HttpResponse<String> woken = waiting.get();
        assertThat(woken.body()).contains("\"Tags\":[\"new\"]");
        assertThat(woken.headers().firstValue("X-Consul-ContentHash").orElseThrow())
                .isNotEqualTo(initialHash);

        CompletableFuture<HttpResponse<String>> last = wait("agent/service/web?hash=" + hash("web"));
        put("agent/service/deregister/web", "");
        assertThat(last.get().statusCode()).isEqualTo(404);
        assertThat(last.get().body()).isEqualTo("unknown service ID: web");
    }

    @Test
    void blocksOnlyWhenTheHashMatches() {
        put("agent/service/register", "{\"Name\":\"web\"}");
        assertThat(get("agent/service/web?hash=zzz").statusCode()).isEqualTo(200);
        String initialHash = hash("web");
        HttpResponse<String> same = get("agent/service/web?wait=50ms&hash=" + initialHash);
        assertThat(same.headers().firstValue("X-Consul-ContentHash")).hasValue(initialHash);
        assertThat(get("agent/service/web?wait=bad").body()).isEqualTo("Invalid wait time");
    }

    @Test
    @Tag("slow")
    void checkTracksTargetAvailability() throws Exception {
        try (ServerSocket target = new ServerSocket(0)) {
            put(
                    "agent/service/register",
                    "{\"Name\":\"web\",\"Check\":{\"TCP\":\"127.0.0.1:" + target.getLocalPort()
                            + "\",\"Interval\":\"1s\"}}");
            await().untilAsserted(() ->
                    assertThat(get("health/service/web?passing").body()).contains("Success"));
        }
        await().untilAsserted(() ->
                assertThat(get("health/service/web?passing").body()).isEqualTo("[]"));
        assertThat(get("agent/health/service/id/web?format=text").statusCode()).isEqualTo(503);
    }

    @Test
    void anAliasFollowsItsService() {
        put("agent/service/register", "{\"Name\":\"web\",\"Check\":{\"TTL\":\"1h\",\"Status\":\"passing\"}}");
        put("agent/service/register", "{\"Name\":\"front\",\"Check\":{\"AliasService\":\"web\"}}");
        await().untilAsserted(() -> assertThat(
                        get("agent/health/service/id/front?format=text").body())
                .isEqualTo("passing"));
        put("agent/check/fail/service:web?note=broken", "");
        await().untilAsserted(() -> assertThat(get("agent/checks").body())
                .contains("Aliased check \\\"Service 'web' check\\\" failing: broken"));
    }

    @Test
    void apiRegistrationsSurviveARestart() {
        FileStore store = new FileStore(directory);
        LocalComponents first = newComponents(store);
        first.start(first.load(List.of(), List.of()), List.of());
        Api api = new Api(server.router(), cache, new LiveSettings(HttpSettings.defaults()), "dc1", "n", () -> "");
        var registrar = first.api(ClusterApi.off(api), guard).registrar();
        var done = new CompletableFuture<>();
        registrar.nodeMaintenance(true, "why", "").whenDone(done::complete);
        done.join();
        first.close();
        store.close();

        try (FileStore reopened = new FileStore(directory)) {
            LocalComponents second = newComponents(reopened);
            second.start(second.load(List.of(), List.of()), List.of());
            assertThat(second.api(ClusterApi.off(api), guard).state().snapshot().checks())
                    .containsOnlyKeys("_node_maintenance");
            second.close();
        }
    }

    /** Row 74 and semantics.md, end of section 1. */
    @Test
    void cachedReadsReflectChanges() {
        put("agent/service/register", "{\"Name\":\"web\",\"ID\":\"w1\"}");
        await().untilAsserted(
                        () -> assertThat(get("catalog/service/web").body()).contains("\"w1\""));
        HttpResponse<String> first = get("catalog/service/web?cached");
        assertThat(first.headers().firstValue("X-Cache")).hasValue("MISS");
        assertThat(first.headers().firstValue("Age")).isEmpty();
        HttpResponse<String> second = get("catalog/service/web?cached");
        assertThat(second.headers().firstValue("X-Cache")).hasValue("HIT");
        assertThat(second.headers().firstValue("Age")).hasValue("0");
        assertThat(second.headers().firstValue("X-Consul-Knownleader")).hasValue("true");
        assertThat(second.body()).isEqualTo(get("catalog/service/web").body());
        String index = second.headers().firstValue("X-Consul-Index").orElseThrow();
        CompletableFuture<HttpResponse<String>> later = wait("catalog/service/web?cached&wait=60s&index=" + index);
        put("agent/service/register", "{\"Name\":\"web\",\"ID\":\"w2\"}");
        assertThat(later.join().body()).contains("\"w2\"");
        await().untilAsserted(() ->
                assertThat(get("catalog/service/web?cached").body()).contains("\"w2\""));
        assertThat(cache.size()).isEqualTo(1);
    }

    /** Consul's CVE-2026-19014: each new target added a cache entry although the cache was disabled. */
    @Test
    void meshEndpointsUseTheCacheOnlyIfItIsEnabled() {
        await().until(() -> get("connect/ca/roots").body().contains("BEGIN CERTIFICATE"));
        String body = "{\"Target\":\"db\",\"ClientCertURI\":\"spiffe://a.consul/ns/default/dc/dc1/svc/web\"}";
        HttpRequest.Builder authorize = HttpRequest.newBuilder(URI.create(base + "agent/connect/authorize"))
                .POST(HttpRequest.BodyPublishers.ofString(body));

        for (boolean useCache : new boolean[] {false, true}) {
            reload(useCache, HttpSettings.defaults().queryTimes());
            assertThat(send(authorize).body()).contains("\"Authorized\":true");
            assertThat(get("agent/connect/ca/roots").body()).contains("BEGIN CERTIFICATE");
            assertThat(cache.size()).isEqualTo(useCache ? 2 : 0);
        }
    }

    /** Semantics.md 1.12. */
    @Test
    void reportsStreamingBackendForCachedHealth() {
        for (String cache : new String[] {"MISS", "HIT"}) {
            HttpResponse<String> response = get("health/service/none?cached&stale");
            assertThat(response.headers().firstValue("X-Cache")).hasValue(cache);
            assertThat(response.headers().firstValue("X-Consul-Query-Backend")).hasValue("streaming");
            assertThat(response.headers().firstValue("X-Consul-Knownleader")).hasValue("false");
            assertThat(response.headers().firstValue("X-Consul-Effective-Consistency"))
                    .hasValue("stale");
        }
        HttpResponse<String> near = get("health/service/none?cached&near=_agent");
        assertThat(near.headers().firstValue("X-Cache")).hasValue("MISS");
        assertThat(near.headers().firstValue("X-Consul-Query-Backend")).hasValue("blocking-query");
    }
}
