package dev.praetor.server.feature;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.consensus.Submission;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.operator.SystemMetadataRequest;
import dev.praetor.server.TestCluster;
import dev.praetor.server.TestServer;
import dev.praetor.state.feature.UsedFeatures;
import dev.praetor.state.operator.AutopilotTable;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What this release's first leader stores. One of the three servers never starts. */
class FirstElectionTest {

    private static TestServer elect(TestCluster cluster) {
        TestServer leader = cluster.start(0);
        cluster.start(1);
        cluster.timers.advance(TestCluster.ELECTION);
        return leader;
    }

    private static Set<String> names(TestServer server) {
        return UsedFeatures.names(server.node.consensus().snapshot());
    }

    @Test
    void newClusterGetsTheNewestVersion() {
        try (TestCluster cluster = new TestCluster(3, List.of())) {
            assertThat(names(elect(cluster))).containsExactlyInAnyOrderElementsOf(ClusterVersion.NEWEST.names());
        }
    }

    @Test
    void successorCompletesANewClusterBeforeAnyOtherCommand() {
        try (TestCluster cluster = new TestCluster(3, List.of())) {
            String last = ClusterVersion.NEWEST.names().getLast();
            cluster.rejection = command -> command.request() instanceof SystemMetadataRequest write
                            && write.entry().key().endsWith(last)
                    ? Submission.NotAccepted.NOT_LEADER.reason()
                    : "";
            TestServer first = elect(cluster);
            assertThat(names(first)).isNotEmpty().doesNotContain(last);
            assertThat(AutopilotTable.read(first.node.consensus().snapshot())).isNull();

            cluster.rejection = _ -> "";
            first.node.consensus().transferLeadership(TestCluster.id(1));

            assertThat(names(first)).containsExactlyInAnyOrderElementsOf(ClusterVersion.NEWEST.names());
        }
    }

    /** The arguments are what earlier releases may have stored. */
    @ParameterizedTest
    @ValueSource(strings = {"mesh", "chain-rules key-indexes", "receipts ttl", "receipts receipt-results canaries"})
    void upgradedClusterGetsTheVersionOfThePreviousRelease(String stored) {
        try (TestCluster cluster = new TestCluster(3, List.of(stored.split(" ", -1)))) {
            assertThat(names(elect(cluster))).containsExactlyInAnyOrderElementsOf(ClusterVersion.SHARED.names());
        }
    }

    /** The previous release rejects every server that lacks a stored name, so the shared version must have exactly its names. */
    @Test
    void sharedVersionHasTheFeaturesOfThePreviousRelease() {
        assertThat(String.join(
                        " ", ClusterVersion.SHARED.names().stream().sorted().toList()))
                .isEqualTo("agentless backup backup-encryption backup-schedule ca-rotation canaries chain-rules"
                        + " config-reports heartbeats history id-case join key-indexes mesh migration migration-check"
                        + " migration-log oidc peering ports proxy-options receipt-results receipts remote-maintenance"
                        + " restarts service-list settings settings-adopt token-names trial-history ttl zones");
    }
}
