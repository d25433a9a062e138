package dev.praetor.server.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.gossip.cluster.CapacityTag;
import dev.praetor.server.FakeGossip;
import dev.praetor.state.machine.StateMachine;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoreQuotaTest {

    /** A share of 0 stands for an earlier release, which reports no capacity. */
    @ParameterizedTest
    @CsvSource({"2, true", "1, true", "0.99, true", "0.9, false", "0, false"})
    void leadersHeapStandsOnlyForSimilarUpgradedVoters(double share, boolean alike) {
        try (AdmissionCluster cluster = new AdmissionCluster()) {
            FakeGossip gossip = cluster.servers.gossip;
            gossip.alive(FakeGossip.server("server-1", "1", 8301, tags(share)));
            gossip.alive(FakeGossip.server("server-2", "2", 8302, tags(1)));
            StoreQuota quota = new StoreQuota(
                    cluster.leader.node.consensus(),
                    new StateMachine().schema(),
                    gossip.pools("server-0").lan(),
                    "server-0",
                    cluster.leader.clock);

            assertThat(quota.votersRestoreAlike()).isEqualTo(alike);
        }
    }

    private static Map<String, String> tags(double share) {
        return share == 0
                ? Map.of()
                : Map.of(CapacityTag.TAG, Long.toString(Math.round(share * (CapacityTag.LOCAL >> 20))));
    }
}
