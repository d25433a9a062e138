package dev.praetor.agent.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.agent.client.SimulatedServers.Fault;
import dev.praetor.base.Bytes;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.build.Seed;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberEvent;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.model.request.KeyRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.protocol.KvMethods;
import dev.praetor.protocol.settings.QueryTimes;
import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.delivery.CallTimes;
import dev.praetor.rpc.select.Destination;
import dev.praetor.rpc.select.Network;
import dev.praetor.rpc.select.SentCall;
import dev.praetor.rpc.select.ServerHealth;
import dev.praetor.server.cluster.ServerLinks;
import dev.praetor.server.wan.DatacenterRoutes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A server of dc2 in front of {@link SimulatedServers}, with a delay of 150 ms each way. All times are simulated. */
class RemoteDatacenterTest {
    private static final QueryOptions DEFAULT = new QueryOptionsBuilder().build();
    private static final QueryOptions BLOCKING = new QueryOptionsBuilder()
            .minQueryIndex(1)
            .maxQueryTime(Duration.ofMinutes(5))
            .build();

    private final SimulatedServers servers = new SimulatedServers();
    private final List<String> outcomes = new ArrayList<>();
    private int switches;
    private final DatacenterRoutes routes = routesOf("dc2");
    private final Destination dc1 = routes.servers("dc1");
    private final ServerAddress first = dc1.server();

    RemoteDatacenterTest() {
        servers.latency = Duration.ofMillis(300);
        servers.handshake = Duration.ofMillis(600);
    }

    private DatacenterRoutes routesOf(String local) {
        DatacenterRoutes started = DatacenterRoutes.start(
                local,
                Pools.standalone(SimulatedServers.member(1), SimulatedServers.member(1)),
                new ServerLinks(
                        servers,
                        _ -> {
                            throw CallFailedException.unconnected("connection refused", null);
                        },
                        _ -> null,
                        null),
                new ServerHealth.Context(
                        Network.WAN,
                        servers.clock,
                        servers.timers,
                        Runnable::run,
                        new Random(Seed.VALUE),
                        () -> switches++),
                new CallTimes(() -> Duration.ofSeconds(60), Duration.ofSeconds(7), QueryTimes.DEFAULT),
                "local"::equals);
        publish(started, MemberEvent.Kind.JOINED, MemberStatus.ALIVE, 1, 2, 3);
        return started;
    }

    private static void publish(DatacenterRoutes to, MemberEvent.Kind kind, MemberStatus status, int... numbers) {
        for (int number : numbers) {
            Member member = SimulatedServers.member(number);
            to.member(new MemberEvent(
                    kind, new Member(member.name(), member.address(), member.tags(), status, member.versions())));
        }
    }

    private <T> Reply<T> observe(Reply<T> reply) {
        reply.whenDone(
                done -> outcomes.add(done instanceof Outcome.Failure<T>(Throwable cause) ? cause.getMessage() : "ok"));
        return reply;
    }

    private Reply<?> read(QueryOptions options) {
        return observe(routes.call("dc1", KvMethods.GET, new KeyRequest("dc1", Bytes.of("k"), options)));
    }

    private void write() {
        observe(routes.call(
                "dc1", KvMethods.APPLY, KvMethods.APPLY.requestCodec().zero()));
    }

    private void advance(long millis) {
        servers.timers.advance(Duration.ofMillis(millis));
    }

    @Test
    void delayAndLostPacketsAbandonNoServer() {
        Random random = new Random(Seed.VALUE);
        read(BLOCKING);
        advance(1000);
        for (int request = 0; request < 30; request++) {
            read(DEFAULT);
            // A retransmission stalls the whole connection.
            servers.inject(first, Fault.FROZEN);
            advance(900);
            servers.inject(first, Fault.NONE);
            advance(500 + random.nextInt(2000));
        }
        assertThat(outcomes).hasSize(30).containsOnly("ok");
        assertThat(switches).isZero();
        assertThat(servers.requests).map(SimulatedServers.Request::server).containsOnly(first);
    }

