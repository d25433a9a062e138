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
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.KvMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.SessionMethods;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.delivery.ServerProbe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Real routing and server health in front of {@link SimulatedServers}. All times are simulated. */
class ServerHealthTest {

    private final SimulatedServers servers = new SimulatedServers();
    private final Agent agent = servers.new Agent(Seed.VALUE);
    private final ServerAddress first = agent.health.server();

    /** A call and its outcome so far. */
    private final class Call {
        private final long sentAt = servers.clock.nanoTime();
        private String outcome = "waiting";
        private Duration took;

        <T> Call(Reply<T> reply) {
            reply.whenDone(done -> {
                took = Duration.ofNanos(servers.clock.nanoTime() - sentAt);
                outcome = done instanceof Outcome.Failure<T>(Throwable cause) ? cause.getMessage() : "ok";
            });
        }
    }

    private Call read(Agent from, QueryOptions options) {
        return new Call(from.router.call(KvMethods.GET, new KeyRequest("", Bytes.of("k"), options), Caller.SELF));
    }

    private Call read(Agent from) {
        return read(from, new QueryOptionsBuilder().build());
    }

    private Call watch(Agent from, boolean stale, Duration wait) {
        return read(
                from,
                new QueryOptionsBuilder()
                        .minQueryIndex(servers.index)
                        .maxQueryTime(wait)
                        .allowStale(stale)
                        .build());
    }

    private <Q> Call send(Method<Q, ?> method) {
        return new Call(agent.router.call(method, method.requestCodec().zero(), Caller.SELF));
    }

    private void advance(long millis) {
        servers.timers.advance(Duration.ofMillis(millis));
    }

