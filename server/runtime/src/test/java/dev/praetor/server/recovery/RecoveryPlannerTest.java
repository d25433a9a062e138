package dev.praetor.server.recovery;

import static dev.praetor.server.recovery.Surveys.CLUSTER;
import static dev.praetor.server.recovery.Surveys.following;
import static dev.praetor.server.recovery.Surveys.position;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.model.recovery.ClusterIds;
import dev.praetor.model.recovery.LostServer;
import dev.praetor.model.recovery.RecoveryPlan;
import dev.praetor.model.recovery.Survivor;
import dev.praetor.server.StorageReports;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class RecoveryPlannerTest {
    private final Surveys survey = new Surveys();

    private RecoveryPlan plan() {
        return RecoveryPlanner.plan(CLUSTER, survey.build(), id -> id);
    }

    private void assertConflict(String reason) {
        assertThatThrownBy(this::plan)
                .hasMessageStartingWith(RecoveryPlan.CONFLICT)
                .hasMessageContaining(reason);
    }

    @Test
    void choosesTheNewestLogByTermButNeverAReadReplica() {
        survey.add("a", position(2, 90, "abc", "", "rs"))
                .add("s", position(3, 80, "abc", "", "rs"))
                .add("r", position(3, 99, "abc", "", "rs"));

        assertThat(plan().survivors()).extracting(Survivor::id).containsExactly("s", "r", "a");
        assertThat(plan().lost()).extracting(LostServer::id).containsExactly("b", "c");
    }

    @Test
    void plansExactlyWhenNoMajorityResponds() {
        for (int size = 1; size <= 6; size++) {
            String voters = "abcdef".substring(0, size);
            survey.reports.clear();
            for (int up = 1; up <= size; up++) {
                survey.add(voters.substring(up - 1, up), position(1, 1, voters, "", ""));
                if (2 * up > size) {
                    assertConflict("quorum is not lost");
                } else {
                    assertThat(plan().lost()).hasSize(size - up);
                    assertThat(plan().survivors().getFirst().id()).isEqualTo("a");
                }
            }
        }
    }

    @Test
    void aDamagedServerSurvivesButNeitherVotesNorLeads() {
        survey.add("a", position(2, 9, "abc", "", ""), StorageReports.CATCHING_UP)
                .add("b", position(1, 5, "abc", "", ""));

        assertThat(plan().survivors()).extracting(Survivor::id).containsExactly("b", "a");
        assertThat(plan().lost()).extracting(LostServer::id).containsExactly("c");
    }

    @Test
    void aServerInARepairIsNoQuorumWithTheLeaderThatItFollows() {
        survey.add("a", following("b", CLUSTER, "ab"), StorageReports.CATCHING_UP)
                .add("b", following("b", CLUSTER, "ab"));
        assertThat(plan().survivors()).extracting(Survivor::id).containsExactly("b", "a");
        assertThat(plan().lost()).isEmpty();
    }

    @Test
    void givesUpNeitherAStalledServerNorASlowQuorum() {
        survey.add("a", following("", CLUSTER, "abc")).add("b", following("", CLUSTER, "abc"), StorageReports.STALLED);
        assertConflict("the disk of server b has stalled");
        survey.add("c", following("", CLUSTER, "abc"), StorageReports.SLOW);
        assertConflict("quorum is not lost");
    }

    @Test
    void needsBothMajoritiesDuringAMembershipChange() {
        survey.add("a", position(1, 5, "abc", "abcd", "")).add("b", position(1, 5, "abc", "abcd", ""));

        assertThat(plan().lost()).extracting(LostServer::id).containsExactly("c", "d");
    }

    @Test
    void refusesWhileAnOlderConfigurationCanElect() {
        survey.add("a", position(1, 5, "adefg", "abc", ""))
                .add("b", position(1, 4, "abc", "", "defg"))
                .add("c", position(1, 3, "abc", "", "defg"));

        assertConflict("quorum is not lost");
    }

    @Test
    void aRemovedServerThatStillListsItselfRestoresNoQuorum() {
        survey.add("a", position(1, 4, "abc", "", "")).add("c", position(1, 6, "bc", "", ""));

        assertThat(plan().survivors()).extracting(Survivor::id).containsExactly("c", "a");
        assertThat(plan().lost()).extracting(LostServer::id).containsExactly("b");
    }

    @Test
    void aVoterThatMissedAnAdditionElectsTheNewServer() {
        survey.add("c", position(1, 2, "abc", "", ""))
                .add("d", position(1, 9, "abcde", "", ""))
                .add("e", position(1, 9, "abcde", "", ""));
        assertConflict("quorum is not lost; 3 of 5 voters respond (c, d, e)");

        survey.setVersion("c", "0.9.0 (commit 1c43a8ee)");
        assertConflict("(c, d, e), and elect a leader once you upgrade c");
    }

    @Test
    void aRemovedLeaderElectsTheVoterWithTheJointEntry() {
        survey.add("a", position(1, 6, "b", "", "")).add("b", position(1, 5, "b", "ab", ""));
        assertConflict("quorum is not lost; 2 of 2 voters respond (a, b)");

        survey.setVersion("a", "0.9.0 (commit 1c43a8ee)");
        assertConflict("(a, b), and elect a leader once you upgrade a");
    }

    @Test
    void aNonVoterWithTheFinalEntryDoesNotCompleteAChange() {
        survey.add("s", position(1, 6, "acd", "", "s"))
                .add("c", position(1, 5, "acd", "abcd", "s"))
                .add("d", position(1, 5, "acd", "abcd", "s"));

        assertThat(plan().survivors()).extracting(Survivor::id).containsExactly("s", "c", "d");
        assertThat(plan().lost()).extracting(LostServer::id).containsExactly("a", "b");
    }

    @Test
    void aSurvivorWhoseLogEndsWithItsRemovalCanLead() {
        survey.add("a", position(1, 6, "b", "", ""));

        assertThat(plan().survivors()).extracting(Survivor::id).containsExactly("a");
        assertThat(plan().lost()).extracting(LostServer::id).containsExactly("b");
    }

    @Test
    void aVoterWithoutDataCountsOnlyUnderALeader() {
        survey.add("a", position(1, 5, "abc", "", "")).add("b", position(0, 0, "", "", ""));
        assertThat(plan().lost()).extracting(LostServer::id).containsExactly("c");

        survey.reports.removeFirst();
        survey.add("a", following("a", CLUSTER, "abc"));
        assertConflict("2 of 3 voters respond (a, b)");
    }

    @Test
    void countsServersWithoutAStatusAsResponding() {
        survey.add("a", position(1, 1, "abcde", "", ""));
        survey.errors.put("b", "rate limit exceeded");
        assertConflict("server b responded with an error: rate limit exceeded");
        survey.add("c", position(1, 1, "abcde", "", ""));
        assertConflict("3 of 5 voters respond (a, b, c)");
    }

    @Test
    void refusesOnAServerThatWasLeftBehind() {
        survey.add("a", position(1, 1, "abc", "", ""))
                .add("c", following("c", ClusterIds.next(CLUSTER, new SplittableRandom(1)), "c"));

        assertConflict("already been recovered");
    }

    @Test
    void refusesIfOnlyAReadReplicaSurvived() {
        survey.add("r", position(1, 1, "abc", "", "r"));

        assertConflict("no voter or standby survived");
    }

    @Test
    void noticesALeaderThatOnlyAnotherSurvivorReaches() {
        survey.add("a", following("a", CLUSTER, "abcde"));
        assertThat(RecoveryPlanner.followerOfLostLeader(CLUSTER, survey.build()))
                .isNull();
        survey.add("b", following("e", CLUSTER, "abcde"));
        assertThat(RecoveryPlanner.followerOfLostLeader(CLUSTER, survey.build()))
                .isNotNull();
    }

    @Test
    void onlyALaterGenerationOfTheSameClusterSupersedes() {
        SplittableRandom random = new SplittableRandom(1);
        String first = ClusterIds.next(CLUSTER, random);

        assertThat(first).hasSameSizeAs(CLUSTER);
        assertThat(ClusterIds.supersedes(ClusterIds.next(first, random), first)).isTrue();
        assertThat(ClusterIds.supersedes(first, CLUSTER)).isTrue();
        assertThat(ClusterIds.supersedes(CLUSTER, first)).isFalse();
        assertThat(ClusterIds.supersedes(ClusterIds.next(CLUSTER, random), first))
                .isFalse();
        assertThat(ClusterIds.supersedes(first, new UUID(1, 2).toString())).isFalse();
        assertThat(ClusterIds.supersedes(first, "")).isFalse();
    }
}
