package dev.praetor.migration.standby;

import static dev.praetor.base.protobuf.MessageWriter.frame;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.gossip.Member;
import dev.praetor.grpc.Method;
import dev.praetor.grpc.Methods;
import dev.praetor.grpc.ResponseListener;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.http2.ClientConnection;
import dev.praetor.grpc.http2.GrpcLimits;
import dev.praetor.grpc.http2.GrpcPort;
import dev.praetor.model.wire.Codecs;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.rpc.CallClient;
import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.CallOrigin;
import dev.praetor.rpc.Loops;
import dev.praetor.rpc.PortProtocol;
import dev.praetor.rpc.RpcObserver;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.SnapshotExchange;
import dev.praetor.rpc.TransportSecurity;
import dev.praetor.rpc.client.DialListener;
import dev.praetor.rpc.client.Dialer;
import dev.praetor.rpc.client.SnapshotDialer;
import dev.praetor.rpc.delivery.CallBodies;
import dev.praetor.rpc.delivery.CallTimes;
import dev.praetor.rpc.port.PortLimits;
import dev.praetor.rpc.port.PortServices;
import dev.praetor.rpc.port.ServerPort;
import dev.praetor.server.members.LanServers;
import dev.praetor.server.members.ServerTags;
import dev.praetor.server.settings.ServerTimings;
import dev.praetor.server.watch.WatchSettings;
import io.netty.channel.Channel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests a standby's relay between many agents and three simulated Consul servers. */
final class RelayedFleetTest {
    private static final String SUBSCRIBE = "subscribe.StateChangeSubscription/Subscribe";
    private static final String LOGIN = "hashicorp.consul.acl.ACLService/Login";

    private final ManualClock clock = new ManualClock();
    private final ManualTimers timers = new ManualTimers(clock);
    private final Loops loops = Loops.create(2);
    private final Dialer dialer = new Dialer(loops, TransportSecurity.PLAIN);
    private final List<ServerPort> ports = new ArrayList<>();
    private final AtomicInteger openCalls = new AtomicInteger();
    private final List<PendingReply<byte[]>> pendingRpcs = new ArrayList<>();
    private final Map<String, String> addresses = new ConcurrentHashMap<>();

    /** The leader that each running server names. */
    private final Map<String, String> named = new ConcurrentHashMap<>();

    private final CallClient consul = new CallClient() {
        @Override
        public Reply<byte[]> call(ServerAddress server, String method, byte[] body, Duration timeout) {
            if (!method.equals("Status.Leader")) {
                pendingRpcs.add(new PendingReply<>());
                return pendingRpcs.getLast();
            }
            String name = named.get(server.nodeName());
            return name == null
                    ? Reply.failed(CallFailedException.unconnected("connection refused", null))
                    : Reply.of(CallBodies.encode(addresses.getOrDefault(name, ""), Codecs.STRING));
        }

        @Override
        public void close() {}
    };
    private final CallTimes times = new CallTimes(
            ServerTimings.DEFAULT.rpcClient(), ServerTimings.DEFAULT.rpcHold(), WatchSettings.DEFAULT.queryTimes());
    private final RequestSwitch requests = new RequestSwitch(clock, timers, Runnable::run, times, 1 << 20);
    private final ConsulLeader leader;
    private final SwitchedStreams streams;

    RelayedFleetTest() throws IOException {
        List<Member> members = new ArrayList<>();
        for (int number = 1; number <= 3; number++) {
            String name = "c" + number;
            int port = listen(methodsOf(name), PortLimits.DEFAULT).getPort();
            ServerTags tags = new ServerTags("dc1", TwoClusters.id(number), port, 0, 0, 0, false, 0, true, false);
            members.add(ServerTags.member(name, new InetSocketAddress("127.0.0.1", 8300 + number), tags.lan()));
            addresses.put(name, "127.0.0.1:" + port);
            named.put(name, "c1");
        }
        LanServers servers = new LanServers("dc1", () -> members);
        servers.refresh();
        leader = new ConsulLeader("p1", servers, consul, clock);
        streams = new SwitchedStreams(requests, leader);
    }

