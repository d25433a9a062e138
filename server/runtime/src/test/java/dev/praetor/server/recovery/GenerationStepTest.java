package dev.praetor.server.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.recovery.ClusterIds;
import dev.praetor.model.recovery.ForcedPeers;
import dev.praetor.model.recovery.RaftPosition;
import dev.praetor.model.recovery.RecoveryDecision;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Server a, one of the voters a, b and c, finds that c has a later generation, which d has joined since. */
final class GenerationStepTest {
    private static final String LATER = ClusterIds.next(Surveys.CLUSTER, List.of("c"));
    private static final String DECIDED = ClusterIds.next(Surveys.CLUSTER, () -> 0L);

    private static String step(String leaderOfA, String leaderOfB, RecoveryDecision decision, ForcedPeers peers) {
        String later = decision == null ? LATER : decision.cluster();
        Surveys survey = new Surveys()
                .add("d", Surveys.following("c", later, "cd"))
                .add("b", Surveys.following(leaderOfB, Surveys.CLUSTER, "abc"))
                .add("c", new RaftPosition(later, 1, 1, ids("cd"), List.of(), List.of(), "c", decision, peers, null));
        return GenerationStep.of(
                        "a",
                        Surveys.following(leaderOfA, Surveys.CLUSTER, "abc"),
                        survey.build().statuses())
                .orElseThrow()
                .getClass()
                .getSimpleName();
    }

    private static List<String> ids(String letters) {
        return letters.chars().mapToObj(Character::toString).toList();
    }

    @ParameterizedTest
    @CsvSource({
        "c, c, '', '', Retire",
        "c, c, a, a, Dispute",
        "c, c, '', b, Dispute",
        "ac, ac, '', '', AdoptPeers",
        "c, ac, '', '', AdoptPeers",
        "ac, ac, b, b, Dispute",
        "abc, abc, b, b, AdoptPeers",
        "a, ac, '', '', Retire"
    })
    void peersJsonNeverStopsAClusterWithALeader(
            String voters, String survivors, String leaderOfA, String leaderOfB, String expected) {
        assertThat(step(leaderOfA, leaderOfB, null, new ForcedPeers(LATER, ids(voters), List.of(), ids(survivors))))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"true, a, Dispute", "true, '', Retire", "false, a, Retire"})
    void theStepIsTheSameIfOnlyAServerThatJoinedLaterResponds(boolean peersJson, String leader, String expected) {
        Surveys survey = new Surveys().add("d", Surveys.following("c", peersJson ? LATER : DECIDED, "cd"));

        assertThat(GenerationStep.of(
                        "a",
                        Surveys.following(leader, Surveys.CLUSTER, "abc"),
                        survey.build().statuses()))
                .map(step -> step.getClass().getSimpleName())
                .contains(expected);
    }

    @Test
    void aDamagedServerFollowsPeersJsonWithoutBeingListed() {
        ForcedPeers peers = new ForcedPeers(LATER, ids("c"), List.of(), ids("c"));
        Surveys survey = new Surveys()
                .add("c", new RaftPosition(LATER, 1, 1, ids("c"), List.of(), List.of(), "c", null, peers, null));

        assertThat(GenerationStep.of(
                        "a",
                        Surveys.position(0, 0, "abc", "", ""),
                        survey.build().statuses()))
                .contains(new GenerationStep.AdoptPeers(LATER, peers));
    }

    @ParameterizedTest
    @CsvSource({"c, ac, AdoptDecision", "c, c, Retire", "a, ac, Retire"})
    void aDecisionOverridesALeader(String leader, String survivors, String expected) {
        assertThat(step("b", "b", new RecoveryDecision(DECIDED, leader, ids(survivors), 1), null))
                .isEqualTo(expected);
    }
}
