package dev.praetor.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.praetor.consensus.Commands;
import dev.praetor.model.recovery.ClusterIds;
import dev.praetor.model.recovery.RaftPosition;
import dev.praetor.model.recovery.RecoveryDecision;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leader whose only running follower acknowledges heartbeats, but cannot install the snapshot that it needs. */
@Tag("slow")
class StuckCommitTest {
    @Test
    void leaderReportsItAndCanLeadARecovery(@TempDir Path directory) {
        try (DurableCluster cluster = new DurableCluster(directory)) {
            cluster.startThree();
            cluster.stop("c");
            cluster.writeAndSnapshot("first", 3);
            cluster.writeAndSnapshot("second", 3);
            cluster.corruptDownloads = true;
            cluster.start("c");
            cluster.elect("a");
            JRaftConsensus leader = cluster.node("a");
            // A loaded machine must not cause an election, after which nothing could commit.
            Stream.of("a", "b", "c").forEach(id -> cluster.node(id).electionTimeout(Duration.ofSeconds(3)));
            await().until(() -> cluster.node("c").leadership().leaderId().equals("a"));
            long last = leader.stats().lastLogIndex();
            await().ignoreExceptions().until(() -> Commands.await(leader.commitTrialEntry()) > last);

            cluster.stop("b");
            assertThat(leader.isCommitStuck()).as("while idle").isFalse();
            assertThatThrownBy(() -> Commands.await(leader.commitTrialEntry()))
                    .hasMessageContaining("no quorum stored");
            leader.removeMember("b").whenDone(_ -> {});
            await().until(() -> leader.storageReport().commitStuck());

            RaftPosition position = leader.recovery().position();
            RecoveryDecision decision = new RecoveryDecision(
                    ClusterIds.next(position.cluster(), new SplittableRandom(1)),
                    "a",
                    List.of("a", "c"),
                    position.lastIndex());
            Commands.await(cluster.node("c").recovery().adopt(decision));
            Commands.await(leader.recovery().adopt(decision));
            cluster.write("after", 1);
            assertThat(cluster.count("a", "second")).isEqualTo(3);
            await().until(() -> !leader.isCommitStuck());
        }
    }
}