    private List<Request> sent(Method<?, ?> method) {
        return servers.requests.stream()
                .filter(request -> request.method().equals(method.name()))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"FROZEN, 800", "LEADERLESS, 3500", "ONE_WAY, 3500"})
    void readsAndRenewalsMoveOffABadServer(Fault fault, long millis) {
        servers.inject(first, fault);
        List<Call> calls = List.of(read(agent), send(SessionMethods.RENEW));
        advance(millis);

        assertThat(calls).map(call -> call.outcome).containsOnly("ok");
        assertThat(agent.health.server()).isNotEqualTo(first);
        assertThat(agent.switches).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"FROZEN, 2000", "LEADERLESS, 5000", "ONE_WAY, 14000", "LAGGING, 14000", "CRASHED, 200"})
    void anIdleWatchMovesOffABadServer(Fault fault, long millis) {
        Call watch = watch(agent, fault == Fault.LAGGING, Duration.ofMinutes(5));
        advance(3000);
        servers.inject(first, fault);
        servers.index++;
        advance(millis);

        assertThat(watch.outcome).isEqualTo("ok");
    }

    /** A server that shuts down has no leader before it refuses connections. The times cover its probe and its last chance. */
    @ParameterizedTest
    @ValueSource(longs = {400, 1300, 2400, 3000})
    void callsLeaveALeaderlessServerAsSoonAsItRefusesConnections(long leaderlessMillis) {
        servers.inject(first, Fault.LEADERLESS);
        Call read = read(agent);
        advance(leaderlessMillis);
        assertThat(agent.health.server()).isEqualTo(first);
        servers.inject(first, Fault.CRASHED);
        read(agent);
        advance(20);
        assertThat(agent.health.server()).isNotEqualTo(first);
        advance(500);

        assertThat(read.outcome).isEqualTo("ok");
        assertThat(agent.switches).isEqualTo(1);
    }

    /** The times cover the probe, the search and the pause between two searches. */
    @ParameterizedTest
    @ValueSource(longs = {400, 1300, 3000, 3300, 3700, 4000, 4300, 5000})
    void staleReadsLeaveAServerThatStopsDuringAnElection(long leaderlessMillis) {
        servers.injectEverywhere(Fault.LEADERLESS);
        read(agent);
        advance(leaderlessMillis);
        servers.inject(first, Fault.CRASHED);
        Call stale = read(agent, new QueryOptionsBuilder().allowStale(true).build());
        advance(20);
        assertThat(agent.health.server()).isNotEqualTo(first);
        advance(500);

        assertThat(stale.outcome).isEqualTo("ok");
        assertThat(agent.switches).isEqualTo(1);
        assertThat(agent.health.isDown()).isFalse();
    }

    @Test
    void aStreamThatCannotConnectDoesNotMoveAnAgentDuringAnElection() {
        servers.injectEverywhere(Fault.LEADERLESS);
        Call read = read(agent);
        advance(1000);
        agent.health.failed(first, "subscribe", "connection refused");
        advance(1000);
        servers.injectEverywhere(Fault.NONE);
        advance(100);

        assertThat(read.outcome).isEqualTo("ok");
        assertThat(agent.switches).isZero();
    }

    @Test
    void logsNoRoutineProbeAtTheDebugLevel() {
        watch(agent, false, Duration.ofMinutes(5));
        assertThat(DebugLog.during("server changed state", () -> advance(15_000)))
                .isEmpty();
        assertThat(servers.requests).as("the watch and its probes").hasSizeGreaterThan(5);
    }

    @Test
    void logsWhyItLeavesAServer() {
        List<String> lines = DebugLog.during("server changed state: server=" + first.hostAndPort(), () -> {
            servers.inject(first, Fault.FROZEN);
            send(SessionMethods.RENEW);
            advance(800);
        });

        assertThat(lines)
                .startsWith(
                        "from=TRUSTED to=PROBING reason=\"a call is slow\"",
                        "from=PROBING to=SEARCHING reason=\"it does not respond\"",
                        "from=SEARCHING to=LEAVING reason=\"another server is better\"",
                        "from=LEAVING to=DISTRUSTED reason=\"its last chance has passed\"");
    }

    @Test
    void logsTheStartAndTheEndOfAnOutage() {
        List<String> lines = DebugLog.during("server outage changed state: datacenter=dc1", () -> {
            servers.injectEverywhere(Fault.CRASHED);
            read(agent);
            advance(3000);
            servers.injectEverywhere(Fault.NONE);
            agent.health.heard();
        });

        assertThat(lines)
                .containsExactly(
                        "from=NONE to=REFUSED reason=\"a search found no usable server\"",
                        "from=REFUSED to=NONE reason=\"a server has responded\"");
    }

    @Test
    void aWatchMovesOffAServerThatIsNoLongerTheCurrentOne() {
        Call watch = watch(agent, false, Duration.ofMinutes(5));
        ServerAddress second = otherThan(first);
        agent.health.prefer(second);
        advance(1000);
        servers.inject(first, Fault.FROZEN);
        servers.index++;
        advance(2000);

        assertThat(watch.outcome).isEqualTo("ok");
        assertThat(agent.health.server()).isEqualTo(second);
        assertThat(agent.switches).isZero();
    }

    private ServerAddress otherThan(ServerAddress server) {
        return agent.health.shuffled().stream()
                .filter(each -> !each.equals(server))
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @EnumSource(names = {"FROZEN", "CRASHED"})
    void aWatchSurvivesSeveralFailuresAndEndsOnTime(Fault fault) {
        Call watch = watch(agent, false, Duration.ofSeconds(100));
        for (int failure = 0; failure < 3; failure++) {
            advance(25_000);
            servers.injectEverywhere(Fault.NONE);
            servers.inject(sent(KvMethods.GET).getLast().server(), fault);
        }
        advance(26_000);

        assertThat(watch.outcome).isEqualTo("ok");
        assertThat(watch.took).isBetween(Duration.ofSeconds(100), Duration.ofSeconds(101));
    }

    @Test
    void anUnrepeatableWriteIsSentOnceAndFailsWhenItsServerIsGone() {
        servers.inject(first, Fault.FROZEN);
        Call write = send(AclMethods.POLICY_SET);
        advance(7000);
        assertThat(write.outcome).isEqualTo("waiting");
        advance(4000);

        assertThat(write.outcome).contains(first.hostAndPort(), "may or may not have been applied");
        assertThat(sent(AclMethods.POLICY_SET)).hasSize(1);
    }

    @Test
    void anUnrepeatableWriteSurvivesAFalseAlarm() {
        servers.inject(first, Fault.FROZEN);
        Call write = send(AclMethods.POLICY_SET);
        advance(5000);
        servers.inject(first, Fault.NONE);
        advance(100);

        assertThat(write.outcome).isEqualTo("ok");
        assertThat(agent.switches).isEqualTo(1);
    }

    @Test
    void aWriteOnAServerThatMissesTheEndOfAnOutageIsRetriedOnceRejected() {
        servers.injectEverywhere(Fault.LEADERLESS);
        watch(agent, true, Duration.ofMinutes(5));
        advance(20_000);
        ServerAddress laggard = agent.health.server();
        Call write = send(AclMethods.POLICY_SET);
        servers.injectEverywhere(Fault.NONE);
        servers.inject(laggard, Fault.LEADERLESS);
        advance(8000);

        assertThat(write.outcome).isEqualTo("ok");
    }

    @Test
    void aWatchThatHasUsedUpItsRetriesSurvivesARejectionWhileAnotherServerWorks() {
        servers.members = 10_000;
        servers.inject(first, Fault.CRASHED);
        Call watch = watch(agent, false, Duration.ofSeconds(20));
        advance(1000);
        servers.inject(first, Fault.NONE);
        servers.inject(sent(KvMethods.GET).getLast().server(), Fault.LEADERLESS);
        agent.health.prefer(first);
        for (int second = 0; second < 20; second++) {
            advance(1000);
            read(agent);
        }

        assertThat(watch.outcome).isEqualTo("ok");
    }

    /** A lock holder steps down only when its watch fails. */
    @ParameterizedTest
    @CsvSource({"LEADERLESS, No cluster leader", "UNREACHABLE, i/o timeout"})
    void aWatchFailsWhenNoServerCanServeIt(Fault fault, String error) {
        servers.injectEverywhere(fault);
        Call watch = watch(agent, false, Duration.ofMinutes(5));
        advance(21_000);

        assertThat(watch.outcome).contains(error);
    }

    @ParameterizedTest
    @CsvSource({"FROZEN, 1000", "LEADERLESS, 3500", "ONE_WAY, 3500"})
    void callsMoveOffABadServerBehindALoadBalancer(Fault fault, long millis) {
        Balancer balancer = servers.new Balancer(Seed.VALUE);
        Call watch = watch(balancer.agent, false, Duration.ofMinutes(5));
        advance(100);
        servers.inject(balancer.backend(), fault);
        servers.index++;
        Call read = read(balancer.agent);
        advance(millis);
        assertThat(List.of(read.outcome, watch.outcome)).containsOnly("ok");
        advance(20_000);

        assertThat(balancer.agent.switches).isEqualTo(1);
        assertThat(balancer.connections).isEqualTo(2);
        assertThat(balancer.interruptions).isZero();
    }

    @Test
    void withoutAQuorumCallsBehindALoadBalancerFailInsteadOfMovingForever() {
        Balancer balancer = servers.new Balancer(Seed.VALUE);
        servers.injectEverywhere(Fault.LEADERLESS);
        List<Call> calls = List.of(read(balancer.agent), watch(balancer.agent, false, Duration.ofMinutes(5)));
        advance(15_000);

        assertThat(calls).map(call -> call.outcome).containsOnly("No cluster leader");
        assertThat(sent(KvMethods.GET)).hasSize(2 * 2);
    }

    @Test
    void withoutAQuorumADeadServerBehindALoadBalancerMovesNoCall() {
        Balancer balancer = servers.new Balancer(Seed.VALUE);
        servers.injectEverywhere(Fault.LEADERLESS);
        Call read = read(balancer.agent);
        for (int second = 0; second < 15; second++) {
            advance(1000);
            balancer.agent.health.dialFailed(balancer.agent.health.server());
        }

        assertThat(read.outcome).isEqualTo("No cluster leader");
        assertThat(sent(KvMethods.GET)).hasSize(2);
    }

    @Test
    void aBusyAgentBacksOffFromASilentLoadBalancerAndLooksForOtherAddresses() {
        Balancer balancer = servers.new Balancer(Seed.VALUE);
        servers.injectEverywhere(Fault.FROZEN);
        for (int tick = 0; tick < 80; tick++) {
            read(balancer.agent);
            advance(100);
            if (tick == 40) {
                // The heartbeat that the first reconnect sent has timed out.
                assertThat(balancer.interruptions).isEqualTo(1);
            }
        }

        assertThat(balancer.connections).isLessThanOrEqualTo(7);
    }

    @Test
    void anErrorDoesNotLeadBackToAFrozenServer() {
        servers.inject(first, Fault.FROZEN);
        read(agent);
        advance(1000);
        for (int error = 0; error < 4; error++) {
            agent.health.failed(agent.health.server(), "KVS.Get", "Permission denied");
            assertThat(agent.health.server()).isNotEqualTo(first);
        }
    }

    private Call lookUpToken() {
        return new Call(agent.router
                .untilOutage(agent.health, servers.clock)
                .call(
                        AclMethods.TOKEN_READ,
                        AclMethods.TOKEN_READ.requestCodec().zero(),
                        Caller.SELF));
    }

    @ParameterizedTest
    @CsvSource({"CRASHED, 10", "FROZEN, 10", "CRASHED, 5000", "FROZEN, 100000"})
    void aTokenLookupOutlastsOneServersFailureAndASlowHandshake(Fault fault, int members) {
        servers.members = members;
        servers.handshake = Duration.ofMillis(1500);
        Call lookup = lookUpToken();
        servers.inject(first, fault);
        advance(12_000);
        assertThat(lookup.outcome).isEqualTo("ok");
    }

    @Test
    void rebalancingSkipsAServerWithoutALeader() {
        ServerAddress second = otherThan(first);
        servers.inject(second, Fault.LEADERLESS);
        agent.health.prefer(second);
        advance(10_000);

        assertThat(agent.health.server()).isEqualTo(first);
    }

    @Test
    void aRateLimitOnEveryServerIsNeitherRetriedNorAReasonToMove() {
        watch(agent, false, Duration.ofMinutes(5));
        advance(100);
        servers.injectEverywhere(Fault.RATE_LIMITED);
        Call read = read(agent);
        advance(30_000);

        assertThat(read.outcome).contains("rate limit exceeded");
        assertThat(sent(KvMethods.GET)).hasSize(2);
        assertThat(agent.switches).isZero();
    }

    @Test
    void anAgentWithoutWaitingCallsSendsNothingAndABusyOneHardlyProbes() {
        advance(60_000);
        assertThat(servers.requests).isEmpty();
        watch(agent, false, Duration.ofMinutes(5));
        for (int tick = 0; tick < 600; tick++) {
            read(agent);
            advance(100);
        }

        assertThat(servers.requests.size() - sent(KvMethods.GET).size()).isLessThanOrEqualTo(2 * 6);
    }

    @ParameterizedTest
    @CsvSource({"FROZEN, false", "CRASHED, false", "LEADERLESS, true", "NONE, true"})
    void reportsWhetherAnyServerResponds(Fault fault, boolean expected) {
        servers.injectEverywhere(fault);
        List<Outcome<Boolean>> outcomes = new ArrayList<>();
        agent.health.anyResponds().whenDone(outcomes::add);
        advance(1400);

        assertThat(outcomes).containsExactly(new Outcome.Success<>(expected));
    }

    @ParameterizedTest
    @CsvSource({"pause", "election", "slow link", "saturation"})
    void aDisturbanceMovesNoAgentOfAFleet(String disturbance) {
        List<Agent> fleet = LongStream.range(0, 60)
                .mapToObj(number -> servers.new Agent(Seed.VALUE + 7919 * number))
                .toList();
        fleet.forEach(each -> watch(each, false, Duration.ofMinutes(5)));
        List<Call> calls = new ArrayList<>();
        for (int tick = 0; tick < 100; tick++) {
            switch (disturbance) {
                case "pause" -> servers.inject(first, tick >= 20 && tick < 25 ? Fault.FROZEN : Fault.NONE);
                case "election" -> servers.injectEverywhere(tick >= 20 && tick < 60 ? Fault.LEADERLESS : Fault.NONE);
                case "slow link" -> servers.latency = Duration.ofMillis(400);
                default -> servers.latency = Duration.ofMillis(Math.min(30L * tick, 2000));
            }
            fleet.forEach(each -> calls.add(read(each)));
            advance(100);
        }
        advance(3000);

        assertThat(calls).map(call -> call.outcome).containsOnly("ok");
        assertThat(fleet).map(each -> each.switches).containsOnly(0);
        assertThat(sent(KvMethods.GET)).hasSize(calls.size() + fleet.size());
    }

    @Test
    void agentsOfALargeDatacenterContactNoOtherServerDuringAPauseOfThreeSeconds() {
        servers.members = 15_000;
        servers.injectEverywhere(Fault.FROZEN);
        Call read = read(agent);
        advance(3000);
        servers.injectEverywhere(Fault.NONE);
        advance(10_000);

        assertThat(read.outcome).isEqualTo("ok");
        assertThat(servers.requests).map(Request::server).containsOnly(first);
    }

    @Test
    void agentsOfALargeDatacenterStillLeaveAFrozenServerBeforeASessionEnds() {
        servers.members = 100_000;
        servers.inject(first, Fault.FROZEN);
        Call renewal = send(SessionMethods.RENEW);
        advance(8500);

        assertThat(renewal.outcome).isEqualTo("ok");
    }

    @Test
    void probeDialsOnce() {
        servers.inject(first, Fault.CRASHED);
        Call probe = new Call(new ServerProbe(servers).read(first, true));

        assertThat(probe.outcome).isEqualTo("connection refused");
        assertThat(servers.requests).hasSize(1);
    }

    @Test
    void probeRepeatsARequestThatGotNoResponse() {
        servers.inject(first, Fault.FROZEN);
        Call probe = new Call(new ServerProbe(servers).read(first, true));
        advance(6000);
        servers.inject(first, Fault.NONE);
        advance(100);

        assertThat(probe.outcome).isEqualTo("ok");
        assertThat(servers.requests).hasSize(2);
    }

    @Test
    void dnsLearnsOfAnOutageInALargeDatacenterBeforeAResolverTimesOut() {
        servers.members = 100_000;
        servers.injectEverywhere(Fault.FROZEN);
        read(agent);
        advance(500);
        List<Outcome<Boolean>> outcomes = new ArrayList<>();
        agent.health.anyResponds().whenDone(outcomes::add);
        advance(2700);

        assertThat(outcomes).containsExactly(new Outcome.Success<>(false));
    }

    @ParameterizedTest
    @SeedSource(count = 20)
    void oneFaultyServerAtATimeFailsNoRead(long seed) {
        Random random = new Random(seed);
        Agent subject = servers.new Agent(seed);
        servers.members = 1 << random.nextInt(14);
        List<Fault> faults = List.of(Fault.FROZEN, Fault.CRASHED, Fault.LEADERLESS, Fault.ONE_WAY);
        List<Call> reads = new ArrayList<>();
        List<Call> watches = new ArrayList<>();
        for (int phase = 0; phase < 12; phase++) {
            ServerAddress victim = random.nextInt(3) > 0
                    ? subject.health.server()
                    : subject.health.shuffled().getFirst();
            servers.inject(victim, faults.get(random.nextInt(faults.size())));
            int ticks = random.nextInt(200);
            for (int tick = 0; tick < ticks + 100; tick++) {
                if (tick == ticks) {
                    servers.inject(victim, Fault.NONE);
                }
                switch (random.nextInt(20)) {
                    case 0, 1, 2 -> reads.add(read(subject));
                    case 3 ->
                        reads.add(read(
                                subject,
                                new QueryOptionsBuilder().allowStale(true).build()));
                    case 4 -> watches.add(watch(subject, random.nextBoolean(), Duration.ofSeconds(20)));
                    case 5 -> subject.health.prefer(subject.health.shuffled().getFirst());
                    default -> {}
                }
                advance(100);
            }
        }
        advance(21_000);

        assertThat(reads).map(call -> call.outcome).containsOnly("ok");
        assertThat(watches).map(call -> call.outcome).containsOnly("ok");
        // Shorter than the 20 s after which a session with the shortest TTL ends, even with a renewal every 5 s.
        assertThat(reads).allSatisfy(call -> assertThat(call.took).isLessThan(Duration.ofSeconds(14)));
    }

    @Test
    void aTokenLookupWaitsForAnElectionButNotForALostQuorum() {
        servers.injectEverywhere(Fault.LEADERLESS);
        watch(agent, true, Duration.ofMinutes(5));
        advance(5000);
        assertThat(lookUpToken().outcome).isEqualTo("waiting");
        advance(10_000);
        for (int second = 0; second < 30; second++) {
            assertThat(lookUpToken().outcome).isEqualTo("No cluster leader");
            assertThat(agent.health.isDown()).isFalse();
            advance(1000);
        }

        servers.injectEverywhere(Fault.NONE);
        read(agent);
        advance(100);
        Call lookup = lookUpToken();
        advance(100);
        assertThat(lookup.outcome).isEqualTo("ok");
    }
}
