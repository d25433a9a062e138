package dev.praetor.agent.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.agent.acl.LocalPermissions;
import dev.praetor.agent.http.JsonLists;
import dev.praetor.agent.limit.Calls;
import dev.praetor.agent.limit.RateLimit;
import dev.praetor.base.Lists;
import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.metrics.ManualMetrics;
import dev.praetor.base.protobuf.MessageWriter;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.base.time.SleepingTimers;
import dev.praetor.build.SeedSource;
import dev.praetor.grpc.Methods;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.grpc.http2.GrpcLimits;
import dev.praetor.grpc.http2.GrpcPort;
import dev.praetor.grpc.registry.ServerMethods;
import dev.praetor.grpc.subscribe.LeaderContact;
import dev.praetor.grpc.subscribe.Subscribe;
import dev.praetor.model.acl.ACLLink;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLPolicyBuilder;
import dev.praetor.model.acl.ACLPolicySetRequest;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBuilder;
import dev.praetor.model.acl.ACLTokenDeleteRequest;
import dev.praetor.model.acl.ACLTokenSetRequest;
import dev.praetor.model.catalog.CheckServiceNodeCodec;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.model.catalog.ServicePolicy;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntryBuilder;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.operator.AutopilotConfig;
import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.DeregisterRequest;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.QueryMetaBuilder;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.ConfigMethods;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.MethodRouter;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.TxnMethods;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.protocol.settings.ConnectSettings;
import dev.praetor.protocol.settings.HistorySettings;
import dev.praetor.protocol.settings.QueryTimes;
import dev.praetor.rpc.Loops;
import dev.praetor.rpc.PortProtocol;
import dev.praetor.rpc.RpcObserver;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.TransportSecurity;
import dev.praetor.rpc.client.Dialer;
import dev.praetor.rpc.port.PortLimits;
import dev.praetor.rpc.port.PortServices;
import dev.praetor.rpc.port.ServerPort;
import dev.praetor.server.ServerNode;
import dev.praetor.server.route.MsgpackRouter;
import dev.praetor.server.settings.PrimarySettings;
import dev.praetor.server.settings.ServerSettings;
import dev.praetor.server.settings.ServerTimings;
import dev.praetor.server.watch.WatchSettings;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Local reads against a real server with ACLs. Only the agent's clock is manual. */
@Tag("slow")
final class LocalReadsTest {

    private static final String ROOT = "11111111-1111-1111-1111-111111111111";
    private static final WriteRequest AS_ROOT = new WriteRequest(ROOT);
    private static final String READ_ALL =
            "service_prefix \"\" { policy = \"read\" } node_prefix \"\" { policy = \"read\" }";
    private static final String READ_ONE_NODE =
            "service_prefix \"\" { policy = \"read\" } node \"a\" { policy = \"read\" }";
    private static final List<String> NODES = List.of("a", "B", "c", "a-1");

    private final SleepingTimers serverTimers = new SleepingTimers("test-timers");
    private final ManualClock clock = new ManualClock();
    private final ManualTimers timers = new ManualTimers(clock);
    private final Loops loops = Loops.create(1);
    private final HeapPool memory = HeapPool.of(HeapShare.FOLLOWED_SERVICES, 10_000_000);
    private final Queue<QueryOptions> sentReads = new ConcurrentLinkedQueue<>();
    private final Queue<String> denied = new ConcurrentLinkedQueue<>();

    /** Whether the server's streams have stopped sending. */
    private volatile boolean lagging;

    private volatile boolean frozen;

    /** Whether reads are denied while their streams continue, as on Consul's servers for the anonymous token. */
    private volatile boolean denying;

    /** If set, the response of the lagging follower that gets the stale health queries. */
    private volatile @Nullable IndexedCheckServiceNodes onFollower;

    /** Whether the server responds to a denied read with an empty result, as older Consul servers do. */
    private volatile boolean hidesDenials;

