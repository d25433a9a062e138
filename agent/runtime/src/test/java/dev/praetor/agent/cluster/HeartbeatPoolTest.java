package dev.praetor.agent.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.praetor.agent.client.heartbeat.HeartbeatSender;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.PoolHub;
import dev.praetor.model.heartbeat.AdvertisedServer;
import dev.praetor.model.heartbeat.AgentDetails;
import dev.praetor.model.heartbeat.HeartbeatAgent;
import dev.praetor.model.heartbeat.HeartbeatResponseBuilder;
import dev.praetor.rpc.CallClient;
import dev.praetor.rpc.ServerAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The test plays the sender's part, and the calls of the real sender never complete. */
class HeartbeatPoolTest {

    private static final List<AdvertisedServer> SERVERS = List.of(HeartbeatViewTest.server("a", 8300, true));

    private final ManualClock clock = new ManualClock();
    private final ManualTimers timers = new ManualTimers(clock);
    private final List<String> dialed = new CopyOnWriteArrayList<>();
    private final AtomicInteger failedRounds = new AtomicInteger();
    private final HeartbeatPool pool = new HeartbeatPool(
            "dc1",
            new AgentDetails("web", new UUID(1, 1).toString(), "10.0.0.9", "", "", "", Duration.ZERO),
            new ServerAddresses(ServerAddressesTest.PORTS, null),
            new PoolHub(),
            timers,
            failedRounds::incrementAndGet);

    @BeforeEach
    void start() {
        CallClient silent = new CallClient() {
            @Override
            public Reply<byte[]> call(ServerAddress server, String method, byte[] body, Duration timeout) {
                dialed.add(server.hostAndPort());
                return new PendingReply<>();
            }

            @Override
            public void close() {}
        };
        pool.start(new HeartbeatSender.Transport(silent, () -> "", clock, timers, new Random(1), () -> {}));
    }

    private static <T> CompletableFuture<T> future(Reply<T> reply) {
        CompletableFuture<T> future = new CompletableFuture<>();
        reply.whenDone(outcome -> {
            switch (outcome) {
                case Outcome.Success<T>(T value) -> future.complete(value);
                case Outcome.Failure<T>(Throwable cause) -> future.completeExceptionally(cause);
            }
        });
        return future;
    }

    private CompletableFuture<Integer> join() {
        CompletableFuture<Integer> joined = future(pool.join(List.of("10.0.0.5"), true));
        await().until(() -> dialed.contains("10.0.0.5:8300"));
        return joined;
    }

    private void respond(int status) {
        pool.responded(HeartbeatViewTest.response(status, 1, SERVERS));
    }

    @Test
    void joinSucceedsOnceTheLeaderHasStoredTheAgent() {
        CompletableFuture<Integer> joined = join();
        respond(HeartbeatAgent.NONE);
        assertThat(joined).isNotDone();
        respond(HeartbeatAgent.ALIVE);
        assertThat(joined).isCompletedWithValue(1);
        assertThat(pool.members()).extracting(Member::name).containsExactly("web", "a");
    }

    @Test
    void failedRoundFailsTheJoinAndIsReportedUntilAServerResponds() {
        CompletableFuture<Integer> joined = join();
        pool.failed("refused");
        assertThatThrownBy(joined::join).hasRootCauseMessage("refused");
        assertThat(pool.error()).isEqualTo("refused");
        assertThat(failedRounds).hasValue(1);
        respond(HeartbeatAgent.ALIVE);
        assertThat(pool.error()).isEmpty();
    }

    @Test
    void agentMaySyncOnlyWhileTheLeaderTracksThisProcess() {
        List<Boolean> changes = new ArrayList<>();
        pool.followAdmission(changes::add);
        respond(HeartbeatAgent.NONE);
        pool.responded(HeartbeatResponseBuilder.from(HeartbeatViewTest.response(HeartbeatAgent.ALIVE, 1, SERVERS))
                .pending(true)
                .build());
        assertThat(changes).containsExactly(false);
        respond(HeartbeatAgent.ALIVE);
        respond(HeartbeatAgent.ALIVE);
        assertThat(changes).containsExactly(false, true);
        pool.failed("Node name conflicts with another node");
        assertThat(changes).containsExactly(false, true, false);
        respond(HeartbeatAgent.ALIVE);
        respond(HeartbeatAgent.FAILED);
        assertThat(changes).containsExactly(false, true, false, true, false);
    }

    @ParameterizedTest
    @ValueSource(strings = {"admitted", "rejected", "undecided"})
    void registrationsWaitOnlyWhileTheServersFirstCheckThisProcess(String result) {
        AtomicInteger released = new AtomicInteger();
        Runnable register = () -> pool.firstAdmission().whenDone(_ -> released.incrementAndGet());
        register.run();
        respond(HeartbeatAgent.NONE);
        register.run();
        assertThat(released).hasValue(1);
        switch (result) {
            case "admitted" -> respond(HeartbeatAgent.ALIVE);
            case "rejected" -> pool.failed("Node name conflicts with another node");
            default -> timers.advance(Duration.ofSeconds(6));
        }
        assertThat(released).hasValue(2);
        respond(HeartbeatAgent.FAILED);
        register.run();
        assertThat(released).hasValue(3);
    }

    @Test
    void leaveWaitsForTheLeader() {
        respond(HeartbeatAgent.ALIVE);
        CompletableFuture<Void> left = future(pool.leave());
        respond(HeartbeatAgent.ALIVE);
        assertThat(left).isNotDone();
        respond(HeartbeatAgent.LEFT);
        assertThat(left).isCompleted();
        assertThat(pool.self().status()).isEqualTo(MemberStatus.LEFT);
        assertThat(future(pool.join(List.of("10.0.0.5"), true))).isCompletedExceptionally();
    }

    @Test
    void leaveGivesUpWithoutALeader() {
        respond(HeartbeatAgent.ALIVE);
        CompletableFuture<Void> left = future(pool.leave());
        timers.advance(Duration.ofSeconds(10));
        assertThat(left).isCompletedExceptionally();
    }

    @Test
    void agentThatNeverJoinedLeavesAtOnce() {
        assertThat(future(pool.leave())).isCompleted();
    }

    @Test
    void reportsTheFirstAcceptedHeartbeatAfterAFailedJoin() {
        AtomicInteger accepted = new AtomicInteger();
        pool.whenAccepted(accepted::incrementAndGet);
        CompletableFuture<Integer> joined = join();
        pool.failed("refused");
        respond(HeartbeatAgent.NONE);
        assertThatThrownBy(joined::join).hasRootCauseMessage("refused");
        assertThat(accepted).hasValue(0);
        respond(HeartbeatAgent.ALIVE);
        respond(HeartbeatAgent.ALIVE);
        assertThat(accepted).hasValue(1);
    }
}
