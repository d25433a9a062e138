package dev.praetor.server.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.consensus.Member;
import dev.praetor.gossip.cluster.ForceLeave;
import dev.praetor.model.request.SessionSpecificRequest;
import dev.praetor.model.session.SessionBuilder;
import dev.praetor.model.session.SessionRequest;
import dev.praetor.protocol.SessionMethods;
import dev.praetor.server.FakeGossip;
import dev.praetor.server.TestCluster;
import dev.praetor.server.TestServer;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.session.GetSession;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Leader tasks continue after a leader change and converge on all servers: semantics.md 2.9, 2.10, 3.2, 4.9. */
class ThreeServerLeaderTasksTest {

    private static final String ID = "22222222-2222-3333-4444-555555555555";

    private final TestCluster cluster = new TestCluster(3);
    private final TestServer first = cluster.start(0);
    private final TestServer second = cluster.start(1);
    private final TestServer third = cluster.start(2);

    @BeforeEach
    void elect() {
        first.advance(TestCluster.ELECTION);
        assertThat(first.node.consensus().leadership().leading()).isTrue();
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    /** Isolates the first server so that the second becomes leader. */
    private void changeLeader() {
        cluster.consensus.isolate(List.of(TestCluster.id(0)));
        second.advance(TestCluster.ELECTION.multipliedBy(2));
        assertThat(second.node.consensus().leadership().leading()).isTrue();
        cluster.consensus.heal();
    }

    private String session(TestServer via) {
        return via.call(
                SessionMethods.APPLY,
                new SessionRequest(
                        "",
                        "create",
                        new SessionBuilder()
                                .node(TestServer.NODE)
                                .ttl("10s")
                                .lockDelay(Duration.ofSeconds(15))
                                .build(),
                        TestServer.NO_TOKEN));
    }

    private static boolean hasSession(TestServer server, String session) {
        return new GetSession(session).run(server.node.consensus().snapshot()).value() != null;
    }

    private void renew(TestServer via, String session) {
        via.call(SessionMethods.RENEW, new SessionSpecificRequest("", session, "", TestServer.DEFAULT));
    }

    @Test
    void sessionsRenewedViaAFollowerSurviveLeaderChange() { // row 3.2
        String renewed = session(third);
        String idle = session(third);
        first.advance(Duration.ofSeconds(15));
        changeLeader();
        assertThat(first.node.expiringSessions()).isZero();
        assertThat(second.node.expiringSessions()).isEqualTo(2);
        for (int round = 0; round < 4; round++) {
            renew(third, renewed);
            third.advance(Duration.ofSeconds(10));
        }
        for (TestServer server : List.of(first, second, third)) {
            assertThat(hasSession(server, renewed)).isTrue();
            assertThat(hasSession(server, idle)).isFalse();
        }
    }

    @Test
    void isolatedLeaderConfirmsNoRenewal() {
        String holder = session(first);
        cluster.consensus.isolate(List.of(TestCluster.id(0)));
        assertThat(first.node.consensus().leadership().leading()).isTrue();
        var renewal = first.start(SessionMethods.RENEW, new SessionSpecificRequest("", holder, "", TestServer.DEFAULT));
        assertThat(renewal.isDone()).isFalse();
        changeLeader();
        second.advance(Duration.ofSeconds(3));
        assertThat(renewal.value().sessions()).hasSize(1);
    }

    @Test
    void newLeaderEnforcesLockDelay() { // rows 2.9, 3.2
        String holder = session(first);
        assertThat(first.key("lock", "leader", "1", holder)).isTrue();
        changeLeader();
        second.advance(Duration.ofSeconds(19));
        String other = session(third);
        assertThat(hasSession(second, holder)).isFalse();
        assertThat(third.key("lock", "leader", "2", other)).isFalse();
        second.advance(Duration.ofSeconds(15));
        assertThat(third.key("lock", "leader", "2", other)).isTrue();
    }

    @Test
    void lockDelayOutlastsALeaderChange() { // row 2.9
        assertThat(first.key("lock", "leader", "1", session(first))).isTrue();
        first.advance(Duration.ofSeconds(20));
        changeLeader();
        String other = session(third);
        assertThat(third.key("lock", "leader", "2", other)).isFalse();
        second.advance(Duration.ofSeconds(15));
        assertThat(third.key("lock", "leader", "2", other)).isTrue();
    }

    @Test
    void newLeaderReapsInheritedTombstonesAfterFullTtl() { // row 2.10
        first.put("dir/a", "1");
        first.put("dir/b", "1");
        first.key("delete", "dir/b", "", "");
        first.advance(Duration.ofMinutes(10));
        changeLeader();
        long index = third.listIndex("dir/");
        second.advance(Duration.ofMinutes(14));
        for (TestServer server : List.of(first, second, third)) {
            assertThat(server.tombstones()).isEqualTo(1);
        }
        second.advance(Duration.ofMinutes(2));
        for (TestServer server : List.of(first, second, third)) {
            assertThat(server.tombstones()).isZero();
            assertThat(server.listIndex("dir/")).isGreaterThanOrEqualTo(index);
        }
    }

    private static boolean hasNode(TestServer server, String name) {
        return CatalogReads.node(server.node.consensus().snapshot(), name) != null;
    }

    @Test
    void reapedMemberIsRemovedOnAllServers() { // row 4.9
        cluster.gossip.alive(FakeGossip.client("web-1", ID));
        cluster.gossip.failed("web-1");
        cluster.gossip.reaped("web-1");
        for (TestServer server : List.of(first, second, third)) {
            assertThat(hasNode(server, "web-1")).isFalse();
        }
    }

    @Test
    void newLeaderRemovesMemberReapedDuringElection() { // row 4.9
        cluster.gossip.alive(FakeGossip.client("web-1", ID));
        cluster.gossip.failed("web-1");
        cluster.consensus.isolate(List.of(TestCluster.id(0)));
        cluster.gossip.reaped("web-1");
        second.advance(TestCluster.ELECTION.multipliedBy(2));
        cluster.consensus.heal();
        second.advance(Duration.ofMinutes(2));
        for (TestServer server : List.of(first, second, third)) {
            assertThat(hasNode(server, "web-1")).isFalse();
        }
    }

    @Test
    void forceLeaveRemovesServerFromCatalogAndRaft() { // wire-gossip.md rows 9.5, 9.6
        assertForceLeave(false);
    }

    @Test
    void forceLeaveWithPruneRemovesServerFromCatalogAndRaft() { // wire-gossip.md rows 9.5, 9.6
        assertForceLeave(true);
    }

    private void assertForceLeave(boolean prune) {
        third.close();
        cluster.gossip.failed("server-2");
        ForceLeave follower = new ForceLeave(cluster.gossip.pools("server-1"), TestServer.DATACENTER);
        follower.inBothPools("SERVER-2", prune).whenDone(_ -> {});
        first.advance(Duration.ofSeconds(1));
        assertThat(cluster.gossip.pools("server-1").lan().members())
                .extracting(member -> member.name() + " " + member.status().text())
                .containsExactlyElementsOf(
                        prune
                                ? List.of("server-0 alive", "server-1 alive")
                                : List.of("server-0 alive", "server-1 alive", "server-2 left"));
        for (TestServer server : List.of(first, second)) {
            assertThat(hasNode(server, "server-2")).isFalse();
            assertThat(server.node.consensus().members()).extracting(Member::id).containsExactly(TestServer.ID, "1");
        }
    }
}
