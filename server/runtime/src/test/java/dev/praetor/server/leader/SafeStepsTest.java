package dev.praetor.server.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.model.recovery.StorageReport;
import dev.praetor.model.request.DCSpecificRequestCodec;
import dev.praetor.protocol.OperatorMethods;
import dev.praetor.server.FakeGossip;
import dev.praetor.server.StorageReports;
import dev.praetor.server.TestCluster;
import dev.praetor.server.TestServer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every path to an automatic removal or handover, on three in-memory servers. */
class SafeStepsTest {
    private static final String NEW_ID = "22222222-2222-3333-4444-555555555555";

    private final TestCluster cluster = new TestCluster(3);
    private final TestServer leader = cluster.start(0);
    private final TestServer second = cluster.start(1);
    private final TestServer third = cluster.start(2);

    SafeStepsTest() {
        leader.advance(TestCluster.ELECTION.plusSeconds(4));
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private List<String> peersAfter(int seconds) {
        leader.advance(Duration.ofSeconds(seconds));
        return leader.node.consensus().members().stream().map(Member::id).toList();
    }

    @ParameterizedTest
    @CsvSource({"failed, 10", "left, 1", "reaped, 1", "replaced, 1"})
    void voterStaysUntilTheOthersAreAWorkingQuorum(String event, int retrySeconds) {
        cluster.storage.put("1", StorageReports.CATCHING_UP);
        third.close();
        cluster.gossip.failed("server-2");
        switch (event) {
            case "left" -> cluster.gossip.left("server-2");
            case "reaped" -> cluster.gossip.reaped("server-2");
            case "replaced" -> {
                cluster.gossip.alive(FakeGossip.server("server-9", NEW_ID, 8302, Map.of()));
                assertThat(peersAfter(0)).contains(NEW_ID);
            }
            default -> {}
        }
        for (StorageReport fault : List.of(StorageReports.CATCHING_UP, StorageReports.STALLED, StorageReports.SLOW)) {
            cluster.storage.put("1", fault);
            assertThat(peersAfter(60)).contains("2");
        }
        cluster.storage.clear();
        assertThat(peersAfter(retrySeconds)).doesNotContain("2");
    }

    @Test
    void faultThatOnlyAWriteRevealsPostponesTheCleanup() {
        cluster.trialEntry = () -> {
            cluster.storage.put("1", StorageReports.SLOW);
            return Reply.of(0L);
        };
        third.close();
        cluster.gossip.failed("server-2");
        assertThat(peersAfter(60)).contains("2");
        assertThat(cluster.gossip.status("server-2")).isEqualTo(MemberStatus.FAILED);
    }

    @Test
    void voterThatMissesTheTrialEntryDoesNotCount() {
        cluster.trialEntry = () -> Reply.of(1_000_000L);
        cluster.gossip.left("server-2");
        assertThat(peersAfter(60)).contains("2");
    }

    @Test
    void serversThatLeaveTogetherAreRemovedInTurn() {
        PendingReply<Long> trial = new PendingReply<>();
        cluster.trialEntry = () -> trial;
        cluster.gossip.left("server-1");
        cluster.gossip.left("server-2");
        assertThat(peersAfter(0)).hasSize(3);
        trial.succeed(0L);
        assertThat(peersAfter(0)).containsExactly(TestServer.ID);
    }

    @Test
    void oneOfTwoVotersLeavesEvenIfTheOtherIsSlow() {
        cluster.gossip.left("server-2");
        cluster.storage.put(TestServer.ID, StorageReports.SLOW);
        cluster.gossip.left("server-1");
        assertThat(peersAfter(0)).containsExactly(TestServer.ID);
    }

    @Test
    void leaderWithoutGossipHandsOverOnlyToAWorkingVoter() {
        cluster.storage.putAll(Map.of("1", StorageReports.SLOW, "2", StorageReports.SLOW));
        cluster.gossip.alive(FakeGossip.client("web-1", NEW_ID));
        cluster.gossip.healthScore("server-0", 7);
        cluster.gossip.failed("web-1");
        leader.advance(Duration.ofSeconds(25));
        assertThat(leader.node.consensus().leadership().leading()).isTrue();
        cluster.storage.remove("2");
        leader.advance(Duration.ofSeconds(20));
        assertThat(third.node.consensus().leadership().leading()).isTrue();
    }

    @Test
    void leaderThatCannotCommitIsUnhealthy() {
        cluster.storage.put(TestServer.ID, StorageReports.COMMIT_STUCK);
        assertThat(second.call(OperatorMethods.SERVER_HEALTH, DCSpecificRequestCodec.ZERO)
                        .healthy())
                .isFalse();
    }
}
