package dev.praetor.agent.stream;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.limit.Calls;
import dev.praetor.agent.limit.RateLimit;
import dev.praetor.base.Bytes;
import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.metrics.ManualMetrics;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.model.acl.ACLTokenGetRequest;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.HealthPage;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.catalog.IndexedHealthChecks;
import dev.praetor.model.catalog.IndexedNodeServices;
import dev.praetor.model.catalog.InstanceSet;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.ServicePort;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.follow.FollowRequest;
import dev.praetor.model.follow.FollowRequestBuilder;
import dev.praetor.model.follow.FollowResponseBuilder;
import dev.praetor.model.follow.FollowTarget;
import dev.praetor.model.query.PreparedQueryExecuteRequest;
import dev.praetor.model.query.PreparedQueryExecuteResponseBuilder;
import dev.praetor.model.request.ChecksInStateRequest;
import dev.praetor.model.request.DeregisterRequest;
import dev.praetor.model.request.NodeSpecificRequest;
import dev.praetor.model.request.PageInfo;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.QueryMetaBuilder;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.QuerySource;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.txn.TxnReadResponse;
import dev.praetor.model.txn.TxnResponse;
import dev.praetor.model.txn.TxnResult;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.protocol.HistoryMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.QueryMethods;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.TxnMethods;
import dev.praetor.protocol.auth.Permissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** DNS reads through an outage of scripted servers. Everything runs on the test's thread. */
final class DnsFallbackTest {

    private enum Health {
        UP,
        KILLED,
        FROZEN
    }

    private static final String TOKEN = "secret";
    private static final QueryMeta META = new QueryMeta(1, Duration.ZERO, true, "", false, 0, false);

    private final ManualClock clock = new ManualClock();
    private final ManualTimers timers = new ManualTimers(clock);
    private Health health = Health.UP;
    private String address = "10.0.0.1";
    private @Nullable Authorizer authorizer = Authorizer.everything();
    private Duration readTime = Duration.ZERO;
    private QueryOptions options = new QueryOptionsBuilder()
            .token(TOKEN)
            .allowStale(true)
            .maxStaleDuration(Duration.ofDays(1))
            .build();
    private final List<PendingReply<?>> tokenReads = new ArrayList<>();
    private ServerOutage outage;
    private SeenIndexes seen;
    private DnsFallback dns;
    private OutageCopies copies;
    private Router http;
    private long index = 1;
    private int outageChecks;
    private int reads;

    /** The address that stale reads return, if the follower lags. */
    private @Nullable String addressOnFollower;

    /** Responses that replace the usual ones. */
    private final Map<Method<?, ?>, Object> responses = new HashMap<>();

    @BeforeEach
    void start() {
        start(50_000);
    }

    private void start(long maxBytes) {
        ClientReads.Context agent = new ClientReads.Context(
                "dc1",
                _ -> authorizer == null ? Reply.failed(unknownToken()) : Reply.of(new Permissions(authorizer, "id")),
                ManualMetrics.create(clock, timers),
                clock,
                timers,
                new Random(1));
        outage = new ServerOutage(this::anyResponds, clock, timers, agent.random());
        seen = new SeenIndexes("dc1", clock);
        Calls calls = new Calls(this::callServer, () -> RateLimit.UNLIMITED, agent.metrics(), clock);
        copies = new OutageCopies(agent, calls, seen, Duration.ofSeconds(30), maxBytes, outage::isOngoing);
        List.of(seen, outage, copies).forEach(calls::observe);
        http = calls;
        dns = new DnsFallback(http, copies, outage, agent, () -> false);
    }

    private Reply<Boolean> anyResponds() {
        outageChecks++;
        if (health != Health.FROZEN) {
            return Reply.of(health == Health.UP);
        }
        PendingReply<Boolean> reply = new PendingReply<>();
        timers.schedule(Duration.ofMillis(900), () -> reply.succeed(false));
        return reply;
    }

