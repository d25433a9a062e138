package dev.praetor.server.cleanup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.cluster.PraetorTag;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.protocol.event.EventNames;
import dev.praetor.protocol.settings.CleanupSettings;
import dev.praetor.server.FakeGossip;
import dev.praetor.server.TestCluster;
import dev.praetor.server.TestServer;
import dev.praetor.state.catalog.CatalogReads;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NodeCleanupTest {

    private final TestCluster cluster = new TestCluster(3);
    private final FakeGossip gossip = cluster.gossip;
    private final List<TestServer> servers = List.of(cluster.start(0), cluster.start(1), cluster.start(2));
    private final CleanupModule cleanup = servers.getFirst().node.cleanup();

    @BeforeEach
    void joinTenClients() {
        advance(2);
        IntStream.range(0, 10).forEach(this::join);
        configure(100, 0.3);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private void configure(int seconds, double share) {
        servers.forEach(
                server -> server.node.cleanup().configure(new CleanupSettings(Duration.ofSeconds(seconds), share)));
    }

    private void join(int number) {
        Member client = FakeGossip.client("c" + number, new UUID(1, number).toString());
        gossip.alive(new Member(
                client.name(), client.address(), PraetorTag.addTo(client.tags()), client.status(), client.versions()));
    }

    private void failFirst(int count) {
        IntStream.range(0, count).forEach(number -> gossip.failed("c" + number));
    }

    private void advance(int seconds) {
        cluster.timers.advance(Duration.ofSeconds(seconds));
    }

    private List<String> removed() {
        return IntStream.range(0, 10)
                .mapToObj(number -> "c" + number)
                .filter(name ->
                        CatalogReads.node(servers.getLast().node.consensus().snapshot(), name) == null)
                .toList();
    }

    @Test
    void removesMemberAndNodeAfterTheTimeout() {
        failFirst(3);
        advance(99);
        assertThat(removed()).isEmpty();
        advance(1);
        assertThat(removed()).containsExactly("c0", "c1", "c2");
        assertThat(gossip.pools(TestServer.NODE).lan().membersNamed("c0")).isEmpty();
    }

    @Test
    void briefRecoveryRestartsTheTimer() {
        failFirst(2);
        advance(99);
        join(0);
        failFirst(1);
        advance(99);
        assertThat(removed()).containsExactly("c1");
    }

    @Test
    void enablingCleanupCountsEarlierFailures() {
        configure(0, 0.3);
        failFirst(1);
        advance(200);
        assertThat(removed()).isEmpty();
        configure(100, 0.3);
        advance(1);
        assertThat(removed()).containsExactly("c0");
    }

    @Test
    void pausesDuringMassFailureAndGivesStragglersTimeToReconnect() {
        failFirst(4);
        advance(200);
        assertThat(cleanup.paused()).isTrue();
        join(0);
        advance(60);
        assertThat(cleanup.paused()).isFalse();
        assertThat(removed()).isEmpty();
        join(1);
        advance(1);
        assertThat(removed()).containsExactly("c2", "c3");
    }

    @Test
    void singleFailureNeverPauses() {
        configure(5, 0);
        failFirst(1);
        advance(5);
        assertThat(removed()).containsExactly("c0");
    }

    @Test
    void shareExcludesAgentsThatLeft() {
        gossip.left("c9");
        failFirst(3);
        advance(1);
        assertThat(cleanup.paused()).isTrue();
    }

    @Test
    void disablingCleanupEndsThePause() {
        failFirst(4);
        advance(200);
        configure(0, 0.3);
        advance(200);
        assertThat(cleanup.paused()).isFalse();
        assertThat(removed()).isEmpty();
    }

    @Test
    void leavesServersToAutopilot() {
        configure(5, 1);
        gossip.failed("server-1");
        advance(10);
        assertThat(gossip.status("server-1")).isEqualTo(MemberStatus.FAILED);
    }

    @Test
    void newLeaderRestartsTheTimers() {
        failFirst(1);
        advance(90);
        servers.getFirst().close();
        advance(99);
        assertThat(removed()).isEmpty();
        advance(5);
        assertThat(removed()).containsExactly("c0");
    }

    /** Elects a leader that has never heard of the first clients, like a server that restarted after they failed. */
    private void electLeaderThatForgot(int count) {
        IntStream.range(0, count).forEach(number -> gossip.removeSilently("c" + number));
        servers.getFirst().close();
    }

    @Test
    void pauseSurvivesALeaderThatNeverKnewTheFailedAgents() {
        failFirst(3);
        electLeaderThatForgot(4);
        advance(1_000);
        assertThat(servers.get(1).node.cleanup().paused()).isTrue();
        assertThat(removed()).isEmpty();
        assertThat(CatalogReads.check(servers.getLast().node.consensus().snapshot(), "c3", "serfHealth"))
                .extracting(HealthCheck::status)
                .isEqualTo("critical");

        join(0);
        advance(59);
        assertThat(removed()).isEmpty();
        advance(65);
        assertThat(removed()).containsExactly("c1", "c2", "c3");
    }

    @Test
    void forgottenAgentGetsTheWholeTimeout() {
        failFirst(1);
        electLeaderThatForgot(1);
        advance(99);
        assertThat(removed()).isEmpty();
        advance(30);
        assertThat(removed()).containsExactly("c0");
    }

    @Test
    void withoutCleanupAForgottenAgentIsReapedAsInConsul() {
        configure(0, 0.3);
        failFirst(4);
        electLeaderThatForgot(4);
        advance(70);
        assertThat(removed()).containsExactly("c0", "c1", "c2", "c3");
    }

    @Test
    void tellsOnlyRemovedAgentsToSyncWhenTheyReturn() {
        failFirst(2);
        join(1);
        advance(100);
        join(0);
        assertThat(removed()).isEmpty();
        assertThat(gossip.events())
                .filteredOn(event -> event.startsWith(EventNames.REMOVAL))
                .containsExactly(EventNames.REMOVAL + " c0");
    }
}
