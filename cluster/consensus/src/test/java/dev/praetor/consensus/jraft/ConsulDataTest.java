package dev.praetor.consensus.jraft;

import static dev.praetor.consensus.Commands.await;
import static dev.praetor.consensus.Commands.set;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.ConsensusStartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ConsulDataTest {
    @TempDir
    Path data;

    private void createConsulFile(String name) throws IOException {
        Path file = data.resolve("raft").resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "consul");
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft.db", "wal/wal-meta.db", "snapshots/2-16384-1700000000000/state.bin"})
    void refusesToStartEmptyEvenAfterAnEarlierAttempt(String name) throws IOException {
        createConsulFile(name);
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(() -> new DurableNode(data.resolve("consensus")))
                    .isInstanceOf(ConsensusStartException.class)
                    .hasMessageStartingWith(data.resolve("raft") + " holds Consul's Raft data")
                    .hasMessageContaining("docs/migrate/snapshot.md");
        }
    }

    @Test
    void opensItsOwnDataBesideConsuls() throws IOException {
        long index;
        try (DurableNode node = new DurableNode(data.resolve("consensus"))) {
            await(node.awaitLeader().apply(set("a", "1"), Consensus.ANY_TERM));
            index = node.awaitLeader().snapshot().index();
        }
        createConsulFile("raft.db");
        try (DurableNode node = new DurableNode(data.resolve("consensus"))) {
            assertThat(node.awaitLeader().snapshot().index()).isPositive().isEqualTo(index);
        }
    }
}
