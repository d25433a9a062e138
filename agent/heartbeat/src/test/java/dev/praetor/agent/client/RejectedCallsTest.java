package dev.praetor.agent.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.client.SimulatedServers.Agent;
import dev.praetor.agent.client.SimulatedServers.Balancer;
import dev.praetor.agent.client.SimulatedServers.Fault;
import dev.praetor.agent.client.SimulatedServers.Request;
import dev.praetor.base.Bytes;
import dev.praetor.base.log.DebugLog;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.build.Seed;
import dev.praetor.build.SeedSource;
import dev.praetor.model.request.KeyRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.AllMethods;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.HeartbeatMethods;
import dev.praetor.protocol.KvMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.TxnMethods;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.select.Network;
import dev.praetor.rpc.select.ServerHealth;
import dev.praetor.server.wan.PrimaryLookups;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Errors that describe one of the {@link SimulatedServers}. All times are simulated. */
class RejectedCallsTest {
    private static final String LIMITED = "rate limit exceeded, try again later or against a different server";
    private static final QueryOptions STALE =
            new QueryOptionsBuilder().allowStale(true).build();

    private final SimulatedServers servers = new SimulatedServers();
    private final Agent agent = servers.new Agent(Seed.VALUE);
    private final ServerAddress first = agent.health.server();
    private final List<String> outcomes = new ArrayList<>();

    private <T> Reply<T> observe(Reply<T> reply) {
        reply.whenDone(
                done -> outcomes.add(done instanceof Outcome.Failure<T>(Throwable cause) ? cause.getMessage() : "ok"));
        return reply;
    }

    private Reply<?> read(Router router, String datacenter, QueryOptions options) {
        return observe(router.call(KvMethods.GET, new KeyRequest(datacenter, Bytes.of("k"), options), Caller.SELF));
    }

    private <Q> void send(Router router, Method<Q, ?> method) {
        observe(router.call(method, method.requestCodec().zero(), Caller.SELF));
    }

    private void advance(long millis) {
        servers.timers.advance(Duration.ofMillis(millis));
    }