    @ParameterizedTest
    @CsvSource({"CRASHED, 2000", "FROZEN, 3000", "UNREACHABLE, 3000", "LEADERLESS, 6500", "ONE_WAY, 6500"})
    void readsAndStreamsMoveOffABadServer(Fault fault, long millis) {
        servers.inject(first, fault);
        servers.index++;
        read(DEFAULT);
        read(BLOCKING);
        observe(dc1.track(first, new SentCall<>(new PendingReply<>(), true, false, Reply::done)));
        advance(millis);
        assertThat(outcomes).containsExactly("ok", "ok", "ok");
        assertThat(switches).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"CRASHED, EOF", "FROZEN, may or may not have been applied"})
    void aWriteThatMayHaveArrivedIsNotRepeated(Fault fault, String error) {
        write();
        servers.inject(first, fault);
        advance(15_000);
        assertThat(outcomes)
                .singleElement()
                .asString()
                .startsWith("rpc error making call: ")
                .endsWith(error);
        assertThat(servers.requests).map(SimulatedServers.Request::method).containsOnlyOnce("KVS.Apply");
        assertThat(dc1.server()).isNotEqualTo(first);
    }

    @Test
    void callsThatALimitedServerRejectsGoToAnother() {
        servers.inject(first, Fault.RATE_LIMITED);
        read(DEFAULT);
        write();
        advance(3000);
        assertThat(outcomes).containsExactly("ok", "ok");
        assertThat(dc1.server()).isEqualTo(first);
    }

    @Test
    void aWriteThatWasNotSentGoesToAnotherServer() {
        servers.inject(first, Fault.CRASHED);
        write();
        advance(2000);
        assertThat(outcomes).containsExactly("ok");
    }

    @ParameterizedTest
    @CsvSource({
        "CRASHED, 100, connection refused",
        "FROZEN, 13000, no server of datacenter dc1 responds",
        "LEADERLESS, 7100, No cluster leader"
    })
    void anOutageFailsAReadAndEndsWithTheFirstResponse(Fault fault, long millis, String error) {
        servers.injectEverywhere(fault);
        read(DEFAULT);
        advance(millis);
        assertThat(outcomes).singleElement().asString().endsWith(error);
        servers.injectEverywhere(Fault.NONE);
        advance(300);
        read(DEFAULT);
        advance(1000);
        assertThat(outcomes).hasSize(2).endsWith("ok");
    }

    @Test
    void readsOfASilentDatacenterFailAtOnceEvenIfEveryEarlierCallerGaveUp() {
        servers.injectEverywhere(Fault.UNREACHABLE);
        for (int second = 0; second < 15; second++) {
            Reply<?> impatient = read(DEFAULT);
            advance(1000);
            impatient.cancel();
        }
        for (int second = 0; second < 30; second++) {
            // Sometimes the probes fail within their round.
            servers.injectEverywhere(second / 10 == 1 ? Fault.CRASHED : Fault.UNREACHABLE);
            outcomes.clear();
            read(DEFAULT);
            assertThat(outcomes).containsExactly("rpc error making call: no server of datacenter dc1 responds");
            advance(1000);
        }
        servers.injectEverywhere(Fault.NONE);
        for (int second = 0; second < 9; second++) {
            read(DEFAULT);
            advance(1000);
        }
        assertThat(outcomes).endsWith("ok");
    }

    @Test
    void cancelingEndsTheForwardedCallsAndTheirProbes() {
        servers.inject(first, Fault.FROZEN);
        read(DEFAULT).cancel();
        assertThat(servers.cancellations).isEqualTo(1);
        Reply<?> moved = read(BLOCKING);
        advance(6000);
        moved.cancel();
        assertThat(servers.cancellations).isEqualTo(3);
        advance(15_000);
        servers.requests.clear();
        advance(60_000);
        assertThat(servers.requests).isEmpty();
    }

    @Test
    void aLocalTokenIsNotForwarded() {
        read(new QueryOptionsBuilder().token("local").build());
        read(new QueryOptionsBuilder().token("global").build());
        assertThat(servers.requests).map(request -> request.options().token()).containsExactly("", "global");
    }

    @Test
    void usesFailedServersOnlyAsALastResortAndUntilTheyLeave() {
        publish(routes, MemberEvent.Kind.FAILED, MemberStatus.FAILED, 1, 2);
        assertThat(dc1.server().nodeName()).isEqualTo("s3");
        publish(routes, MemberEvent.Kind.FAILED, MemberStatus.FAILED, 3);
        assertThat(dc1.server().nodeName()).isEqualTo("s3");
        publish(routes, MemberEvent.Kind.LEFT, MemberStatus.LEFT, 1, 2, 3);
        assertThat(routes.names()).isEmpty();
        assertThatThrownBy(dc1::server).hasMessage("No path to datacenter");
        publish(routes, MemberEvent.Kind.JOINED, MemberStatus.ALIVE, 2);
        assertThat(dc1.server().nodeName()).isEqualTo("s2");
    }

    @Test
    void unreachableDatacenterRecoversOnMemberUpdate() {
        servers.injectEverywhere(Fault.CRASHED);
        advance(180_000);
        assertThatThrownBy(dc1::server).hasMessage("Remote DC has no server currently reachable");
        assertThat(routes.names()).containsExactly("dc1");
        publish(routes, MemberEvent.Kind.UPDATED, MemberStatus.ALIVE, 1);
        assertThat(dc1.server()).isEqualTo(first);
    }

    @Test
    void ignoresLocalServers() {
        assertThat(routesOf("dc1").names()).isEmpty();
    }

    @Test
    void aProbesResponseEndsTheOutageThatRebalancingFound() {
        servers.injectEverywhere(Fault.CRASHED);
        advance(180_000);
        dc1.failed(first, "KVS.Get", "EOF");
        advance(8000);
        assertThatThrownBy(dc1::server).hasMessage("Remote DC has no server currently reachable");

        servers.injectEverywhere(Fault.NONE);
        dc1.failed(first, "KVS.Get", "EOF");
        advance(1000);
        assertThatCode(dc1::server).doesNotThrowAnyException();
    }
}
