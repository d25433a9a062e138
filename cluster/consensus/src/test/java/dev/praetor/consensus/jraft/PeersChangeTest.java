package dev.praetor.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.recovery.ClusterIds;
import dev.praetor.model.recovery.ForcedPeers;
import dev.praetor.model.recovery.RaftPosition;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PeersChangeTest {
    private static final String CLUSTER = "8f14e45f-ceea-367a-9a36-dedd4bea2543";

    private static PeersChange change(String voters, String oldVoters, String listed) {
        return new PeersChange(
                new RaftPosition(CLUSTER, 1, 1, ids(voters), ids(oldVoters), ids("r"), "", null),
                ids(listed).stream().map(DurableCluster::member).toList());
    }

    private static List<String> ids(String letters) {
        return letters.chars().mapToObj(Character::toString).toList();
    }

    @ParameterizedTest
    @CsvSource({
        "abc, '', cba, true",
        "abc, '', ab, true",
        "abc, '', abcd, true",
        "abcde, '', abcd, true",
        "abc, '', a, false",
        "ab, '', a, false",
        "abc, '', abd, false",
        "abcde, '', abc, false",
        "abc, abcd, ab, false"
    })
    void isSafeOnlyIfOldAndNewQuorumsOverlap(String voters, String oldVoters, String listed, boolean safe) {
        assertThat(change(voters, oldVoters, listed).isSafe()).isEqualTo(safe);
    }

    @Test
    void onlySurvivorsWithTheSameListShareAGeneration() {
        ForcedPeers peers = change("abcde", "", "ab").inNextGeneration();

        assertThat(ClusterIds.supersedes(peers.cluster(), CLUSTER)).isTrue();
        assertThat(peers.survivors()).containsExactly("a", "b", "r");
        assertThat(change("bxy", "", "ba").inNextGeneration()).isEqualTo(peers);
        assertThat(change("abcde", "", "cd").inNextGeneration().cluster()).isNotEqualTo(peers.cluster());
    }
}