    private List<ServerAddress> receiversOf(String method) {
        return servers.requests.stream()
                .filter(request -> request.method().equals(method))
                .map(Request::server)
                .toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "KVS.Get | true | " + LIMITED,
                "KVS.Apply | true | " + LIMITED,
                "Session.Apply | true | " + LIMITED,
                "Catalog.Register | true | " + LIMITED,
                "Txn.Apply | true | " + LIMITED,
                "ACL.TokenSet | true | " + LIMITED,
                "Internal.KeyringOperation | false | " + LIMITED,
                "KVS.Get | false | rpc error making call: " + LIMITED,
                "KVS.Apply | false | rate limit exceeded for operation that can only be performed by the leader",
                "KVS.Get | true | RPC rate limit exceeded",
                "KVS.Apply | false | RPC rate limit exceeded",
                "ConnectCA.Sign | false | Rate limit reached, try again later",
                "Txn.Apply | true | No path to datacenter",
                "Txn.Apply | true | Remote DC has no server currently reachable",
                "Txn.Apply | true | Raft leader not found in server lookup mapping",
                "Txn.Apply | true | rpc error getting client: failed to get conn",
                "Internal.KeyringOperation | false | rpc error getting client: failed to get conn",
                "KVS.Get | true | rpc error making call: no server of datacenter dc2 responds",
                "KVS.Get | true | rpc error making call: EOF",
                "KVS.Apply | false | rpc error making call: EOF",
                "KVS.Get | false | rpc error making call: i/o deadline reached",
                "KVS.Apply | true | Permission denied: token with AccessorID 'primary-dc-down' lacks permission",
                "KVS.Get | false | Permission denied: token with AccessorID '1' lacks permission",
                "KVS.Get | false | ACL not found",
                "KVS.Apply | false | Invalid KVS operation 'No path to datacenter'"
            })
    void movesOnlyACallWithoutEffectWhoseErrorDescribesTheServer(String method, boolean moves, String error) {
        servers.errors =
                request -> request.server().equals(first) && request.method().equals(method) ? error : null;
        send(agent.router, AllMethods.find(method));
        advance(100);

        assertThat(outcomes).containsExactly(moves ? "ok" : "rpc error making call: " + error);
        assertThat(receiversOf(method)).hasSize(moves ? 2 : 1).doesNotHaveDuplicates();
        assertThat(agent.health.server()).as("its own probe succeeds").isEqualTo(first);
    }

    @ParameterizedTest
    @CsvSource({"gossip", "heartbeats"})
    void aLimitMovesATransaction(String kind) {
        Agent subject = kind.equals("gossip") ? agent : servers.agentWithoutGossip(Seed.VALUE);
        ServerAddress limited = subject.health.server();
        servers.inject(limited, Fault.RATE_LIMITED);
        send(subject.router, TxnMethods.APPLY);
        send(subject.router, KvMethods.APPLY);
        advance(100);

        assertThat(outcomes).containsExactly("ok", "ok");
        assertThat(receiversOf("Txn.Apply")).hasSize(2).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @CsvSource({
        "gossip, RATE_LIMITED, 0",
        "gossip, NO_ROUTE, 1",
        "gossip, SILENT_ROUTE, 1",
        "heartbeats, RATE_LIMITED, 0",
        "heartbeats, NO_ROUTE, 1",
        "balancer, RATE_LIMITED, 1",
        "balancer, NO_ROUTE, 1"
    })
    void oneRejectingServerFailsNoCall(String kind, Fault fault, int switches) {
        Balancer balancer = servers.new Balancer(Seed.VALUE);
        Agent subject = switch (kind) {
            case "gossip" -> agent;
            case "heartbeats" -> servers.agentWithoutGossip(Seed.VALUE);
            default -> balancer.agent;
        };
        servers.inject(kind.equals("balancer") ? balancer.backend() : subject.health.server(), fault);
        for (int tick = 0; tick < 50; tick++) {
            read(subject.router, "dc2", STALE);
            send(subject.router.untilOutage(subject.health, servers.clock), AclMethods.TOKEN_READ);
            advance(250);
        }
        advance(15_000);

        assertThat(outcomes).hasSize(100).containsOnly("ok");
        assertThat(subject.switches).isEqualTo(switches);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void onlyAUsableServerIsASubstitute(Fault others) {
        servers.injectEverywhere(others);
        servers.inject(first, Fault.RATE_LIMITED);
        read(agent.router, "dc2", STALE);
        advance(2100);
        assertThat(outcomes).containsExactly("rpc error making call: " + LIMITED);

        advance(5000);
        read(agent.router, "dc2", STALE);
        advance(50);
        assertThat(outcomes).as("a later call does not wait").hasSize(2);
        assertThat(receiversOf("KVS.Get")).containsExactly(first, first);
    }

    @Test
    void misspelledDatacentersShareOneSearchPerInterval() {
        servers.errors = _ -> "No path to datacenter";
        for (int name = 0; name < 100; name++) {
            read(agent.router, "typo" + name, STALE);
            advance(5);
        }

        assertThat(outcomes).hasSize(100);
        assertThat(receiversOf("Status.Leader")).hasSize(2);
    }

    @Test
    void aWriteLimitBehindALoadBalancerRepeatsOneCallPerNewConnection() {
        Balancer balancer = servers.new Balancer(Seed.VALUE);
        servers.errors = request -> request.method().equals("KVS.Apply") ? LIMITED : null;
        for (int tick = 0; tick < 20; tick++) {
            send(balancer.agent.router, KvMethods.APPLY);
            advance(3000);
        }

        assertThat(balancer.connections).isBetween(2, 5);
        assertThat(receiversOf("KVS.Apply")).hasSizeBetween(21, 20 + balancer.connections);
    }

    @Test
    void logsASubstituteOnceForAllCalls() {
        servers.inject(first, Fault.RATE_LIMITED);
        List<String> lines = DebugLog.during("changed the server for rejected calls:", () -> {
            for (int call = 0; call < 10; call++) {
                read(agent.router, "", STALE);
                advance(500);
            }
        });

        assertThat(outcomes).hasSize(10).containsOnly("ok");
        assertThat(lines).singleElement().asString().contains("reason=BUSY").doesNotContain("to=none");
    }

    @Test
    void staleReadsMoveOffALimitedLeader() {
        servers.inject(first, Fault.RATE_LIMITED);
        servers.errors = request -> request.options().allowStale() ? null : "rpc error making call: " + LIMITED;
        read(agent.router, "", STALE);
        advance(100);

        assertThat(outcomes).containsExactly("ok");
    }

    @Test
    void aCallThatEveryServerRejectsReachesEachOnce() {
        servers.errors = request -> request.method().equals("KVS.Get") ? LIMITED : null;
        read(agent.router, "", STALE);
        advance(30_000);

        assertThat(outcomes).containsExactly("rpc error making call: " + LIMITED);
        assertThat(receiversOf("KVS.Get")).hasSize(3).doesNotHaveDuplicates();
    }

    @Test
    void aCallOutlastsTheCrashOfItsSubstitute() {
        servers.inject(first, Fault.RATE_LIMITED);
        read(agent.router, "", STALE);
        advance(100);
        servers.inject(receiversOf("KVS.Get").getLast(), Fault.CRASHED);
        read(agent.router, "", STALE);
        advance(200);

        assertThat(outcomes).containsExactly("ok", "ok");
    }

    @Test
    void aMovedWatchEndsOnTimeAndACanceledCallDoesNotMove() {
        read(
                agent.router,
                "dc2",
                new QueryOptionsBuilder()
                        .minQueryIndex(1)
                        .maxQueryTime(Duration.ofSeconds(30))
                        .build());
        advance(20_000);
        servers.inject(first, Fault.NO_ROUTE);
        Reply<?> canceled = read(agent.router, "dc2", STALE);
        advance(3);
        canceled.cancel();
        advance(10_100);

        assertThat(outcomes).containsExactly("ok");
        assertThat(receiversOf("KVS.Get")).hasSize(3);
    }

    @Test
    void agentsOfALargeDatacenterSpreadTheirHandshakes() {
        servers.members = 100_000;
        servers.inject(first, Fault.RATE_LIMITED);
        read(agent.router, "", STALE);
        advance(2900);
        assertThat(outcomes).hasSize(1);
        assertThat(servers.requests).hasSize(1);
        advance(4000);
        read(agent.router, "", STALE);
        advance(10);

        assertThat(outcomes).endsWith("ok");
    }

    @ParameterizedTest
    @SeedSource(count = 5)
    void whenEveryServerRejectsNoCallIsRepeatedAndNoAgentSwitches(long seed) {
        Random random = new Random(seed);
        List<Fault> faults = List.of(Fault.RATE_LIMITED, Fault.NO_ROUTE);
        servers.alive().forEach(server -> servers.inject(server.rpcAddress(), faults.get(random.nextInt(2))));
        List<Agent> fleet = random.longs(5)
                .mapToObj(each -> each % 2 == 0 ? servers.new Agent(each) : servers.agentWithoutGossip(each))
                .toList();
        for (int tick = 0; tick < 600; tick++) {
            fleet.forEach(each -> read(each.router, "dc2", STALE));
            advance(50);
        }

        assertThat(outcomes).hasSize(3000).doesNotContain("ok");
        assertThat(receiversOf("KVS.Get")).hasSize(3000);
        assertThat(servers.requests.size() - 3000).as("probes in 30 seconds").isLessThan(fleet.size() * 30 * 4);
        assertThat(fleet).map(each -> each.switches).containsOnly(0);

        servers.inject(first, Fault.NONE);
        advance(3000);
        outcomes.clear();
        fleet.forEach(each -> read(each.router, "dc2", STALE));
        advance(100);
        assertThat(outcomes).hasSize(5).containsOnly("ok");
    }

    @ParameterizedTest
    @SeedSource(count = 5)
    void aFaultThatFollowsTheAgentDoesNotMakeItCircle(long seed) {
        Agent subject = servers.new Agent(seed);
        for (int tick = 0; tick < 120; tick++) {
            servers.injectEverywhere(Fault.NONE);
            servers.inject(subject.health.server(), Fault.NO_ROUTE);
            read(subject.router, "dc2", STALE);
            advance(2000);
        }

        assertThat(outcomes).hasSize(120).containsOnly("ok");
        assertThat(subject.switches).isBetween(2, 6);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {LIMITED + " | 5", "No path to datacenter | 1"})
    void anAgentBacksOffFromALoadBalancerWhoseServersAllReject(String error, int connections) {
        Balancer balancer = servers.new Balancer(Seed.VALUE);
        servers.errors = request -> request.method().equals(HeartbeatMethods.HEARTBEAT.name()) ? null : error;
        for (int tick = 0; tick < 600; tick++) {
            read(balancer.agent.router, "dc2", STALE);
            advance(100);
        }

        assertThat(receiversOf("KVS.Get")).hasSize(600);
        assertThat(balancer.connections).isLessThanOrEqualTo(connections);
    }

    @ParameterizedTest
    @CsvSource({
        "No path to datacenter, NONE, ok",
        "rpc error getting client: refused, NONE, ok",
        "rpc error getting client: refused, NO_ROUTE, rpc error getting client: refused",
        "rpc error getting client: refused, SILENT_ROUTE, rpc error getting client: refused",
        "ACL not found, NONE, ACL not found"
    })
    void aServerReachesThePrimaryThroughAPeer(String ownError, Fault bestPeer, String expected) {
        servers.injectEverywhere(Fault.NO_ROUTE);
        servers.inject(first, bestPeer);
        lookUpInPrimary(ownError);

        assertThat(outcomes).containsExactly(expected);
    }

    @Test
    void aServerSkipsAPeerThatRejectsItsLookup() {
        servers.errors = request ->
                request.method().equals("KVS.Get") && receiversOf("KVS.Get").size() == 1 ? LIMITED : null;
        lookUpInPrimary("No path to datacenter");

        assertThat(outcomes).containsExactly("ok");
        assertThat(receiversOf("KVS.Get")).hasSize(2).doesNotHaveDuplicates();
    }

    private void lookUpInPrimary(String ownError) {
        Router direct = new Router() {
            @Override
            public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
                return Reply.failed(RpcException.received(ownError));
            }
        };
        var context = new ServerHealth.Context(
                Network.LAN, servers.clock, servers.timers, Runnable::run, new Random(Seed.VALUE), () -> {});
        read(new PrimaryLookups(direct, servers, servers::alive, context), "primary", STALE);
        advance(2100);
    }
}
