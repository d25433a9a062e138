package dev.praetor.agent.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.Bytes;
import dev.praetor.base.memory.MemoryLimitException;
import dev.praetor.base.reply.Reply;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.model.error.ErrorMessages;
import dev.praetor.model.feature.FeatureErrors;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.kv.IndexedDirEntries;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.request.DCSpecificRequestCodec;
import dev.praetor.model.request.KeyRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.Ticket;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.ClusterCaMethods;
import dev.praetor.protocol.KvMethods;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.StatusMethods;
import dev.praetor.protocol.settings.QueryTimes;
import dev.praetor.rpc.CallClient;
import dev.praetor.rpc.RemoteException;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.delivery.CallTimes;
import dev.praetor.rpc.delivery.ClientRouter;
import dev.praetor.rpc.delivery.LeaderHold;
import dev.praetor.rpc.delivery.ServerClient;
import dev.praetor.rpc.delivery.ServerProbe;
import dev.praetor.rpc.select.Network;
import dev.praetor.rpc.select.ServerHealth;
import dev.praetor.server.TestCluster;
import dev.praetor.server.TestServer;
import dev.praetor.server.members.GossipServers;
import dev.praetor.server.members.LanServers;
import dev.praetor.server.members.ServerMember;
import dev.praetor.server.phase.PhaseGate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A client agent in front of three servers: wire-rpc.md 4.1. */
class ClientRouterTest {

    private static final Duration HOLD = Duration.ofSeconds(7);
    private static final CallTimes TIMES = new CallTimes(() -> Duration.ofSeconds(60), HOLD, QueryTimes.DEFAULT);

    private final TestCluster cluster = new TestCluster(3);
    private final List<TestServer> running = List.of(cluster.start(0), cluster.start(1), cluster.start(2));
    private final AtomicInteger failures = new AtomicInteger();
    private final Pools pools = cluster.gossip.join(TestServer.settings());
    private final LanServers servers =
            new LanServers(TestServer.DATACENTER, () -> pools.lan().members());
    private final GossipServers selector =
            new GossipServers(servers::alive, () -> 4, server -> false, new Random(1), failures::incrementAndGet);
    private final LeaderHold hold = LeaderHold.ofClient(HOLD, cluster.timers, Runnable::run, new Random(1));
    private final ClientRouter client = routerOver(cluster.links().calls());

    ClientRouterTest() {
        cluster.timers.advance(TestCluster.ELECTION.plusSeconds(4));
        servers.refresh();
    }

    @AfterEach
    void close() {
        hold.close();
        cluster.close();
    }

    private TestServer.Call<IndexedDirEntries> read(QueryOptions options) {
        KeyRequest request = new KeyRequest("", Bytes.of("k"), options);
        return new TestServer.Call<>(client.call(KvMethods.GET, request, Caller.SELF));
    }

    private TestServer.Call<IndexedDirEntries> read() {
        return read(TestServer.DEFAULT);
    }

    private ServerHealth healthOver(CallClient calls) {
        return new ServerHealth(
                selector,
                new ServerProbe(calls),
                new ServerHealth.Context(
                        Network.LAN, cluster.clock, cluster.timers, Runnable::run, new Random(1), () -> {}));
    }

    private ClientRouter routerOver(CallClient calls) {
        return new ClientRouter(new ServerClient(calls, healthOver(calls), TIMES, cluster.clock), hold);
    }

    private void kill(ServerAddress server) {
        running.stream()
                .filter(each -> each.port() == server.address().getPort())
                .forEach(TestServer::close);
    }

    @Test
    void everyServerHandlesRequests() {
        running.getFirst().put("k", "v");
        for (ServerAddress server : selector.shuffled()) {
            selector.prefer(server);
            assertThat(selector.server()).isEqualTo(server);
            assertThat(read().value().entries()).hasSize(1);
        }
        assertThat(failures).hasValue(0);
    }

    @Test
    void responseThatDoesNotFitIsNotRepeatedAndKeepsTheServer() {
        ServerAddress requested = selector.server();
        ClientRouter full = failingWith(MemoryLimitException.tooLarge("RPC response too large"));
        KeyRequest request = new KeyRequest("", Bytes.of("k"), TestServer.DEFAULT);

        assertThat(new TestServer.Call<>(full.call(KvMethods.GET, request, Caller.SELF)).error())
                .isEqualTo("RPC response too large");
        assertThat(selector.server()).isEqualTo(requested);
        assertThat(failures).hasValue(0);
    }