    /** If set, the server reports its leader contact only over RPC, as Consul does. */
    private volatile @Nullable QueryMeta consulContact;

    private ServerNode node;
    private Router server;
    private ServerPort port;
    private StreamedHealth streams;
    private Router local;
    private Router dns;
    private ClientReads.Context agent;

    @BeforeEach
    void start() throws IOException {
        node = ServerNode.start(settings(), serverTimers, (_, _) -> {});
        server = new MsgpackRouter(node.router());
        Subscribe subscribe = new Subscribe(node.admission(), node.watches());
        Methods methods = new Methods.Builder()
                .add(ServerMethods.SUBSCRIBE, (request, responder) -> {
                    boolean asksForContact =
                            Arrays.equals(MessageWriter.frame(request.message()), LeaderContact.request());
                    if (asksForContact && consulContact != null) {
                        responder.end(new Status(
                                Code.INVALID_ARGUMENT, "either WildcardSubject or NamedSubject.Key is required"));
                    } else if (!frozen) {
                        subscribe.call(request, asksForContact ? responder : mayLag(responder));
                    }
                })
                .build();
        PortServices services = new PortServices((_, _, _) -> Reply.of(new byte[0]))
                .takeover(PortProtocol.GRPC, new GrpcPort(methods, GrpcLimits.DEFAULT));
        port = new ServerPort(loops, services, () -> PortLimits.DEFAULT, TransportSecurity.PLAIN, RpcObserver.NONE);
        ServerAddress address = new ServerAddress("dc1", "s1", port.bind(new InetSocketAddress("127.0.0.1", 0)), false);
        Router recording = new Router() {
            @Override
            @SuppressWarnings("unchecked")
            public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
                if (request instanceof ServiceSpecificRequest read) {
                    sentReads.add(read.options());
                    if (denying) {
                        return Reply.failed(new RpcException(ErrorCode.PERMISSION_DENIED, "Permission denied"));
                    }
                    if (onFollower != null && read.options().allowStale()) {
                        return Reply.of(new RpcResponse<>((R) onFollower, Encodings.NONE));
                    }
                }
                // Over the network, only a write that asks for its index gets it.
                boolean wantsIndex = request instanceof AddressedWrite write
                        && write.writeRequest().reportIndex() != null;
                return server.call(method, request, caller)
                        .otherwise(cause -> hidesDenials
                                ? Reply.of(new RpcResponse<>(method.replyCodec().zero(), Encodings.NONE))
                                : Reply.failed(cause))
                        .map(response -> wantsIndex ? response : new RpcResponse<>(response.value(), Encodings.NONE));
            }
        };
        Random random = new Random(1);
        SeenIndexes seen = new SeenIndexes("dc1", clock);
        Calls calls = new Calls(recording, () -> RateLimit.UNLIMITED, ManualMetrics.create(), clock);
        MethodRouter remote = new MethodRouter(calls);
        streams = new StreamedHealth(
                remote.handlerOf(HealthMethods.SERVICE_NODES),
                new ServerStreams(new Dialer(loops, TransportSecurity.PLAIN), () -> address),
                _ -> true,
                "dc1",
                QueryTimes.DEFAULT,
                timers,
                random,
                memory);
        agent = new ClientReads.Context(
                "dc1", LocalPermissions.OFF, ManualMetrics.create(clock, timers), clock, timers, random);
        streams.onState((key, state) -> seen.note(key, state.index(), state.instances()));
        LocalReads reads =
                new LocalReads(streams, _ -> Reply.of(Objects.requireNonNull(consulContact)), agent, seen, denied::add);
        List.of(seen, reads).forEach(calls::observe);
        local = remote.with(HealthMethods.SERVICE_NODES, _ -> reads::call);
        dns = remote.with(HealthMethods.SERVICE_NODES, _ -> reads::callForDns);
        until(() -> describe(server, query("web", ROOT).build(), true).startsWith("["));
        register(server, "a", "web", "passing");
    }

    private static ServerSettings settings() {
        return new ServerSettings(
                "dc1",
                PrimarySettings.forPrimary("dc1"),
                "server",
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
                new AclSettings(
                        true, false, "extend-cache", false, ROOT, UnaryOperator.identity(), Duration.ofMinutes(1)),
                ServerTimings.DEFAULT,
                WatchSettings.DEFAULT,
                List.of(),
                ConnectSettings.DEFAULT,
                HistorySettings.IN_MEMORY);
    }

    private Responder mayLag(Responder responder) {
        return (Responder) Proxy.newProxyInstance(
                Responder.class.getClassLoader(),
                new Class<?>[] {Responder.class},
                (_, method, arguments) ->
                        lagging && method.getName().equals("send") ? null : method.invoke(responder, arguments));
    }

    @AfterEach
    void allMemoryIsReleased() {
        streams.close();
        port.close();
        loops.close();
        node.close();
        serverTimers.close();
        assertThat(memory.reserved()).isZero();
    }

    private static void until(Callable<Boolean> condition) {
        await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(2))
                .until(condition);
    }

    private static <Q, R> Outcome<RpcResponse<R>> outcome(Router router, Method<Q, R> method, Q request) {
        CompletableFuture<Outcome<RpcResponse<R>>> result = new CompletableFuture<>();
        router.call(method, request, Caller.SELF).whenDone(result::complete);
        return result.orTimeout(1, TimeUnit.MINUTES).join();
    }

    private static <Q, R> R call(Router router, Method<Q, R> method, Q request) {
        return switch (outcome(router, method, request)) {
            case Outcome.Success<RpcResponse<R>>(RpcResponse<R> response) -> response.value();
            case Outcome.Failure<RpcResponse<R>>(Throwable cause) -> throw new AssertionError(cause);
        };
    }

    private static <Q, R> void write(Router router, Method<Q, R> method, String fields) {
        String json = ("{" + fields + ", 'Token': '" + ROOT + "'}").replace('\'', '"');
        call(
                router,
                method,
                JsonReader.decode(json.getBytes(StandardCharsets.UTF_8), method.requestCodec(), JsonMode.LENIENT));
    }

    private static void register(Router router, String node, String service, String status) {
        write(router, CatalogMethods.REGISTER, """
            'Node': '%1$s', 'Address': '10.0.0.1', 'Service': {'ID': '%2$s', 'Service': '%2$s'},
            'Check': {'Node': '%1$s', 'CheckID': '%2$s', 'Name': 'up', 'ServiceID': '%2$s', 'Status': '%3$s'}\
            """.formatted(node, service, status));
    }

    private ACLPolicy setPolicy(String id, String name, String rules) {
        ACLPolicy policy = new ACLPolicyBuilder().id(id).name(name).rules(rules).build();
        return call(server, AclMethods.POLICY_SET, new ACLPolicySetRequest(policy, "", AS_ROOT));
    }

    private ACLToken token(ACLPolicy policy) {
        ACLToken token = new ACLTokenBuilder()
                .policies(List.of(new ACLLink(policy.id(), "")))
                .build();
        return call(server, AclMethods.TOKEN_SET, new ACLTokenSetRequest(token, true, "", AS_ROOT));
    }

    private static QueryOptionsBuilder stale(String token) {
        return new QueryOptionsBuilder().token(token).allowStale(true).maxStaleDuration(Duration.ofDays(1));
    }

    private static ServiceSpecificRequestBuilder query(String service, String token) {
        return new ServiceSpecificRequestBuilder()
                .serviceName(service)
                .options(stale(token).build());
    }

    /** Returns what an HTTP client or a DNS client can see of a response, except for the last contact. */
    private static String describe(Router router, ServiceSpecificRequest request, boolean overHttp) {
        return switch (outcome(router, HealthMethods.SERVICE_NODES, request)) {
            case Outcome.Failure<RpcResponse<IndexedCheckServiceNodes>>(Throwable cause) ->
                "error: " + cause.getMessage();
            case Outcome.Success<RpcResponse<IndexedCheckServiceNodes>>(
                    RpcResponse<IndexedCheckServiceNodes> response) -> {
                IndexedCheckServiceNodes found = response.value();
                if (!overHttp) {
                    yield Lists.orEmpty(found.nodes()).stream()
                            .map(each -> List.of(
                                            each.node().node(),
                                            each.node().address(),
                                            each.service().id(),
                                            each.service().port())
                                    .toString())
                            .sorted()
                            .toList()
                            .toString();
                }
                byte[] json =
                        JsonLists.encode(found.nodes(), CheckServiceNodeCodec.INSTANCE, JsonLists::withEmptyDefaults);
                yield new String(json, StandardCharsets.UTF_8)
                        + QueryMetaBuilder.from(found.meta())
                                .lastContact(Duration.ZERO)
                                .build();
            }
        };
    }

    /** Returns whether a read is served without any RPC. */
    private boolean isLocal(Router router, ServiceSpecificRequest request) {
        sentReads.clear();
        outcome(router, HealthMethods.SERVICE_NODES, request);
        return sentReads.isEmpty();
    }

    private void warm(Router router, ServiceSpecificRequest request) {
        until(() -> {
            timers.advance(Duration.ofMillis(50));
            return isLocal(router, request);
        });
    }

    @ParameterizedTest
    @SeedSource(count = 2)
    void localReadsEqualStaleReadsFromTheServer(long seed) {
        Random random = new Random(seed);
        ACLPolicy changing = setPolicy("", "changing", READ_ALL);
        String changingToken = token(changing).secretId();
        String proxiesOnly = "service_prefix \"proxy\" { policy = \"read\" } node_prefix \"\" { policy = \"read\" }";
        List<String> tokens = List.of(
                ROOT,
                ROOT,
                ROOT,
                changingToken,
                token(setPolicy("", "narrow", READ_ONE_NODE)).secretId(),
                token(setPolicy("", "proxies", proxiesOnly)).secretId(),
                "");
        for (int step = 0; step < 40; step++) {
            if (random.nextInt(10) == 0) {
                boolean all = random.nextBoolean();
                setPolicy(changing.id(), "changing", all ? READ_ALL : READ_ONE_NODE);
                timers.advance(Duration.ofSeconds(10));
            }
            change(random, random.nextInt(10) == 0 ? local : server);
            timers.advance(Duration.ofSeconds(1));
            // Without this, the test would also pass if every read went to the server.
            ServiceSpecificRequest web = query("web", ROOT).build();
            warm(dns, web);
            for (int read = 0; read < 25; read++) {
                ServiceSpecificRequest request = randomQuery(random, pick(random, tokens));
                boolean overHttp = random.nextBoolean();
                Router router = overHttp ? local : dns;
                String expected = describe(server, request, overHttp);
                await().pollInSameThread()
                        .pollDelay(Duration.ZERO)
                        .pollInterval(Duration.ofMillis(2))
                        .untilAsserted(() ->
                                assertThat(describe(router, request, overHttp)).isEqualTo(expected));
            }
        }
    }

    private static <T> T pick(Random random, List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    private void change(Random random, Router router) {
        String name = pick(random, NODES);
        String id = pick(random, List.of("web", "Web-2", "proxy"));
        String maps = pick(random, List.of("null", "{}", "{'k': 'v'}"));
        String status = pick(random, List.of("passing", "warning", "critical"));
        switch (random.nextInt(8)) {
            case 0 ->
                write(
                        router,
                        CatalogMethods.DEREGISTER,
                        "'Node': '%s', 'ServiceID': '%s'".formatted(name, pick(random, List.of(id, id, ""))));
            case 1 -> write(router, CatalogMethods.REGISTER, """
                'Node': '%1$s', 'Address': '10.0.0.2', 'SkipNodeUpdate': true,
                'Check': {'Node': '%1$s', 'CheckID': 'node', 'Name': 'node', 'Status': '%2$s'}\
                """.formatted(name, status));
            case 2 -> {
                ServiceConfigEntry entry = new ServiceConfigEntryBuilder()
                        .kind(ServiceConfigEntry.KIND)
                        .name("web")
                        .meta(Map.of(ServicePolicy.PROTECT_THRESHOLD, pick(random, List.of("0.1", "0.6", "1"))))
                        .build();
                call(router, ConfigMethods.APPLY, new ConfigEntryRequest("dc1", "upsert", entry, AS_ROOT));
            }
            default -> {
                String kind = id.equals("proxy")
                        ? "'Service': 'proxy', 'Kind': 'connect-proxy', 'Proxy': {'DestinationServiceName': 'web',"
                                + " 'Config': {'n': 1}}"
                        : "'Service': '" + pick(random, List.of("web", "web", "web", "db")) + "'";
                write(router, CatalogMethods.REGISTER, """
                    'Node': '%1$s', 'Address': '10.0.0.1', 'NodeMeta': %2$s, 'TaggedAddresses': %2$s,
                    'Service': {'ID': '%3$s', %4$s, 'Port': %5$d, 'Meta': %2$s, 'Tags': %6$s},
                    'Check': {'Node': '%1$s', 'CheckID': '%3$s', 'Name': 'up', 'ServiceID': '%3$s', 'Status': '%7$s'}\
                    """.formatted(
                                name,
                                maps,
                                id,
                                kind,
                                80 + random.nextInt(2),
                                pick(random, List.of("null", "[]", "['x']", "['X', 'y']")),
                                status));
            }
        }
    }

    private static ServiceSpecificRequest randomQuery(Random random, String token) {
        boolean tagged = random.nextInt(4) == 0;
        return query(pick(random, List.of("web", "web", "web", "db")), token)
                .connect(random.nextInt(5) == 0)
                .tagFilter(tagged)
                .serviceTags(tagged ? List.of("x") : null)
                .nodeMetaFilters(random.nextInt(5) == 0 ? Map.of("k", "v") : null)
                .healthFilterType(random.nextInt(3))
                .options(stale(token)
                        .filter(pick(random, List.of("", "", "", "", "Service.Port == 80", "Bad ==")))
                        .build())
                .build();
    }

    @Test
    void aWriteThroughTheAgentIsVisibleAlthoughTheStreamLags() {
        register(server, "c", "db", "passing");
        ServiceSpecificRequest web = query("web", ROOT).build();
        ServiceSpecificRequest db = query("db", ROOT).build();
        warm(dns, web);
        warm(dns, db);
        lagging = true;
        register(local, "B", "web", "passing");
        assertThat(isLocal(dns, db)).isTrue();
        assertThat(call(dns, HealthMethods.SERVICE_NODES, web).nodes()).hasSize(2);
        assertThat(sentReads.remove().allowStale()).isFalse();

        timers.advance(Duration.ofSeconds(2));
        warm(dns, db);
        call(
                local,
                CatalogMethods.DEREGISTER,
                new DeregisterRequest("", "C", "", "", "", WriteRequest.reportingIndex(ROOT)));
        sentReads.clear();
        assertThat(call(dns, HealthMethods.SERVICE_NODES, db).nodes()).isEmpty();
        assertThat(sentReads.remove().minAppliedIndex()).isNotNull();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'Service': {'Verb': 'set', 'Node': 'a', 'Service': {'ID': 'web-2', 'Service': 'web'}}",
                "'Service': {'Verb': 'set', 'Node': 'a', 'Service': {'ID': 'web', 'Service': 'renamed'}}",
                "'Service': {'Verb': 'delete', 'Node': 'a', 'Service': {'ID': 'web', 'Service': 'web'}}",
                "'Check': {'Verb': 'delete', 'Check': {'Node': 'a', 'CheckID': 'web'}}",
                "'Node': {'Verb': 'delete', 'Node': {'Node': 'a'}}"
            })
    void aTransactionIsVisibleAlthoughTheStreamLags(String operation) {
        ServiceSpecificRequest web = query("web", ROOT).build();
        warm(dns, web);
        String before = describe(dns, web, true);
        lagging = true;
        write(local, TxnMethods.APPLY, "'Ops': [{" + operation + "}]");
        assertThat(describe(dns, web, true)).isNotEqualTo(before).isEqualTo(describe(server, web, true));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aForwardedChangeIsVisibleAlthoughTheStreamLags(boolean consul) {
        consulContact = consul ? new QueryMeta(1, Duration.ZERO, true, "", false, 0, false) : null;
        register(server, "c", "db", "passing");
        ServiceSpecificRequest web = query("web", ROOT).build();
        warm(dns, query("db", ROOT).build());
        warm(dns, web);
        lagging = true;
        register(server, "a", "web", "critical");

        call(local, HealthMethods.SERVICE_CHECKS, web);

        assertThat(describe(dns, web, true)).contains("critical");
        warm(dns, query("db", ROOT).build());
        assertThat(describe(dns, web, true)).contains("critical");
    }

    @Test
    void aChangeThatATransactionReturnedIsVisibleAlthoughTheStreamLags() {
        ServiceSpecificRequest web = query("web", ROOT).build();
        warm(dns, web);
        lagging = true;
        register(server, "a", "web", "critical");

        write(local, TxnMethods.READ, "'Ops': [{'Check': {'Verb': 'get', 'Check': {'Node': 'a', 'CheckID': 'web'}}}]");

        assertThat(describe(dns, web, true)).contains("critical");
    }

    @Test
    void aLaggingFollowerDoesNotUndoWhatTheViewHasShown() {
        ServiceSpecificRequest web = query("web", ROOT).build();
        IndexedCheckServiceNodes before = call(server, HealthMethods.SERVICE_NODES, web);
        register(server, "a", "web", "critical");
        warm(dns, web);
        onFollower = before;
        frozen = true;
        timers.advance(Duration.ofSeconds(3));

        assertThat(describe(dns, web, true)).contains("critical");
    }

    /** With a lower index, the lookup would look like a restore, and the copy for an outage would not be served. */
    @Test
    void dnsGetsTheServersIndexAfterAChangeThatAclsHide() {
        ServiceSpecificRequest web = query(
                        "web", token(setPolicy("", "narrow", READ_ONE_NODE)).secretId())
                .build();
        warm(dns, web);
        register(server, "c", "web", "passing");
        long index = call(local, HealthMethods.SERVICE_NODES, web).meta().index();
        warm(dns, web);

        assertThat(call(dns, HealthMethods.SERVICE_NODES, web).meta().index()).isEqualTo(index);
    }

    @Test
    void aViewClosesWhenItsVerificationIsDenied() {
        ServiceSpecificRequest web = query("web", ROOT).build();
        warm(dns, web);
        HealthView view = streams.view(ViewKey.of(web));
        denying = true;

        timers.advance(Duration.ofSeconds(30));

        assertThat(view.endStatus()).isEqualTo(Status.OK);
        assertThat(describe(dns, web, false)).isEqualTo("error: Permission denied");
    }

    @Test
    void aViewThatMissedAnEventIsReplaced() {
        ServiceSpecificRequest web = query("web", ROOT).build();
        warm(dns, web);
        lagging = true;
        register(server, "c", "web", "passing");

        timers.advance(Duration.ofSeconds(40));

        until(() -> {
            timers.advance(Duration.ofMillis(50));
            assertThat(describe(dns, web, false)).contains("[c, ");
            return memory.reserved() == 0;
        });
        lagging = false;
        warm(dns, web);
        assertThat(describe(dns, web, false)).contains("[c, ");
    }

    @Test
    void httpReadsGoToAServerButShowTheAgentsWrites() {
        ServiceSpecificRequest web = query("web", ROOT).build();
        for (int read = 0; read < 10; read++) {
            assertThat(isLocal(local, web)).isFalse();
        }
        assertThat(memory.reserved()).isZero();

        onFollower = call(server, HealthMethods.SERVICE_NODES, web);
        register(local, "c", "web", "passing");
        assertThat(call(local, HealthMethods.SERVICE_NODES, web).nodes()).hasSize(2);
    }

    private void registerOnly(String id, String service) {
        write(local, CatalogMethods.REGISTER, """
            'Node': 'a', 'SkipNodeUpdate': true, 'Service': {'ID': '%s', 'Service': '%s'}\
            """.formatted(id, service));
    }

    @Test
    void aReadDoesNotWaitForAWriteToAnotherService() {
        registerOnly("db", "db");
        ServiceSpecificRequest web = query("web", ROOT).build();

        call(local, HealthMethods.SERVICE_NODES, web);
        assertThat(sentReads).containsExactly(web.options());

        sentReads.clear();
        call(local, HealthMethods.SERVICE_NODES, query("DB", ROOT).build());
        call(
                local,
                HealthMethods.SERVICE_NODES,
                query("web", ROOT).connect(true).build());
        assertThat(sentReads).hasSize(2).noneMatch(QueryOptions::allowStale);
    }

    @Test
    void anInstanceThatGotAnotherNameLeavesItsOldServiceAlthoughTheFollowerLags() {
        ServiceSpecificRequest web = query("web", ROOT).build();
        onFollower = call(server, HealthMethods.SERVICE_NODES, web);

        registerOnly("web", "renamed");

        assertThat(call(local, HealthMethods.SERVICE_NODES, web).nodes()).isEmpty();
    }

    @Test
    void anInstanceThatGotItsNameBackIsVisibleAlthoughTheFollowerLags() {
        ServiceSpecificRequest web = query("web", ROOT).build();
        call(
                local,
                CatalogMethods.REGISTER,
                new RegisterRequestBuilder()
                        .node("a")
                        .skipNodeUpdate(true)
                        .service(new NodeServiceBuilder()
                                .id("web")
                                .service("renamed")
                                .build())
                        .writeRequest(WriteRequest.reportingIndex(ROOT))
                        .build());
        onFollower = call(server, HealthMethods.SERVICE_NODES, web);

        registerOnly("web", "web");

        assertThat(call(local, HealthMethods.SERVICE_NODES, web).nodes()).hasSize(1);
    }

    @Test
    void aCheckThatMovedLeavesItsOldServiceAlthoughTheFollowerLags() {
        ServiceSpecificRequest web = query("web", ROOT).build();
        onFollower = call(server, HealthMethods.SERVICE_NODES, web);

        write(local, CatalogMethods.REGISTER, """
            'Node': 'a', 'SkipNodeUpdate': true, 'Service': {'ID': 'db', 'Service': 'db'},
            'Check': {'Node': 'a', 'CheckID': 'web', 'Name': 'up', 'ServiceID': 'db', 'ServiceName': 'db'}\
            """);

        assertThat(call(local, HealthMethods.SERVICE_NODES, web).nodes())
                .singleElement()
                .satisfies(instance -> assertThat(instance.checks()).isNullOrEmpty());
    }

    @Test
    void aFrozenServerMakesResultsAgeUntilReadsGoToTheServers() {
        ServiceSpecificRequest web = query("web", ROOT).build();
        warm(dns, web);
        frozen = true;
        ServiceSpecificRequest bounded = query("web", ROOT)
                .options(stale(ROOT).maxStaleDuration(Duration.ofSeconds(2)).build())
                .build();
        timers.advance(Duration.ofMillis(2100));
        assertThat(isLocal(dns, bounded)).isFalse();
        assertThat(call(dns, HealthMethods.SERVICE_NODES, web).meta().lastContact())
                .isGreaterThan(Duration.ofSeconds(2));
        timers.advance(Duration.ofSeconds(3));
        assertThat(isLocal(dns, web)).isFalse();
    }

    @Test
    void aConsulServerWithoutALeaderDoesNotMakeResultsFresh() {
        ServiceSpecificRequest web = query("web", ROOT).build();
        consulContact = new QueryMeta(1, Duration.ofSeconds(1), false, "", false, 0, false);
        warm(dns, web);
        QueryMeta meta = call(dns, HealthMethods.SERVICE_NODES, web).meta();
        assertThat(meta.lastContact()).isGreaterThanOrEqualTo(Duration.ofSeconds(1));
        assertThat(meta.knownLeader()).isFalse();

        consulContact = new QueryMeta(1, Duration.ofNanos(Long.MAX_VALUE), false, "", false, 0, false);
        timers.advance(Duration.ofSeconds(5));
        for (int read = 0; read < 20; read++) {
            assertThat(isLocal(dns, web)).isFalse();
        }
    }

    @Test
    void dnsListsNoProxiesThatAnOlderConsulServerHides() {
        hidesDenials = true;
        write(server, CatalogMethods.REGISTER, """
            'Node': 'a', 'Address': '10.0.0.1',
            'Service': {'Service': 'proxy', 'Kind': 'connect-proxy', 'Port': 1, 'Proxy': {'DestinationServiceName': 'web'}}\
            """);
        String rules = "service \"proxy\" { policy = \"read\" } node \"a\" { policy = \"read\" }";
        String token = token(setPolicy("", "proxy", rules)).secretId();
        ServiceSpecificRequest proxies = query("web", token).connect(true).build();
        sentReads.clear();
        until(() -> {
            timers.advance(Duration.ofMillis(50));
            assertThat(describe(dns, proxies, false)).isEqualTo("[]");
            // Only reference reads have no age limit.
            return sentReads.stream()
                            .filter(read -> read.maxStaleDuration().isZero())
                            .count()
                    >= 3;
        });
    }

    @Test
    void aDeletedTokenEndsItsView() {
        ACLToken token = token(setPolicy("", "narrow", READ_ONE_NODE));
        ServiceSpecificRequest web = query("web", token.secretId()).build();
        warm(dns, web);
        assertThat(isLocal(local, web)).isFalse();
        call(server, AclMethods.TOKEN_DELETE, new ACLTokenDeleteRequest(token.accessorId(), "", AS_ROOT));
        until(() -> denied.contains(token.secretId()));
        assertThat(describe(dns, web, false)).contains("ACL not found");
    }

    @Test
    void aWatchReportsThatItsTokenWasDeleted() {
        ACLToken token = token(setPolicy("", "narrow", READ_ONE_NODE));
        Queue<Long> indexes = new ConcurrentLinkedQueue<>();
        Router recording = new Router() {
            @Override
            public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
                indexes.add(method.routing().optionsOf(request).minQueryIndex());
                return server.call(method, request, caller);
            }
        };
        new TokenWatches(recording, agent).start(token.secretId(), () -> denied.add("deleted"));
        until(() -> {
            timers.advance(Duration.ofMillis(100));
            return indexes.size() == 2;
        });
        assertThat(denied).isEmpty();
        call(server, AclMethods.TOKEN_DELETE, new ACLTokenDeleteRequest(token.accessorId(), "", AS_ROOT));
        until(() -> denied.contains("deleted"));
    }

    @Test
    void onlyStaleReadsAreLocalAndAnIdleViewCloses() {
        warm(dns, query("web", ROOT).build());
        assertThat(isLocal(
                        dns,
                        query("web", ROOT)
                                .options(stale(ROOT).allowStale(false).build())
                                .build()))
                .isFalse();
        timers.advance(Duration.ofMinutes(4));
        assertThat(memory.reserved()).isZero();
    }
}
