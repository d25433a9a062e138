package dev.praetor.server.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.server.FakeGossip;
import dev.praetor.server.TestCluster;
import dev.praetor.server.TestServer;
import dev.praetor.state.catalog.CatalogReads;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GossipIsolationTest {

    private static final String ID = "22222222-2222-3333-4444-555555555555";

    /** Starts the servers and a client agent, and returns the leader. */
    private static TestServer start(TestCluster cluster, int servers) {
        List<TestServer> all =
                IntStream.range(0, servers).mapToObj(cluster::start).toList();
        cluster.timers.advance(TestCluster.ELECTION.plusSeconds(5));
        cluster.gossip.alive(FakeGossip.client("web-1", ID));
        return all.getFirst();
    }

    private static String health(TestServer server) {
        return Objects.requireNonNull(CatalogReads.check(server.node.consensus().snapshot(), "web-1", "serfHealth"))
                .status();
    }

    @ParameterizedTest
    @CsvSource({"3, 1, critical", "3, 2, passing", "1, 7, critical"})
    void onlyALeaderThatShouldHaveRelaysDistrustsItsGossip(int servers, int score, String expected) {
        try (TestCluster cluster = new TestCluster(servers)) {
            TestServer leader = start(cluster, servers);
            cluster.gossip.healthScore("server-0", score);

            cluster.gossip.failed("web-1");

            assertThat(health(leader)).isEqualTo(expected);
        }
    }

    @Test
    void deadNodeFailsOnceGossipHasRecovered() {
        try (TestCluster cluster = new TestCluster(3)) {
            TestServer leader = start(cluster, 3);
            cluster.gossip.healthScore("server-0", 7);
            cluster.gossip.failed("web-1");

            cluster.gossip.healthScore("server-0", 1);
            leader.advance(Duration.ofSeconds(5));
            assertThat(health(leader)).isEqualTo("passing");

            cluster.gossip.healthScore("server-0", 0);
            leader.advance(Duration.ofSeconds(2));
            assertThat(health(leader)).isEqualTo("critical");
            leader.advance(Duration.ofMinutes(1));
            assertThat(leader.node.consensus().leadership().leading()).isTrue();
        }
    }

    @Test
    void leaderThatStaysCutOffHandsOver() {
        try (TestCluster cluster = new TestCluster(3)) {
            TestServer first = start(cluster, 3);
            cluster.gossip.healthScore("server-0", 7);
            cluster.gossip.failed("web-1");

            first.advance(Duration.ofSeconds(19));
            assertThat(first.node.consensus().leadership().leading()).isTrue();
            cluster.gossip.alive(FakeGossip.client("web-1", ID));
            first.advance(Duration.ofSeconds(3));

            assertThat(first.node.consensus().leadership().leading()).isFalse();
        }
    }

    @Test
    void nodeFailsAndLeadershipSettlesIfEveryServerIsCutOff() {
        try (TestCluster cluster = new TestCluster(3)) {
            TestServer first = start(cluster, 3);
            IntStream.range(0, 3).forEach(number -> cluster.gossip.healthScore("server-" + number, 7));
            cluster.gossip.failed("web-1");

            first.advance(Duration.ofMinutes(3));
            assertThat(health(first)).isEqualTo("critical");
            long term = first.node.consensus().leadership().term();
            first.advance(Duration.ofMinutes(3));

            assertThat(first.node.consensus().leadership().term()).isEqualTo(term);
        }
    }
}