    @Test
    void writeWakesBlockingQuery() {
        running.getFirst().put("k", "v");
        long index = read().value().meta().index();
        TestServer.Call<IndexedDirEntries> blocked =
                read(new QueryOptionsBuilder().minQueryIndex(index).build());
        assertThat(blocked.isDone()).isFalse();
        running.getFirst().put("k", "w");
        assertThat(blocked.value().meta().index()).isGreaterThan(index);
    }

    @Test
    void lookupOutlastsOneServerButFailsAtOnceInAnOutage() {
        running.getFirst().put("k", "v");
        ServerHealth health = healthOver(cluster.links().calls());
        Router lookups = new ClientRouter(new ServerClient(cluster.links().calls(), health, TIMES, cluster.clock), hold)
                .untilOutage(health, cluster.clock);
        KeyRequest request = new KeyRequest(
                "", Bytes.of("k"), new QueryOptionsBuilder().allowStale(true).build());
        kill(selector.server());
        var retried = new TestServer.Call<>(lookups.call(KvMethods.GET, request, Caller.SELF));
        cluster.timers.advance(Duration.ofMillis(100));
        assertThat(retried.value().entries()).hasSize(1);
        running.forEach(TestServer::close);
        assertThat(new TestServer.Call<>(lookups.call(KvMethods.GET, request, Caller.SELF)).failed())
                .isTrue();
    }

    @Test
    void failsOverToNextServer() {
        running.getFirst().put("k", "v");
        ServerAddress first = selector.shuffled().stream()
                .filter(server ->
                        server.address().getPort() != running.getFirst().port())
                .findFirst()
                .orElseThrow();
        selector.prefer(first);
        kill(first);
        TestServer.Call<IndexedDirEntries> read = read();
        assertThat(read.isDone()).isFalse();
        cluster.timers.advance(HOLD.dividedBy(8));
        assertThat(read.value().entries()).hasSize(1);
        assertThat(selector.server()).isNotEqualTo(first);
        assertThat(failures).hasValue(1);
    }

    @Test
    void retriesUntilHoldTimeoutWithoutLeader() {
        running.getFirst().close();
        running.get(1).close();
        TestServer.Call<IndexedDirEntries> read = read();
        cluster.timers.advance(HOLD.minusMillis(1));
        assertThat(read.isDone()).isFalse();
        cluster.timers.advance(HOLD.plusMillis(1));
        assertThat(read.error()).isIn("No cluster leader", "rpc error getting client: dial tcp: connection refused");
        assertThat(failures).hasPositiveValue();
    }

    @Test
    void returnsRejectionImmediatelyAndKeepsServer() {
        ServerAddress requested = selector.server();
        KeyRequest unknownDatacenter = new KeyRequest("mars", Bytes.of("k"), TestServer.DEFAULT);
        TestServer.Call<IndexedDirEntries> read =
                new TestServer.Call<>(client.call(KvMethods.GET, unknownDatacenter, Caller.SELF));
        assertThat(read.error()).isEqualTo("rpc error making call: No path to datacenter");
        assertThat(selector.server()).isEqualTo(requested);
        assertThat(failures).as("a rejection is not a failure of the servers").hasValue(0);
    }

    private ClientRouter rejectingWith(String error) {
        return failingWith(new RemoteException(error));
    }

    private ClientRouter failingWith(Throwable error) {
        CallClient calls = new CallClient() {
            @Override
            public Reply<byte[]> call(ServerAddress server, String method, byte[] body, Duration timeout) {
                return Reply.failed(error);
            }

            @Override
            public void close() {}
        };
        return routerOver(calls);
    }

    @Test
    void staysWithAServerThatLostAWrite() {
        ServerAddress requested = selector.server();
        String lost = "leadership lost while committing log";
        KVSRequest set = new KVSRequest(
                "", "set", new DirEntryBuilder().key(Bytes.of("k")).build(), TestServer.NO_TOKEN);
        Caller issuer = Caller.SELF.with(new Ticket(1, 2, 3, false));

        var relayed = new TestServer.Call<>(
                rejectingWith(ErrorMessages.FORWARDED + lost).call(KvMethods.APPLY, set, issuer));
        assertThat(relayed.error()).endsWith(lost);
        assertThat(selector.server()).isEqualTo(requested);

        var own = new TestServer.Call<>(rejectingWith(lost).call(KvMethods.APPLY, set, issuer));
        assertThat(own.error()).endsWith(lost);
        assertThat(selector.server()).isEqualTo(requested);
    }

