package dev.praetor.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.Bytes;
import dev.praetor.build.FileFault;
import dev.praetor.consensus.Commands;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.feature.Feature;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import dev.praetor.state.feature.UsedFeatures;
import dev.praetor.state.kv.ListEntries;
import dev.praetor.state.modules.MessageType;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class StoredStateTest {
    @TempDir
    Path directory;

    private DurableCluster cluster;

    @BeforeEach
    void create() {
        cluster = new DurableCluster(directory.resolve("live"));
    }

    @AfterEach
    void close() {
        cluster.close();
        assertThat(cluster.fatalErrors).isEmpty();
    }

    /** Returns the files that a crash leaves, with five keys in the snapshot and ten in the log. */
    private Path crashed() throws IOException {
        cluster.start("a", "a");
        cluster.writeAndSnapshot("data/early", 5);
        cluster.write("data/late", 10);
        Path files = directory.resolve("crashed/consensus");
        DurableCluster.copy(cluster.files("a"), files);
        Files.writeString(files.resolveSibling("node-id"), "a");
        return files;
    }

    private static StoredState read(Path files) throws IOException {
        Map<Path, Long> before = DurableCluster.checksums(files.getParent());
        StoredState stored = StoredState.read(files, 0);
        assertThat(DurableCluster.checksums(files.getParent())).isEqualTo(before);
        return stored;
    }

    private static List<?> keys(StateSnapshot state) {
        return new ListEntries(Bytes.of("data/"), Bytes.EMPTY).run(state).value();
    }

    private static void corrupt(Path files, String kind, String key) throws IOException {
        Path file = FileFault.kinds(files).get(kind);
        byte[] bytes = Files.readAllBytes(file);
        bytes[new String(bytes, StandardCharsets.ISO_8859_1).indexOf(key)] ^= 1;
        Files.write(file, bytes);
    }

    @Test
    void includesAcknowledgedWritesThatAreNotMarkedAsCommitted() throws IOException {
        StoredState stored = read(crashed());
        assertThat(keys(stored.state()))
                .hasSize(15)
                .isEqualTo(keys(cluster.node("a").snapshot()));
        assertThat(stored.complete()).isTrue();
        assertThat(stored.warnings()).singleElement().asString().contains("not known to be committed");
    }

    @Test
    void reassemblesALargeCommandAndHasNoWarningAfterAShutdown() throws IOException {
        crashed();
        Commands.await(cluster.leader().apply(Commands.set("data/large", "v".repeat(5 << 20)), Consensus.ANY_TERM));
        cluster.stop("a");
        Files.writeString(cluster.files("a").resolveSibling("node-id"), "a");
        StoredState stored = read(cluster.files("a"));
        assertThat(keys(stored.state()).size()).isEqualTo(16);
        assertThat(stored.warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "data/late/9, 14, true, incomplete write",
        "data/late/4, 9, false, checksum mismatch",
        "data/early/2, 15, true, committed"
    })
    void stopsBeforeTheFirstDamagedEntryThatItNeeds(String key, int count, boolean complete, String warning)
            throws IOException {
        Path files = crashed();
        corrupt(files, "log/N.log", key);
        StoredState stored = read(files);
        assertThat(keys(stored.state()))
                .isEqualTo(keys(cluster.node("a").snapshot()).subList(0, count));
        assertThat(stored.complete()).isEqualTo(complete);
        assertThat(stored.warnings()).anyMatch(each -> each.contains(warning));
    }

    @Test
    void fallsBackToTheSnapshotAndFailsIfThatIsDamagedToo() throws IOException {
        Path files = crashed();
        Files.delete(files.resolve("log/CURRENT"));
        StoredState stored = read(files);
        assertThat(keys(stored.state())).hasSize(5);
        assertThat(stored.complete()).isFalse();

        corrupt(files, "snapshots/snapshot_N/state", "data/early/2");
        assertThatThrownBy(() -> read(files)).hasMessageContaining("checksum does not match");
    }

    @Test
    void needsNeitherMetadataNorAFinishedLogReplacement() throws IOException {
        Path files = crashed();
        for (String name : List.of("cluster", "raft_meta", "recovery", "mark")) {
            Files.writeString(files.resolve(name), "damaged");
        }
        Files.move(files.resolve("log"), files.resolve("log.new"));
        Files.createDirectory(files.resolve("log.old"));
        StoredState stored = read(files);
        assertThat(keys(stored.state())).hasSize(15);
        assertThat(stored.warnings()).anyMatch(each -> each.contains("cannot verify that the log is complete"));
        assertThat(stored.complete()).isTrue();
    }

    @Test
    void warnsThatAFollowerMayLag() throws IOException {
        cluster.startThree();
        cluster.write("data", 3);
        cluster.awaitKeys("data", 3);
        cluster.stop("c");
        Files.writeString(cluster.files("c").resolveSibling("node-id"), "c");
        assertThat(read(cluster.files("c")).warnings()).anyMatch(each -> each.contains("other servers may have newer"));
    }

    @Test
    void rejectsDataOfALaterRelease() throws IOException {
        cluster.start("a", "a");
        Command use = new Command(MessageType.SYSTEM_METADATA, UsedFeatures.store(new Feature("later")));
        Commands.await(cluster.leader().apply(use, Consensus.ANY_TERM));
        cluster.stop("a");
        assertThatThrownBy(() -> read(cluster.files("a"))).hasMessageContaining("lacks the feature \"later\"");
    }
}
