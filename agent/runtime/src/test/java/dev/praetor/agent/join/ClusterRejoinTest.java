package dev.praetor.agent.join;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.join.GossipAccess;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterRejoinTest {

    private static final GossipAccess LEADER = new GossipAccess(List.of("new"), "a", true, true, 20);
    private static final GossipAccess FOLLOWER = new GossipAccess(List.of("new"), "b", true, false, 21);
    private static final GossipAccess SURVIVOR = new GossipAccess(List.of("new"), "c", false, false, 20);
    private static final GossipAccess OUTDATED = new GossipAccess(List.of("old"), "d", false, false, 10);

    @Test
    void connectedAgentTakesOnlyTheLeadersKeys() {
        assertThat(ClusterRejoin.choose(List.of(FOLLOWER, LEADER), true, 0)).isEqualTo(LEADER);
        assertThat(ClusterRejoin.choose(List.of(FOLLOWER, SURVIVOR), true, 0)).isNull();
    }

    @Test
    void isolatedClientWaitsForAServerWithAQuorum() {
        assertThat(ClusterRejoin.choose(List.of(OUTDATED), false, Long.MAX_VALUE))
                .isNull();
        assertThat(ClusterRejoin.choose(List.of(OUTDATED, FOLLOWER), false, Long.MAX_VALUE))
                .isEqualTo(FOLLOWER);
    }

    @Test
    void withoutAQuorumKeysMoveOnlyToTheServerWithTheShorterLog() {
        assertThat(ClusterRejoin.choose(List.of(SURVIVOR), false, OUTDATED.lastIndex()))
                .isEqualTo(SURVIVOR);
        assertThat(ClusterRejoin.choose(List.of(OUTDATED), false, SURVIVOR.lastIndex()))
                .isNull();
    }
}