    @Test
    void unavailableFeatureIsNotAFailureOfTheServer() {
        ServerAddress requested = selector.server();
        ClientRouter router = rejectingWith(FeatureErrors.UNAVAILABLE + "a server is down");

        var trust =
                new TestServer.Call<>(router.call(ClusterCaMethods.TRUST, DCSpecificRequestCodec.ZERO, Caller.SELF));

        assertThat(trust.error()).endsWith("a server is down");
        assertThat(selector.server()).isEqualTo(requested);
    }

    @Test
    void writeThatAnInactiveServerRejectsGoesToAnotherServer() {
        ServerAddress inactive = selector.server();
        CallClient network = cluster.links().calls();
        CallClient calls = new CallClient() {
            @Override
            public Reply<byte[]> call(ServerAddress server, String method, byte[] body, Duration timeout) {
                return server.equals(inactive)
                        ? Reply.failed(new RemoteException(PhaseGate.INACTIVE))
                        : network.call(server, method, body, timeout);
            }

            @Override
            public void close() {}
        };
        ClientRouter router = routerOver(calls);
        KVSRequest set = new KVSRequest(
                "", "set", new DirEntryBuilder().key(Bytes.of("k")).build(), TestServer.NO_TOKEN);

        TestServer.Call<Boolean> write = new TestServer.Call<>(router.call(KvMethods.APPLY, set, Caller.SELF));
        assertThat(write.isDone()).isFalse();
        cluster.timers.advance(HOLD.dividedBy(8));

        assertThat(write.isDone()).isTrue();
        assertThat(read().value().entries()).hasSize(1);
    }

    @Test
    void failsImmediatelyWithoutServers() {
        for (String name : List.of(TestServer.NODE, "server-1", "server-2")) {
            cluster.gossip.left(name);
        }
        servers.refresh();
        assertThat(read().error()).isEqualTo("No known Consul servers");
        assertThat(failures).hasValue(1);
        TestServer.Call<String> leader =
                new TestServer.Call<>(client.call(StatusMethods.LEADER, DCSpecificRequestCodec.ZERO, Caller.SELF));
        assertThat(leader.error()).isEqualTo("No known Consul servers");
        assertThatThrownBy(selector::server).hasMessage("No known Consul servers");
    }

    @Test
    void clientsSpreadOverTheServers() {
        Set<ServerAddress> first = new HashSet<>();
        for (int seed = 0; seed < 32; seed++) {
            first.add(new GossipServers(
                            servers::alive, () -> 4, server -> false, new Random(seed), failures::incrementAndGet)
                    .server());
        }
        assertThat(first).hasSize(3);
    }

    @Test
    void serverThatReturnsDoesNotReplaceTheCurrentOne() {
        List<ServerMember> alive = new ArrayList<>(servers.alive());
        GossipServers choice = new GossipServers(() -> alive, () -> 4, _ -> false, new Random(1), () -> {});
        ServerAddress current = alive.getFirst().rpcAddress();
        choice.prefer(current);
        for (int flap = 0; flap < 32; flap++) {
            ServerMember flapping = alive.removeLast();
            assertThat(choice.server()).isEqualTo(current);
            alive.add(flapping);
            assertThat(choice.server()).isEqualTo(current);
        }
    }

    @Test
    void neverSelectsFailedServer() {
        ServerAddress failedServer = selector.server();
        cluster.gossip.failed(failedServer.nodeName());
        servers.refresh();
        assertThat(selector.server()).isNotEqualTo(failedServer);
        assertThat(selector.shuffled()).hasSize(2).doesNotContain(failedServer);
        selector.prefer(failedServer);
        assertThat(selector.server()).isNotEqualTo(failedServer);
    }

    @Test
    void rejectionThatQuotesAnOutageIsNotRetried() {
        KVSRequest unknown = new KVSRequest(
                "",
                "No cluster leader",
                new DirEntryBuilder().key(Bytes.of("k")).build(),
                TestServer.NO_TOKEN);

        String error = new TestServer.Call<>(client.call(KvMethods.APPLY, unknown, Caller.SELF)).error();

        assertThat(error).contains("Invalid KVS operation", "No cluster leader");
        assertThat(failures).hasValue(0);
    }
}