    private static RpcException unknownToken() {
        return new RpcException(ErrorCode.TOKEN_NOT_FOUND, "ACL not found");
    }

    /** A read of a killed server is held, so it fails no sooner than one of a frozen server. */
    @SuppressWarnings("unchecked")
    private <Q, R> Reply<RpcResponse<R>> callServer(Method<Q, R> method, Q request, Caller caller) {
        if (request instanceof ACLTokenGetRequest) {
            return readToken();
        }
        PendingReply<RpcResponse<R>> reply = new PendingReply<>();
        reads += request instanceof PreparedQueryExecuteRequest ? 1 : 0;
        boolean lags = addressOnFollower != null && method.routing().acceptsStale(request);
        List<CheckServiceNode> instances = instancesAt(lags ? addressOnFollower : address);
        Object usual = switch (request) {
            case ServiceSpecificRequest _ -> new IndexedCheckServiceNodes(instances, meta());
            case PreparedQueryExecuteRequest _ ->
                new PreparedQueryExecuteResponseBuilder()
                        .service("web")
                        .datacenter("dc1")
                        .nodes(instances)
                        .meta(META)
                        .build();
            case ChecksInStateRequest _ -> new IndexedHealthChecks(List.of(changedCheck()), META);
            default -> method.replyCodec().zero();
        };
        Object found = responses.getOrDefault(method, usual);
        if (health == Health.UP) {
            timers.schedule(readTime, () -> {
                if (authorizer == null) {
                    reply.fail(unknownToken());
                } else {
                    reply.succeed(new RpcResponse<>((R) found, Encodings.NONE));
                }
            });
        }
        return reply;
    }

    private QueryMeta meta() {
        return QueryMetaBuilder.from(META).index(index).build();
    }

    private HealthCheck changedCheck() {
        return new HealthCheckBuilder()
                .node("n1")
                .raftIndex(new RaftIndex(1, index))
                .build();
    }

    private static List<CheckServiceNode> instancesAt(String address) {
        return List.of(new CheckServiceNode(
                new NodeBuilder().node("N1").address(address).build(), null, null));
    }

    private <R> Reply<RpcResponse<R>> readToken() {
        PendingReply<RpcResponse<R>> reply = new PendingReply<>();
        tokenReads.add(reply);
        return reply;
    }

    private void setAll(Health state) {
        health = state;
    }

    /** Returns the value or the error message that a read has after some time, or "waiting". */
    private <Q, R> String within(long millis, Method<Q, R> method, Q request, Function<R, String> value) {
        CompletableFuture<String> result = new CompletableFuture<>();
        dns.call(method, request, Caller.SELF)
                .whenDone(outcome -> result.complete(
                        switch (outcome) {
                            case Outcome.Success<RpcResponse<R>>(RpcResponse<R> response) ->
                                value.apply(response.value());
                            case Outcome.Failure<RpcResponse<R>>(Throwable cause) -> cause.getMessage();
                        }));
        timers.advance(Duration.ofMillis(millis));
        return result.getNow("waiting");
    }

    private String resolve(String service, long millis) {
        ServiceSpecificRequest request = new ServiceSpecificRequestBuilder()
                .serviceName(service)
                .options(options)
                .build();
        return within(
                millis,
                HealthMethods.SERVICE_NODES,
                request,
                found -> found.nodes().getFirst().node().address());
    }

    private String resolveNode(String name) {
        NodeSpecificRequest request = new NodeSpecificRequest("", name, "", false, options);
        return within(
                3500,
                CatalogMethods.NODE_SERVICES,
                request,
                found -> found.nodeServices().node().address());
    }