    @AfterEach
    void stop() {
        ports.forEach(ServerPort::close);
        loops.close();
    }

    /** Each method sends the server's name, and stays open. */
    private Methods methodsOf(String server) {
        Method greet = (_, responder) -> {
            openCalls.incrementAndGet();
            responder.onClosed(openCalls::decrementAndGet);
            responder.send(frame(server.getBytes(UTF_8)));
        };
        return new Methods.Builder()
                .add(SUBSCRIBE, greet)
                .add(LOGIN, greet)
                .add("only.On/" + server, greet)
                .build();
    }

    private InetSocketAddress listen(Methods methods, PortLimits limits) throws IOException {
        PortServices services = new PortServices((_, _, _) -> Reply.of(new byte[0]))
                .takeover(PortProtocol.GRPC, new GrpcPort(methods, GrpcLimits.DEFAULT));
        ports.add(new ServerPort(loops, services, () -> limits, TransportSecurity.PLAIN, RpcObserver.NONE));
        return ports.getLast().bind(new InetSocketAddress("127.0.0.1", 0));
    }

    private List<ClientConnection> agents(int count) throws IOException {
        InetSocketAddress standby =
                listen(streams.over(methodsOf("p1"), dialer), new PortLimits(Duration.ofMinutes(1), count));
        return IntStream.range(0, count).mapToObj(_ -> connect(standby)).toList();
    }

    private ClientConnection connect(InetSocketAddress address) {
        CompletableFuture<ClientConnection> created = new CompletableFuture<>();
        dialer.dial(new ServerAddress("dc1", "p1", address, false), PortProtocol.GRPC, new DialListener() {
            @Override
            public void connected(Channel channel) {
                created.complete(ClientConnection.over(channel, "p1"));
            }

            @Override
            public void failed(CallFailedException cause) {
                created.completeExceptionally(cause);
            }
        });
        return created.join();
    }

    /** A call's messages as strings, and then its status. */
    private record Responses(BlockingQueue<Object> seen) implements ResponseListener {
        @Override
        public void message(byte[] message) {
            seen.add(new String(message, UTF_8));
        }

        @Override
        public void ended(Status status) {
            seen.add(status);
        }

        Object next() {
            try {
                return Objects.requireNonNull(seen.poll(60, TimeUnit.SECONDS));
            } catch (InterruptedException stopped) {
                throw new IllegalStateException(stopped);
            }
        }
    }

    private static Responses call(ClientConnection agent, String method) {
        Responses responses = new Responses(new LinkedBlockingQueue<>());
        agent.call(method, frame(new byte[0]), responses);
        return responses;
    }

    private void route(boolean relayed, boolean held) {
        requests.setRoute(new Route(relayed, held));
        streams.routeChanged();
    }

    @Test
    void relaysMoreAgentsThanConsulAcceptsConnectionsAndEndsTheirStreamsAtEachSwitch() throws IOException {
        // A call that arrives during the first poll is retried on a timer, which nothing advances here.
        assertThat(leader.serverFor(CallKind.WRITE).nodeName()).isEqualTo("c1");
        List<ClientConnection> agents = agents(150);
        for (boolean relayed : List.of(true, false, true)) {
            List<Responses> calls =
                    agents.stream().map(agent -> call(agent, SUBSCRIBE)).toList();
            assertThat(calls.stream().map(call -> call.next().toString()))
                    .allMatch(server -> server.matches(relayed ? "c[123]" : "p1"));

            route(relayed, true);
            assertThat(openCalls).hasValue(150);
            route(!relayed, false);

            assertThat(calls.stream().map(Responses::next)).containsOnly(SwitchedStreams.SWITCHED);
            await().until(() -> openCalls.get() == 0);
        }
    }

