package dev.praetor.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.consensus.Commands;
import dev.praetor.consensus.Member;
import dev.praetor.consensus.jraft.rpc.ClusterIdentity;
import dev.praetor.consensus.jraft.rpc.RaftMessage;
import dev.praetor.consensus.jraft.storage.Position;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Elections after a leader has logged a membership change, but has lost its quorum before it could commit it. */
class JointConsensusTest {
    @TempDir
    Path directory;

    @Test
    void formerSoleVoterCampaigns() {
        try (DurableCluster cluster = new DurableCluster(directory)) {
            JRaftConsensus a = cluster.start("a", "a");
            JRaftConsensus b = cluster.start("b");
            Member nonVoter = new Member("b", "b", false);
            Member voter = DurableCluster.member("b");
            cluster.write("before", 1);
            Commands.await(a.addMember(nonVoter));
            await().until(() -> b.members().contains(nonVoter));

            partitionAtMembershipChange(cluster);
            // An attempt fails if b does not catch up within an election timeout.
            await().until(() -> {
                a.addMember(voter).whenDone(_ -> {});
                return a.members().contains(voter);
            });
            await().until(() -> !a.leadership().leading());
            assertThat(b.members()).as("b cannot campaign").contains(nonVoter);

            cluster.onAppend = _ -> {};
            cluster.loss = (_, _, _, _) -> false;
            cluster.write("after", 1);
            cluster.awaitKeys("after", 1);
            await().until(() -> b.members().contains(voter));
        }
    }

    /** If that voter has the longest log and the old quorum needs it, no other member can be elected. */
    @Test
    void voterThatIsBeingRemovedGetsVotes() throws IOException {
        try (DurableCluster cluster = new DurableCluster(directory)) {
            // A loaded machine must not cause an election before the removal.
            cluster.electionTimeout = Duration.ofSeconds(3);
            JRaftConsensus a = cluster.start("a", "a", "b");
            cluster.start("b", "a", "b");
            cluster.elect("a");
            partitionAtMembershipChange(cluster);
            a.removeMember("b").whenDone(_ -> {});
            await().until(() -> a.members().size() == 1 && !a.leadership().leading());

            assertThat(cluster.votesFor("a", "b")).isTrue();
        }
    }

    /** Otherwise removed voters and one that missed their removal could elect a leader without the later writes. */
    @Test
    void removedVoterRequiresTheJointEntry() throws IOException {
        try (DurableCluster cluster = new DurableCluster(directory)) {
            cluster.electionTimeout = Duration.ofSeconds(3);
            JRaftConsensus a = cluster.start("a", "a");
            cluster.start("b");
            cluster.write("before", 1);
            Commands.await(a.addMember(DurableCluster.member("b")));
            cluster.write("more", 1);
            long term = a.leadership().term();
            long joint = a.stats().lastLogIndex() + 1;
            cluster.loss = (_, _, kind, _) -> kind == RaftMessage.TIMEOUT_NOW || kind == RaftMessage.VOTE;
            Commands.await(a.removeMember("a"));
            cluster.stop("a", "b");
            cluster.start("a");
            cluster.transport.serve("b", new ClusterIdentity("", _ -> {}), (_, _, _, _) -> {});

            assertThat(cluster.votesFor("a", "b", term + 100, new Position(joint - 1, term)))
                    .isFalse();
            assertThat(cluster.votesFor("a", "b", term + 101, new Position(joint, term)))
                    .isTrue();
        }
    }

    @Test
    void restartedFollowerOfASoleVoterAppliesItsLog() {
        try (DurableCluster cluster = new DurableCluster(directory)) {
            JRaftConsensus a = cluster.start("a", "a");
            cluster.start("b");
            cluster.write("before", 1);
            Commands.await(a.addMember(new Member("b", "b", false)));
            cluster.write("data", 3);
            cluster.awaitKeys("data", 3);

            cluster.stop("b");
            cluster.start("b");

            cluster.awaitKeys("data", 3);
        }
    }

    /** Drops the first request that carries a joint configuration, and all later requests. */
    private static void partitionAtMembershipChange(DurableCluster cluster) {
        cluster.onAppend = append -> {
            if (append.getEntriesList().stream().anyMatch(entry -> entry.getOldPeersCount() > 0)) {
                cluster.loss = (_, _, _, _) -> true;
            }
        };
    }
}