    @ParameterizedTest
    @ValueSource(strings = {"KILLED", "FROZEN"})
    void onlyTheFirstReadsOfAnOutageWait(String state) {
        resolve("web", 0);
        setAll(Health.valueOf(state));
        assertThat(resolve("web", state.equals("KILLED") ? 300 : 1200)).isEqualTo("10.0.0.1");
        assertThat(resolve("web", 0)).isEqualTo("10.0.0.1");
        assertThat(resolve("db", 2000)).contains("not resolved in the past hour");
        assertThat(resolve("db", 0)).contains("not resolved in the past hour");
        timers.advance(Duration.ofHours(3));
        assertThat(resolve("web", 0)).isEqualTo("10.0.0.1");
    }

    /** Changes the address of web, and lets the agent learn of that in some other way than by the same lookup. */
    private void learnOfChange(String source) {
        address = "10.0.0.2";
        index++;
        ServiceSpecificRequestBuilder web = new ServiceSpecificRequestBuilder().serviceName("WEB");
        Reply<?> reply = switch (source) {
            case "tag" ->
                dns.call(
                        HealthMethods.SERVICE_NODES,
                        web.tagFilter(true)
                                .serviceTag("replica")
                                .options(options)
                                .build(),
                        Caller.SELF);
            case "token" -> http.call(HealthMethods.SERVICE_NODES, web.build(), Caller.SELF);
            case "check" ->
                http.call(
                        HealthMethods.CHECKS_IN_STATE,
                        HealthMethods.CHECKS_IN_STATE.requestCodec().zero(),
                        Caller.SELF);
            case "long list" -> {
                List<HealthCheck> checks = new ArrayList<>(List.of(changedCheck()));
                for (int node = 0; node < 20_000; node++) {
                    checks.add(new HealthCheckBuilder().node("other" + node).build());
                }
                yield forward(HealthMethods.CHECKS_IN_STATE, new IndexedHealthChecks(checks, META));
            }
            case "transaction" -> forward(TxnMethods.APPLY, changedCheckResult());
            case "read-only transaction" -> forward(TxnMethods.READ, new TxnReadResponse(changedCheckResult(), META));
            case "page" -> {
                List<CheckServiceNode> rows = List.of(new CheckServiceNode(null, null, List.of(changedCheck())));
                yield forward(HealthMethods.ALL, new HealthPage(rows, new PageInfo(1, Bytes.EMPTY), META));
            }
            case "event stream" -> {
                responses.put(
                        HistoryMethods.FOLLOW,
                        new FollowResponseBuilder().meta(meta()).build());
                FollowRequest request = new FollowRequestBuilder()
                        .target(FollowTarget.of(web.build()))
                        .build();
                yield http.call(HistoryMethods.FOLLOW, request, Caller.SELF);
            }
            case "missing node" -> {
                responses.put(CatalogMethods.NODE_SERVICES, new IndexedNodeServices(null, meta()));
                yield http.call(
                        CatalogMethods.NODE_SERVICES,
                        new NodeSpecificRequest("", "n1", "", false, options),
                        Caller.SELF);
            }
            case "restore" -> {
                index = 3;
                yield http.call(HealthMethods.SERVICE_NODES, web.build(), Caller.SELF);
            }
            default ->
                http.call(
                        CatalogMethods.DEREGISTER,
                        new DeregisterRequest("", "n1", "", "", "", new WriteRequest("")),
                        Caller.SELF);
        };
        reply.whenDone(_ -> {});
        timers.advance(Duration.ZERO);
    }

    private <Q, R> Reply<?> forward(Method<Q, R> method, R response) {
        responses.put(method, response);
        return http.call(method, method.requestCodec().zero(), Caller.SELF);
    }

    private TxnResponse changedCheckResult() {
        return new TxnResponse(List.of(new TxnResult(null, null, null, changedCheck())), null);
    }

    static List<String> sources() {
        return List.of(
                "tag",
                "token",
                "check",
                "long list",
                "transaction",
                "read-only transaction",
                "page",
                "event stream",
                "missing node",
                "restore",
                "write");
    }