    @Test
    void holdsCallsThatNeedTheLeaderAndRelaysUnknownMethods() throws IOException {
        ClientConnection agent = agents(1).getFirst();
        assertThat(call(agent, "only.On/c1").next()).isEqualTo("c1");

        route(true, true);
        Responses login = call(agent, LOGIN);
        assertThat(call(agent, SUBSCRIBE).next()).asString().matches("c[123]");
        route(false, false);

        assertThat(login.next()).isEqualTo("p1");
        assertThat(call(agent, "only.On/c1").next())
                .isEqualTo(new Status(Status.Code.UNIMPLEMENTED, "unknown method c1 for service only.On"));
    }

    /** Polls the servers, and returns the one that serves each of 200 agents' stale reads. */
    private List<String> staleServers() {
        timers.advance(Duration.ofSeconds(2));
        return IntStream.range(0, 200)
                .mapToObj(host -> new InetSocketAddress(InetAddress.ofLiteral("127.0.1." + host), 1))
                .map(address -> leader.serverFor(CallKind.STALE_READ, new CallOrigin(address, false)))
                .map(ServerAddress::nodeName)
                .toList();
    }

    @Test
    void spreadsStaleReadsAndMovesOnlyTheAgentsOfAServerThatIsLost() {
        List<String> before = staleServers();
        for (String server : named.keySet()) {
            assertThat(before).filteredOn(server::equals).hasSizeGreaterThan(40);
        }

        named.put("c3", "");
        List<String> after = staleServers();
        assertThat(after).containsOnly("c1", "c2");
        assertThat(IntStream.range(0, 200))
                .allMatch(agent ->
                        before.get(agent).equals("c3") || before.get(agent).equals(after.get(agent)));
    }

    @Test
    void servesStaleReadsWithoutALeaderButNotFromARestartedServer() {
        staleServers();
        named.remove("c1");
        named.replaceAll((_, _) -> "");
        assertThat(staleServers()).containsOnly("c2", "c3");
        assertThatThrownBy(() -> leader.serverFor(CallKind.READ)).hasMessageStartingWith("No cluster leader");

        named.put("c1", "");
        assertThat(staleServers()).containsOnly("c2", "c3");
    }

    @Test
    void looksUpTokensOnTheLeaderIfThereIsOne() {
        ConsulCalls calls = new ConsulCalls(consul, leader, times);
        for (String server : List.of("c1", "c2", "c3")) {
            named.replaceAll((_, _) -> server);
            staleServers();
            assertThat(calls.serverFor("ACL.TokenRead", CallKind.STALE_READ, null)
                            .nodeName())
                    .isEqualTo(server);
        }
        named.keySet().retainAll(List.of("c2"));
        staleServers();
        assertThat(calls.serverFor("ACL.TokenRead", CallKind.STALE_READ, null).nodeName())
                .isEqualTo("c2");
    }

    @Test
    void limitsTheConnectionsOfCertificateRequests() {
        ConsulCalls calls = new ConsulCalls(consul, leader, times);
        Runnable sign = () -> calls.call("AutoEncrypt.Sign", new byte[0], CallKind.WRITE, null, null)
                .cancel();
        IntStream.range(0, ConsulCalls.MAX_INSECURE_CALLS).forEach(_ -> sign.run());
        assertThatThrownBy(sign::run).isInstanceOf(TryAgainException.class);

        pendingRpcs.getFirst().succeed(new byte[0]);
        sign.run();
        assertThat(pendingRpcs).hasSize(ConsulCalls.MAX_INSECURE_CALLS + 1);
    }

    @Test
    void limitsTheConnectionsOfSnapshots() throws CallFailedException {
        RelayedSnapshots snapshots =
                new RelayedSnapshots(leader, new SnapshotDialer(dialer)::open, Runnable::run, timers);
        ServerAddress server = leader.serverFor(CallKind.WRITE);
        SnapshotExchange first = snapshots.open(server);
        first.close();
        first.close();
        for (int round = 0; round < 2; round++) {
            for (int transfer = 0; transfer < RelayedSnapshots.MAX_TRANSFERS; transfer++) {
                snapshots.open(server);
            }
            assertThatThrownBy(() -> snapshots.open(server)).hasMessageContaining("already relaying 8 snapshots");
            timers.advance(RelayedSnapshots.COUNTED_FOR);
        }
    }
}
