package dev.praetor.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.consensus.Commands;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Submission;
import dev.praetor.consensus.jraft.rpc.RaftMessage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the settings that can be reloaded at runtime (config.md section 9). */
class ReloadedSettingsTest {

    @TempDir
    Path directory;

    private static void write(Consensus consensus) {
        assertThat(Commands.await(consensus.apply(Commands.set("key", "v"), Consensus.ANY_TERM)))
                .isInstanceOf(Submission.Applied.class);
    }

    @Test
    void changingTheElectionTimeoutKeepsTheLeader() {
        try (DurableNode node = new DurableNode(directory.resolve("raft"))) {
            Consensus consensus = node.awaitLeader();
            long term = consensus.leadership().term();
            consensus.electionTimeout(Duration.ofSeconds(1));
            write(consensus);
            consensus.electionTimeout(Duration.ofMillis(300));
            write(consensus);

            assertThat(consensus.leadership().term()).isEqualTo(term);
            assertThat(consensus.leadership().leading()).isTrue();
        }
    }

    /** The heartbeat interval at the start is longer than the lowered timeout, so no leader could last with it. */
    @Test
    void loweringTheElectionTimeoutShortensTheHeartbeatInterval() {
        try (DurableCluster cluster = new DurableCluster(directory)) {
            cluster.electionTimeout = Duration.ofSeconds(12);
            Stream.of("a", "b", "c").forEach(id -> cluster.start(id, "a", "b", "c"));
            cluster.node("a").electionTimeout(JRaftSettings.electionTimeout(1));
            cluster.elect("b");

            Map<Long, Integer> heartbeatsByTerm = new ConcurrentHashMap<>();
            cluster.loss = (from, _, kind, _) -> {
                if (kind == RaftMessage.HEARTBEAT) {
                    heartbeatsByTerm.merge(cluster.node(from).leadership().term(), 1, Integer::sum);
                }
                return false;
            };
            Stream.of("b", "c").forEach(id -> cluster.node(id).electionTimeout(JRaftSettings.electionTimeout(1)));
            await().untilAsserted(() -> assertThat(heartbeatsByTerm.values()).anyMatch(count -> count >= 40));
        }
    }
}
