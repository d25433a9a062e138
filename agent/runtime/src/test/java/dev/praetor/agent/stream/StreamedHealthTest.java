package dev.praetor.agent.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.protobuf.MessageWriter;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.ResponseListener;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.grpc.http2.GrpcLimits;
import dev.praetor.grpc.http2.GrpcPort;
import dev.praetor.grpc.registry.ServerMethods;
import dev.praetor.grpc.subscribe.MaterializedInstances;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.error.ErrorMessages;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.MethodRouter;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.TryAgainException;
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
import dev.praetor.rpc.select.Destination;
import dev.praetor.rpc.select.SentCall;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A client agent that streams service health from a server with scripted events. */
final class StreamedHealthTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration WAIT = Duration.ofSeconds(30);
    private static final Status ACL_CHANGE = new Status(Code.ABORTED, "ACL change occurred");
    private static final String NO_SERVERS = "No known Consul servers";

    /** A query that went to the servers instead of a stream. */
    private record Query(ServiceSpecificRequest request, PendingReply<?> reply) {}

    private final Loops loops = Loops.create(1);
    private final ManualTimers timers = new ManualTimers(new ManualClock());
    private final HeapPool memory = HeapPool.of(HeapShare.FOLLOWED_SERVICES, 100_000);
    private final Queue<Responder> subscriptions = new ConcurrentLinkedQueue<>();
    private final Queue<Query> queries = new ConcurrentLinkedQueue<>();
    private volatile boolean reachable = true;
    private volatile RuntimeException noServer = new RpcException(NO_SERVERS);
    private final Queue<byte[]> requests = new ConcurrentLinkedQueue<>();
    private String datacenter = "";
    private String peer = "";
    private String token = "";
    private ServerAddress server;
    private ServerPort port;
    private StreamedHealth health;

    @BeforeEach
    void start() throws IOException {
        GrpcPort grpc = new GrpcPort(
                new dev.praetor.grpc.Methods.Builder()
                        .add(ServerMethods.SUBSCRIBE, (request, responder) -> {
                            requests.add(MessageWriter.frame(request.message()));
                            subscriptions.add(responder);
                        })
                        .build(),
                GrpcLimits.DEFAULT);
        PortServices services = new PortServices((_, _, _) -> Reply.of(new byte[0])).takeover(PortProtocol.GRPC, grpc);
        port = new ServerPort(loops, services, () -> PortLimits.DEFAULT, TransportSecurity.PLAIN, RpcObserver.NONE);
        server = new ServerAddress("dc1", "s1", port.bind(new InetSocketAddress("127.0.0.1", 0)), false);
        ServerStreams streams = new ServerStreams(new Dialer(loops, TransportSecurity.PLAIN), () -> {
            if (!reachable) {
                throw noServer;
            }
            return server;
        });
        Router servers = new Router() {
            @Override
            public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
                PendingReply<RpcResponse<R>> reply = new PendingReply<>();
                queries.add(new Query((ServiceSpecificRequest) request, reply));
                return reply;
            }
        };
        health = new StreamedHealth(
                new SharedQueries<>(
                        new MethodRouter(servers).handlerOf(HealthMethods.SERVICE_NODES),
                        _ -> true,
                        QueryTimes.DEFAULT,
                        new ManualClock()),
                streams,
                _ -> true,
                "dc1",
                QueryTimes.DEFAULT,
                timers,
                new Random(1),
                memory);
    }

    @AfterEach
    void allMemoryIsReleased() {
        health.close();
        port.close();
        loops.close();
        assertThat(memory.reserved()).isZero();
    }

    /** Returns the IDs of the instances, or the error message. */
    private CompletableFuture<Object> read(String service, long index, boolean cache) {
        ServiceSpecificRequest request = new ServiceSpecificRequestBuilder()
                .serviceName(service)
                .datacenter(datacenter)
                .peerName(peer)
                .options(new QueryOptionsBuilder()
                        .minQueryIndex(index)
                        .maxQueryTime(WAIT)
                        .useCache(cache)
                        .token(token)
                        .build())
                .build();
        CompletableFuture<Object> result = new CompletableFuture<>();
        health.call(request, Caller.SELF)
                .whenDone(outcome -> result.complete(
                        switch (outcome) {
                            case Outcome.Success<RpcResponse<IndexedCheckServiceNodes>> success ->
                                success.value().value().nodes().stream()
                                        .map(instance -> instance.service().id())
                                        .toList();
                            case Outcome.Failure<RpcResponse<IndexedCheckServiceNodes>> failure ->
                                failure.cause().getMessage();
                        }));
        return result.orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    private static <T> T next(Queue<T> queue) {
        await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(5)).until(() -> !queue.isEmpty());
        return queue.remove();
    }

    /** Responds to the next subscription with a snapshot. */
    private Responder snapshot(long index, String... ids) {
        MessageWriter events = new MessageWriter();
        for (String id : ids) {
            byte[] instance = new MessageWriter()
                    .message(1, "n1", (node, name) -> node.string(2, name))
                    .message(2, id, (service, name) -> service.string(2, name))
                    .toByteArray();
            events.framed(
                    instance,
                    (event, bytes) -> event.number(1, index).message(10, bytes, (change, all) -> change.bytes(2, all)));
        }
        events.framed(index, (event, at) -> event.number(1, at).bool(2, true));
        Responder stream = next(subscriptions);
        stream.send(events.toByteArray());
        return stream;
    }

    private Responder subscribeToDb() {
        CompletableFuture<Object> first = read("db", 1, false);
        Responder stream = snapshot(10, "db1");
        assertThat(first.join()).isEqualTo(List.of("db1"));
        return stream;
    }

    private void loseServers(Responder stream) {
        reachable = false;
        stream.end(new Status(Code.UNAVAILABLE, "shutting down"));
    }

    @Test
    void aNarrowedTokenWakesReadersAtTheSameIndex() {
        Responder stream = subscribeToDb();
        CompletableFuture<Object> cache = read("db", 10, true);
        CompletableFuture<Object> blocking = read("db", 10, false);
        stream.end(ACL_CHANGE);
        snapshot(10);
        assertThat(cache.join()).isEqualTo(List.of());
        assertThat(blocking.join()).isEqualTo(List.of());
    }

    @Test
    void aCacheThatMissedTheSnapshotIsRefreshed() {
        subscribeToDb().end(ACL_CHANGE);
        CompletableFuture<Object> blocking = read("db", 10, false);
        snapshot(10);
        blocking.join();
        CompletableFuture<Object> cache = read("db", 10, true);
        timers.advance(Duration.ofSeconds(5));
        assertThat(cache).isCompletedWithValue(List.of());
    }

    @Test
    void anUnchangedSnapshotDoesNotWakeBlockingQueries() {
        Responder stream = subscribeToDb();
        CompletableFuture<Object> blocking = read("db", 10, false);
        CompletableFuture<Object> cache = read("db", 10, true);
        stream.end(new Status(Code.UNAVAILABLE, "shutting down"));
        snapshot(10, "db1");
        cache.join();
        assertThat(blocking).isNotDone();
    }

    @Test
    void aCacheDoesNotBlockOnOldInstancesWhenNoStreamReplacesThem() {
        Responder stream = subscribeToDb();
        CompletableFuture<Object> cache = read("db", 10, true);
        reachable = false;
        stream.end(ACL_CHANGE);
        Query query = next(queries);
        assertThat(query.request().options().minQueryIndex()).isZero();
        query.reply().fail(new RpcException(NO_SERVERS));
        assertThat(cache.join()).isEqualTo(NO_SERVERS);
    }

    /** An agent without gossip has servers that are only unreachable, so its error allows a retry. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void servesTheLastKnownInstancesUntilAServerIsBack(boolean withoutGossip) {
        if (withoutGossip) {
            noServer = new TryAgainException(NO_SERVERS);
        }
        loseServers(subscribeToDb());
        next(queries).reply().fail(new RpcException(NO_SERVERS));
        assertThat(read("db", 1, false)).isCompletedWithValue(List.of("db1"));

        CompletableFuture<Object> blocking = read("db", 10, false);
        reachable = true;
        await().atMost(TIMEOUT).until(() -> timers.waiting() == 3);
        timers.advance(Duration.ofSeconds(8));
        snapshot(11, "db1", "db2");
        assertThat(blocking.join()).isEqualTo(List.of("db1", "db2"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ACL not found", ErrorMessages.TOKEN_UNVERIFIED})
    void dropsTheLastKnownInstancesWhenAServerRejectsTheToken(String error) {
        loseServers(subscribeToDb());
        next(queries).reply().fail(RpcException.received(error));
        await().atMost(TIMEOUT).until(() -> memory.reserved() == 0);
        CompletableFuture<Object> blocking = read("db", 1, false);
        next(queries).reply().fail(RpcException.received(error));
        assertThat(blocking.join()).isEqualTo(error);
    }

    @Test
    void aServiceOverTheMemoryLimitIsReadWithOneSharedQuery() {
        CompletableFuture<Object> first = read("db", 1, false);
        snapshot(
                10,
                IntStream.range(0, 100).mapToObj(id -> id + "x".repeat(1500)).toArray(String[]::new));
        assertThat(next(queries).request().options().minQueryIndex()).isEqualTo(1);
        for (int watcher = 0; watcher < 20; watcher++) {
            assertThat(read("db", 2, false)).isNotDone();
        }
        assertThat(queries).hasSize(1);
        assertThat(first).isNotDone();
        assertThat(memory.reserved()).isLessThan(10_000);
    }

    @ParameterizedTest
    @CsvSource({"dc1, ''", "dc2, ''", "dc1, acme"})
    void watchersShareOneStreamWhereverTheServiceIs(String inDatacenter, String ofPeer) {
        datacenter = inDatacenter;
        peer = ofPeer;
        subscribeToDb();
        assertThat(read("db", 2, false)).isCompletedWithValue(List.of("db1"));
        assertThat(read("db", 0, true)).isCompletedWithValue(List.of("db1"));
        assertThat(requests).containsExactly(MaterializedInstances.request("db", false, peer, "", datacenter));
        assertThat(queries).isEmpty();

        datacenter = "dc3";
        assertThat(read("db", 1, false)).isNotDone();
    }

    @Test
    void aServerStreamsFromAnotherDatacenterWithoutItsLocalTokens() {
        health.close();
        RelayedStreams relay = new RelayedStreams(
                "dc1", _ -> () -> server, "local"::equals, new Dialer(loops, TransportSecurity.PLAIN));
        health = new StreamedHealth(health, relay, _ -> true, "dc1", QueryTimes.DEFAULT, timers, new Random(1), memory);
        datacenter = "dc2";
        token = "local";
        subscribeToDb();
        token = "global";
        subscribeToDb();
        assertThat(requests)
                .containsExactly(
                        MaterializedInstances.request("db", false, "", "dc2"),
                        MaterializedInstances.request("db", false, "global", "dc2"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UNIMPLEMENTED", "UNAUTHENTICATED", "FAILED_PRECONDITION"})
    void aQueryDecidesWhenAnotherDatacenterEndsTheStream(Code code) {
        datacenter = "dc2";
        Responder stream = subscribeToDb();
        CompletableFuture<Object> blocking = read("db", 10, false);
        stream.end(new Status(code, "no stream"));
        next(queries).reply().fail(new RpcException("No path to datacenter"));
        assertThat(blocking.join()).isEqualTo("No path to datacenter");

        datacenter = "";
        subscribeToDb();
    }

    @Test
    void aRestartedStreamNeedsNoMemoryForUnchangedInstances() {
        String[] ids =
                IntStream.range(0, 40).mapToObj(id -> id + "x".repeat(1500)).toArray(String[]::new);
        CompletableFuture<Object> first = read("db", 1, false);
        Responder stream = snapshot(10, ids);
        first.join();
        assertThat(memory.reserved()).isGreaterThan(memory.limit() / 2);
        CompletableFuture<Object> second = read("db", 10, false);
        stream.end(new Status(Code.UNAVAILABLE, "shutting down"));
        snapshot(11, ids);
        assertThat(second.join()).isEqualTo(first.join());
    }

    @Test
    void aSilentDatacenterLeavesRoomForLocalViews() {
        datacenter = "dc2";
        for (int count = 0; count < 100; count++) {
            assertThat(read("service" + count, 1, false)).isNotDone();
        }
        queries.clear();
        datacenter = "";
        assertThat(read("db", 1, false)).isNotDone();
        assertThat(queries).isEmpty();
    }

    @Test
    void streamsOnlyAsManyServicesAsFit() {
        for (int count = 0; count < 100; count++) {
            assertThat(read("service" + count, 1, false)).isNotDone();
        }
        assertThat(queries).hasSizeBetween(50, 90);
    }

    @Test
    void keepsOneConnectionPerServerHoweverOftenTheCurrentOneChanges() throws IOException {
        InetSocketAddress address = port.bind(new InetSocketAddress("127.0.0.1", 0));
        AtomicInteger calls = new AtomicInteger();
        try (ServerStreams streams = new ServerStreams(
                new Dialer(loops, TransportSecurity.PLAIN),
                () -> new ServerAddress("dc1", "s" + calls.getAndIncrement() % 2, address, false))) {
            for (int count = 0; count < 6; count++) {
                streams.subscribe(new ViewKey("web", false, "").request("dc1"), new ResponseListener() {
                    @Override
                    public void message(byte[] message) {}

                    @Override
                    public void ended(Status status) {}
                });
                next(subscriptions);
            }
            assertThat(port.connectionsOf(address.getAddress())).isEqualTo(2);
        }
    }

    @Test
    void aStreamThatALoadBalancerPassedToAFrozenServerEndsAndCountsAsNoResponse() throws Exception {
        CompletableFuture<Outcome<?>> tracked = new CompletableFuture<>();
        CompletableFuture<Status> ended = new CompletableFuture<>();
        try (ServerSocket frozen = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ServerStreams streams =
                        new ServerStreams(new Dialer(loops, TransportSecurity.PLAIN), new Destination() {
                            @Override
                            public ServerAddress server() {
                                return new ServerAddress(
                                        "dc1", "s1", (InetSocketAddress) frozen.getLocalSocketAddress(), false);
                            }

                            @Override
                            public boolean isLoadBalancer(ServerAddress server) {
                                return true;
                            }

                            @Override
                            public <T> Reply<T> track(ServerAddress server, SentCall<T> call) {
                                call.reply().whenDone(tracked::complete);
                                return new PendingReply<>();
                            }
                        })) {
            streams.subscribe(new ViewKey("web", false, "").request("dc1"), new ResponseListener() {
                @Override
                public void message(byte[] message) {}

                @Override
                public void ended(Status status) {
                    ended.complete(status);
                }
            });

            // The usual keepalive takes 40 seconds.
            assertThat(ended.get(35, TimeUnit.SECONDS).code()).isEqualTo(Code.UNAVAILABLE);
            assertThat(tracked.get()).isInstanceOf(Outcome.Failure.class);
        }
    }

    @Test
    void doesNotStreamAServiceWithAVeryLongName() {
        assertThat(read("x".repeat(2000), 1, false)).isNotDone();
        assertThat(queries).hasSize(1);
        assertThat(memory.reserved()).isZero();
    }
}