    @ParameterizedTest
    @MethodSource("sources")
    void anOutdatedCopyIsNotServed(String source) {
        index = 9;
        resolve("web", 0);
        learnOfChange(source);
        setAll(Health.KILLED);

        assertThat(resolve("web", 2300)).contains("has changed since");
        assertThat(resolveNode("n1")).isNotEqualTo("10.0.0.1");
    }

    @ParameterizedTest
    @MethodSource("sources")
    void anOutdatedCopyIsRefreshedWithoutALookup(String source) {
        index = 9;
        resolve("web", 0);
        learnOfChange(source);
        timers.advance(Duration.ofMillis(500));
        setAll(Health.KILLED);

        assertThat(resolve("web", 300)).isEqualTo("10.0.0.2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"check", "write"})
    void aLaggingFollowerDoesNotConfirmAPreparedQuery(String source) {
        resolveQuery(500);
        addressOnFollower = address;
        learnOfChange(source);
        if (source.equals("write")) {
            assertThat(resolveQuery(0)).isEqualTo("10.0.0.1");
        }
        timers.advance(Duration.ofMillis(500));
        setAll(Health.KILLED);

        assertThat(resolveQuery(300)).isEqualTo("10.0.0.2");
    }

    private String resolveQuery(long millis) {
        PreparedQueryExecuteRequest request = new PreparedQueryExecuteRequest(
                "", "web", 0, false, QuerySourceCodec.ZERO, QuerySourceCodec.ZERO, options);
        return within(
                millis,
                QueryMethods.EXECUTE,
                request,
                found -> found.nodes().getFirst().node().address());
    }

    private static List<CheckServiceNode> instances(int count) {
        return IntStream.range(0, count)
                .mapToObj(number -> new CheckServiceNode(
                        new NodeBuilder().node("n" + number).address("10.0.0.1").build(),
                        new NodeServiceBuilder()
                                .id("web" + number)
                                .service("web")
                                .build(),
                        List.of(new HealthCheckBuilder()
                                .checkId("up")
                                .status("passing")
                                .build())))
                .toList();
    }

    private void lookUpQueryOf(int size) {
        lookUpQueryOf(instances(size));
    }

    private void lookUpQueryOf(List<CheckServiceNode> instances) {
        copies.close();
        start(100_000_000);
        responses.put(
                QueryMethods.EXECUTE,
                new PreparedQueryExecuteResponseBuilder()
                        .service("web")
                        .datacenter("dc1")
                        .nodes(List.copyOf(instances))
                        .meta(META)
                        .build());
        resolveQuery(0);
        reads = 0;
    }

    /** Changes the service once a second. */
    private void changeFor(int seconds) {
        for (int second = 0; second < seconds; second++) {
            seen.note(new ViewKey("web", false, "other"), ++index, List.of());
            timers.advance(Duration.ofSeconds(1));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1000, 10_000})
    void refreshesReadTheSameNumberOfInstancesWhateverTheSizeOfTheResult(int size) {
        lookUpQueryOf(size);
        changeFor(3);
        assertThat(reads).as("the refreshes that one lookup allows").isEqualTo(3);

        changeFor(600);
        assertThat((reads - 3) * size).isBetween(50_000, 150_000);
    }

    @Test
    void aSmallResultIsRefreshedAfterEveryChange() {
        lookUpQueryOf(20);
        changeFor(600);
        assertThat(reads).isEqualTo(600);
    }

    @Test
    void aRefreshThatExceededItsBudgetIsOnlyDelayed() {
        lookUpQueryOf(1000);
        changeFor(4);
        assertThat(reads).isEqualTo(3);
        timers.advance(Duration.ofSeconds(30));
        setAll(Health.KILLED);

        assertThat(resolveQuery(2300)).isEqualTo("10.0.0.1");
    }

    @Test
    void aCopyIsNotServedWhileItsRefreshIsDelayed() {
        lookUpQueryOf(1000);
        changeFor(4);
        setAll(Health.KILLED);

        assertThat(resolveQuery(2300)).contains("has changed since");
    }

    private static CheckServiceNode failed(CheckServiceNode instance) {
        HealthCheck check =
                new HealthCheckBuilder().checkId("up").status("critical").build();
        return new CheckServiceNode(instance.node(), instance.service(), List.of(check));
    }

    /** Delivers the event of a view that has another token than DNS, and waits a second. */
    private void stream(List<CheckServiceNode> instances, List<CheckServiceNode> updated) {
        ViewKey view = new ViewKey("web", false, "other");
        seen.note(view, ++index, updated);
        copies.streamed(
                view,
                new KnownInstances(
                        index,
                        new InstanceSet(List.copyOf(instances), 0),
                        updated,
                        HeapPool.of(HeapShare.FOLLOWED_SERVICES, 0)));
        timers.advance(Duration.ofSeconds(1));
    }

    /** Returns the IDs of the instances that a prepared query or a service resolves to, or an error. */
    private String resolveIds(String kind, long millis) {
        Function<List<CheckServiceNode>, String> ids = instances ->
                instances.stream().map(each -> each.service().id()).toList().toString();
        if (kind.equals("service")) {
            ServiceSpecificRequest request = new ServiceSpecificRequestBuilder()
                    .serviceName("web")
                    .options(options)
                    .build();
            return within(millis, HealthMethods.SERVICE_NODES, request, found -> ids.apply(found.nodes()));
        }
        PreparedQueryExecuteRequest request = new PreparedQueryExecuteRequest(
                "", "web", 0, false, QuerySourceCodec.ZERO, QuerySourceCodec.ZERO, options);
        return within(millis, QueryMethods.EXECUTE, request, found -> ids.apply(found.nodes()));
    }

    @ParameterizedTest
    @ValueSource(ints = {320, 3200})
    void whileAViewReportsTheChangesRefreshesFollowTheirNumber(int size) {
        lookUpQueryOf(size);
        List<CheckServiceNode> instances = instances(size);

        for (int change = 0; change < 400; change++) {
            stream(instances, instances.subList(0, 1));
            assertThat(reads * size).as("instances read again").isLessThanOrEqualTo(16 * (change + 1));
        }
        assertThat(reads).isEqualTo(400 * 16 / size);
    }

    @ParameterizedTest
    @ValueSource(strings = {"query", "service"})
    void aCopyOmitsTheInstancesThatAViewDoesNotConfirm(String kind) {
        lookUpQueryOf(100);
        List<CheckServiceNode> instances = new ArrayList<>(instances(100));
        responses.put(HealthMethods.SERVICE_NODES, new IndexedCheckServiceNodes(instances(100), meta()));
        resolveIds(kind, 0);
        reads = 0;

        instances.set(1, failed(instances.get(1)));
        stream(instances, List.of(instances.get(1)));
        instances.remove(2);
        stream(instances, List.of());
        assertThat(reads).isZero();
        setAll(Health.KILLED);

        assertThat(resolveIds(kind, 2300)).startsWith("[web0, web3, web4").endsWith("web99]");
    }

    @Test
    void aCopyWithoutConfirmedInstancesIsNotServed() {
        lookUpQueryOf(100);
        setAll(Health.KILLED);
        stream(instances(100).stream().map(DnsFallbackTest::failed).toList(), List.of());

        assertThat(resolveIds("query", 2300)).contains("has changed since");
    }

    @ParameterizedTest
    @CsvSource({"50, web49]", "49, has changed since", "1, has changed since"})
    void aCopyIsNotServedIfAViewConfirmsLessThanHalfOfIt(int visible, String expected) {
        lookUpQueryOf(100);
        setAll(Health.KILLED);
        stream(instances(visible), List.of());

        assertThat(resolveIds("query", 2300)).contains(expected);
    }

    @ParameterizedTest
    @CsvSource({"port, true", "port, false", "ipv6, true", "ipv6, false"})
    void aCopyNeverOmitsTheOnlyInstanceOfItsKind(String kind, boolean refreshed) {
        List<CheckServiceNode> instances = new ArrayList<>(instances(100));
        CheckServiceNode last = instances.removeLast();
        NodeServiceBuilder service = kind.equals("port")
                ? NodeServiceBuilder.from(last.service()).ports(List.of(new ServicePort("admin", 9000, true)))
                : NodeServiceBuilder.from(last.service()).address("fd00::1");
        instances.add(new CheckServiceNode(last.node(), service.build(), last.checks()));
        lookUpQueryOf(instances);
        if (!refreshed) {
            setAll(Health.KILLED);
        }

        instances.set(99, new CheckServiceNode(last.node(), service.build(), List.of()));
        stream(instances, List.of(instances.getLast()));
        setAll(Health.KILLED);

        assertThat(resolveIds("query", 2300)).contains(refreshed ? "web99]" : "has changed since");
    }

    @Test
    void aViewDoesNotConfirmWhatTheAgentLearnsAheadOfIt() {
        lookUpQueryOf(100);
        stream(instances(100), List.of());
        seen.note(new ViewKey("web", false, "third"), index + 1, List.of());
        setAll(Health.KILLED);

        assertThat(resolveIds("query", 2300)).contains("has changed since");
    }

    @ParameterizedTest
    @CsvSource({"1, web99", "2, has changed since"})
    void aViewConfirmsACopyOnlyIfItHasReachedTheAgentsWrite(int ahead, String expected) {
        lookUpQueryOf(100);
        setAll(Health.KILLED);
        copies.responded(
                CatalogMethods.DEREGISTER,
                new DeregisterRequest("", "n1", "", "", "", new WriteRequest("")),
                RpcResponse.written(true, index + ahead));
        stream(instances(100).subList(2, 100), List.of());

        assertThat(resolveIds("query", 2300)).contains(expected).doesNotContain("web1,");
    }

    private void createCopyWithoutInstances() {
        responses.put(HealthMethods.SERVICE_NODES, new IndexedCheckServiceNodes(List.of(), meta()));
        ServiceSpecificRequest tagged = new ServiceSpecificRequestBuilder()
                .serviceName("web")
                .tagFilter(true)
                .serviceTag("none")
                .options(options)
                .build();
        within(0, HealthMethods.SERVICE_NODES, tagged, _ -> "");
        responses.clear();
    }

    @Test
    void aWriteOutdatesTheResultOfALookupThatItOvertook() {
        createCopyWithoutInstances();
        readTime = Duration.ofMillis(100);
        assertThat(resolve("web", 0)).isEqualTo("waiting");
        readTime = Duration.ZERO;
        learnOfChange("write");
        timers.advance(Duration.ofMillis(100));
        setAll(Health.KILLED);

        assertThat(resolve("web", 2300)).contains("has changed since");
    }

    @ParameterizedTest
    @CsvSource({"lookup, check", "lookup, write", "view, check", "view, write"})
    void aCopyDependsOnTheNodeOfAnInstanceThatArrivesLater(String arrival, String source) {
        createCopyWithoutInstances();
        if (arrival.equals("lookup")) {
            assertThat(resolve("web", 0)).isEqualTo("10.0.0.1");
        } else {
            InstanceSet instances = new InstanceSet(instancesAt(address), 0);
            copies.streamed(
                    new ViewKey("web", false, TOKEN),
                    new KnownInstances(
                            index, instances, instances.instances(), HeapPool.of(HeapShare.FOLLOWED_SERVICES, 0)));
        }
        learnOfChange(source);
        setAll(Health.KILLED);

        assertThat(resolve("web", 2300)).contains("has changed since");
    }

    @Test
    void aWriteOutdatesTheGatewaysOfAService() {
        ServiceSpecificRequest ingress = new ServiceSpecificRequestBuilder()
                .serviceName("web")
                .ingress(true)
                .options(options)
                .build();
        within(0, HealthMethods.SERVICE_NODES, ingress, _ -> "");
        learnOfChange("write");
        setAll(Health.KILLED);

        assertThat(within(2300, HealthMethods.SERVICE_NODES, ingress, _ -> "resolved"))
                .contains("has changed since");
    }

    @ParameterizedTest
    @ValueSource(strings = {"old", "unknown"})
    void laterLookupsAlsoWaitForAServerThatOnlyPauses(String service) {
        resolve("old", 60_000);
        resolve("web", 0);
        setAll(Health.FROZEN);
        assertThat(resolve("web", 1200)).isEqualTo("10.0.0.1");
        assertThat(outage.isOngoing()).isTrue();
        setAll(Health.UP);
        address = "10.0.0.2";
        readTime = Duration.ofSeconds(1);

        assertThat(resolve(service, 1000)).isEqualTo("10.0.0.2");
    }

    @Test
    void aViewUpdatesTheCopy() {
        resolve("web", 0);
        address = "10.0.0.2";
        KnownInstances state = new KnownInstances(
                2,
                new InstanceSet(instancesAt(address), 0),
                instancesAt(address),
                HeapPool.of(HeapShare.FOLLOWED_SERVICES, 0));
        copies.streamed(new ViewKey("Web", false, TOKEN), state);
        setAll(Health.KILLED);

        assertThat(resolve("web", 300)).isEqualTo("10.0.0.2");
    }

    @Test
    void aRestoreReplacesACopyWithAHigherIndex() {
        index = 9;
        resolve("web", 0);
        index = 3;
        address = "10.0.0.2";
        resolve("web", 500);
        setAll(Health.KILLED);

        assertThat(resolve("web", 300)).isEqualTo("10.0.0.2");
    }

    @Test
    void anOldCopyWaitsForAServerThatOnlyPauses() {
        resolve("web", 60_000);
        address = "10.0.0.2";
        readTime = Duration.ofSeconds(2);
        timers.schedule(Duration.ofMillis(1), () -> setAll(Health.FROZEN));

        assertThat(resolve("web", 2000)).isEqualTo("10.0.0.2");
    }

    @Test
    void theOutageEndsWithoutAReadWhenAServerReturns() {
        resolve("web", 0);
        setAll(Health.KILLED);
        resolve("web", 300);
        address = "10.0.0.2";
        setAll(Health.UP);
        timers.advance(Duration.ofSeconds(3));
        assertThat(resolve("web", 0)).isEqualTo("10.0.0.2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"KILLED", "FROZEN"})
    void aSlowReadNoticesAnOutageThatBeginsAfterItsFirstCheck(String state) {
        resolve("web", 0);
        readTime = Duration.ofMinutes(1);
        timers.schedule(Duration.ofMillis(400), () -> setAll(Health.valueOf(state)));

        assertThat(resolve("web", 2200)).isEqualTo("10.0.0.1");
    }

    @Test
    void aReadThatHangsCausesOnlyAFewChecks() {
        resolve("web", 0);
        readTime = Duration.ofMinutes(1);

        assertThat(resolve("web", 30_000)).isEqualTo("waiting");
        assertThat(outageChecks).isEqualTo(4);
    }

    @Test
    void aNameWithoutACopyAlsoRevealsTheOutage() {
        setAll(Health.KILLED);
        assertThat(resolve("web", 2300)).startsWith("No server responds");
        assertThat(resolve("db", 0)).startsWith("No server responds");
    }

    @Test
    void aSlowReadIsNoOutage() {
        resolve("web", 0);
        address = "10.0.0.2";
        readTime = Duration.ofSeconds(3);
        assertThat(resolve("web", 3000)).isEqualTo("10.0.0.2");
        assertThat(outage.isOngoing()).isFalse();
    }

    @Test
    void resolvesTheNodesOfKnownInstancesForTheSameToken() {
        resolve("web", 0);
        setAll(Health.FROZEN);
        assertThat(resolveNode("n1")).isEqualTo("10.0.0.1");
        assertThat(resolveNode("n2")).startsWith("No server responds");
        options = QueryOptionsBuilder.from(options).token("other").build();
        assertThat(resolveNode("n1")).startsWith("No server responds");
        assertThat(resolve("web", 0)).startsWith("No server responds");
    }

    @Test
    void aPreparedQueryResolvesForClientsThatNeverAskedForIt() {
        Function<String, String> resolveFrom = client -> {
            QuerySource source = new QuerySource("", "", "", "", false, client);
            PreparedQueryExecuteRequest request =
                    new PreparedQueryExecuteRequest("", "web", 0, false, source, QuerySourceCodec.ZERO, options);
            return within(300, QueryMethods.EXECUTE, request, _ -> "resolved");
        };
        assertThat(resolveFrom.apply("10.1.0.1")).isEqualTo("resolved");
        setAll(Health.KILLED);
        assertThat(resolveFrom.apply("10.1.0.2")).isEqualTo("resolved");
    }

    @Test
    void honorsMaxStaleAndAllowStale() {
        options = QueryOptionsBuilder.from(options)
                .maxStaleDuration(Duration.ofSeconds(10))
                .build();
        resolve("web", 0);
        setAll(Health.KILLED);
        assertThat(resolve("web", 11_000)).isEqualTo("10.0.0.1");
        assertThat(resolve("web", 0)).contains("11s old", "max_stale");
        options = QueryOptionsBuilder.from(options).allowStale(false).build();
        assertThat(resolve("web", 5000)).isEqualTo("waiting");
    }

    @ParameterizedTest
    @ValueSource(strings = {"denied", "deleted", "narrowed"})
    void aTokenLosesItsResults(String change) {
        resolve("web", 0);
        authorizer = change.equals("narrowed") ? Authorizer.nothing() : null;
        if (change.equals("denied")) {
            assertThat(resolve("db", 0)).isEqualTo("ACL not found");
        } else {
            timers.advance(Duration.ofSeconds(10));
        }
        setAll(Health.KILLED);
        resolveNode("n1");
        assertThat(resolve("web", 0)).startsWith("No server responds");
    }

    @Test
    void aDeletionIsNoticedWhileThePermissionsAreStillCached() {
        resolve("web", 0);
        tokenReads.removeFirst().fail(new RpcException("connection reset"));
        timers.advance(Duration.ofSeconds(30));
        assertThat(tokenReads).hasSize(1);
        tokenReads.removeFirst().fail(unknownToken());
        setAll(Health.KILLED);
        resolveNode("n1");
        assertThat(resolve("web", 0)).startsWith("No server responds");
    }

    @Test
    void onlyTheNamesOfRemainingCopiesAreProtectedFromEviction() {
        index = 9;
        resolve("db", 0);
        timers.advance(Duration.ofMinutes(30));
        resolve("web", 0);
        timers.advance(Duration.ofMinutes(40));

        for (int count = 0; count < 5000; count++) {
            seen.note(new ViewKey("other" + count, false, TOKEN), 9, List.of());
        }

        assertThat(seen.indexOf(SeenIndexes.Name.ofService("web", false))).isEqualTo(9);
        assertThat(seen.indexOf(SeenIndexes.Name.ofService("db", false))).isZero();
    }

    @Test
    void keepsResultsForAnHourAndWithinTheByteLimit() {
        for (int count = 0; count < 200; count++) {
            resolve("service" + count, 0);
        }
        timers.advance(Duration.ofMinutes(59));
        setAll(Health.KILLED);
        assertThat(resolve("service199", 2300)).isEqualTo("10.0.0.1");
        assertThat(resolve("service0", 0)).startsWith("No server responds");
        setAll(Health.UP);
        timers.advance(Duration.ofMinutes(7));
        setAll(Health.KILLED);
        resolveNode("n1");
        assertThat(resolve("service199", 0)).startsWith("No server responds");
    }
}
