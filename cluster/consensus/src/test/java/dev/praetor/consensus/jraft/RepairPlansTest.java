package dev.praetor.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.build.FileFault;
import dev.praetor.consensus.StorageStatus;
import dev.praetor.consensus.jraft.repair.RepairPlans;
import dev.praetor.consensus.jraft.repair.RepairStep;
import dev.praetor.consensus.jraft.repair.SetAsideData;
import dev.praetor.consensus.jraft.repair.StoppedMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class RepairPlansTest {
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

    private Path stop(String id) throws IOException {
        cluster.stop(id);
        Files.writeString(cluster.files(id).resolveSibling("node-id"), id);
        return cluster.files(id);
    }

    private Path stoppedSingleServer() throws IOException {
        cluster.start("a", "a");
        cluster.write("data", 5);
        return stop("a");
    }

    private static String apply(List<RepairStep> plan) throws IOException {
        for (RepairStep step : plan) {
            step.change().apply();
        }
        return plan.stream().map(RepairStep::description).collect(Collectors.joining("\n"));
    }

    private static String keepData(Path files, String clusterId) throws IOException {
        try (StoppedMember member = new StoppedMember(files)) {
            return apply(RepairPlans.keepData(member, clusterId));
        }
    }

    private static String copyFromLeader(Path files) throws IOException {
        try (StoppedMember member = new StoppedMember(files)) {
            return apply(RepairPlans.copyFromLeader(member));
        }
    }

    private static void assertCannotKeep(Path files, String clusterId, String reason) throws IOException {
        Map<Path, Long> before = DurableCluster.checksums(files);
        assertThatThrownBy(() -> keepData(files, clusterId)).hasMessageContaining(reason);
        assertThat(DurableCluster.checksums(files)).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({"cluster, cluster ID", "raft_meta, term and vote", "recovery, last recovery", "superseded, Abandon"})
    void removesOnlyTheObstacleOfASingleServer(String name, String step) throws IOException {
        Path files = stoppedSingleServer();
        assertThat(keepData(files, "")).isEmpty();
        Files.writeString(files.resolve(name), "damaged");
        assertThatThrownBy(() -> cluster.start("a")).hasMessageContaining("operator raft repair");

        assertThat(keepData(files, "")).contains(step).hasLineCount(1);
        cluster.start("a");
        cluster.awaitKeys("data", 5);
    }

    @Test
    void acceptsAShortLogButNotAnEmptyOrUnreadableOne() throws IOException {
        Path files = stoppedSingleServer();
        Path log = FileFault.kinds(files).get("log/N.log");
        byte[] bytes = Files.readAllBytes(log);
        Files.write(log, new byte[0]);
        assertCannotKeep(files, "", "lacks the current voters");
        Files.write(log, Arrays.copyOf(bytes, bytes.length - 3));
        assertThat(keepData(files, "")).contains("the missing writes are lost");
        cluster.start("a");
        cluster.awaitKeys("data", 4);

        Files.delete(stop("a").resolve("log/CURRENT"));
        assertCannotKeep(files, "", "snapshot export");
    }

    @Test
    void aServerWithPeersNeedsTheirClusterIdAndCannotForgetItsVote() throws IOException {
        cluster.startThree();
        cluster.writeAndSnapshot("data", 5);
        cluster.stop("b");
        Path files = stop("c");
        assertCannotKeep(files, "0".repeat(36), "not damaged");
        Files.delete(files.resolve("cluster"));
        assertCannotKeep(files, "", "-cluster-id");
        assertCannotKeep(files, "short", "-cluster-id");
        keepData(
                files, Files.readAllLines(cluster.files("a").resolve("cluster")).getFirst());
        assertThat(cluster.start("c").storage()).isEqualTo(StorageStatus.HEALTHY);
        cluster.write("data/after", 1);

        Files.delete(stop("c").resolve("raft_meta"));
        assertCannotKeep(files, "", "could vote twice");
        assertThat(copyFromLeader(files)).doesNotContain("only copy");
        cluster.start("b");
        cluster.start("c");
        cluster.awaitKeys("data", 6);
    }

    @Test
    void aRepairThatHasBegunCannotBeCanceledAndKeepsItsDirectory() throws IOException {
        Path files = stoppedSingleServer();
        Files.writeString(files.resolve("repair"), "aside=damaged-1\nelected=\nreason=its hash differs\n");
        copyFromLeader(files);
        assertCannotKeep(files, "", "damaged-1");
        assertThatThrownBy(() -> SetAsideData.planDeletion(files)).hasMessageContaining("not complete");
        assertThat(StoredState.read(files, 0).complete()).isFalse();
    }

    @Test
    void reversingADecisionAcceptsNoDamageAndKeepsTheServersOwnRequest() throws IOException {
        Path files = stoppedSingleServer();
        Path log = FileFault.kinds(files).get("log/N.log");
        Files.write(log, Arrays.copyOf(Files.readAllBytes(log), (int) Files.size(log) - 3));
        Files.writeString(files.resolve("repair"), "aside=\nelected=\nreason=its hash differs\n");
        Map<Path, Long> before = DurableCluster.checksums(files);
        Files.createFile(files.resolve("superseded"));
        copyFromLeader(files);
        copyFromLeader(files);
        assertThat(StoredState.read(files, 0).warnings()).anyMatch(each -> each.endsWith("its hash differs"));

        assertThat(keepData(files, "")).contains("its hash differs").doesNotContain("Abandon");
        assertThat(files.resolve("superseded")).exists();
        assertThat(keepData(files, "")).contains("Abandon");
        assertThat(DurableCluster.checksums(files)).isEqualTo(before);
        assertThat(keepData(files, "")).contains("the missing writes are lost", "may be wrong: its hash differs");
    }

    @Test
    void warnsBeforeItCancelsADamagedRequest() throws IOException {
        Path files = stoppedSingleServer();
        copyFromLeader(files);
        assertThat(keepData(files, "")).isEqualTo("Cancel the requested repair.");
        Files.writeString(files.resolve("repair"), "aside=dam");
        assertThat(keepData(files, "")).contains("its log is incomplete");
    }

    @Test
    void dropsAWellFormedRecoveryRecordThatBlocksVotes() throws IOException {
        Path files = stoppedSingleServer();
        String id = Files.readAllLines(files.resolve("cluster")).getFirst();
        Files.writeString(
                files.resolve("recovery"),
                "cluster=" + id + "\nleader=a\nsurvivors=a\nlast_index=900\ncomplete=true\n");
        assertThat(keepData(files, "")).contains("last recovery");
        assertThat(files.resolve("recovery")).doesNotExist();
    }

    @Test
    void deletesOnlySetAsideDataAndFollowsNoLink() throws IOException {
        Path files = stoppedSingleServer();
        Map<Path, Long> before = DurableCluster.checksums(files);
        DurableCluster.copy(files.resolve("log"), files.resolve("damaged-1/log"));
        Files.createSymbolicLink(files.resolve("damaged-1/link"), files.resolve("log"));
        Files.createSymbolicLink(files.resolve("damaged-2"), files.resolve("log"));
        apply(SetAsideData.planDeletion(files));
        assertThat(files).isDirectoryNotContaining("glob:**/damaged-*");
        assertThat(DurableCluster.checksums(files)).isEqualTo(before);
    }

    @Test
    void aServerDeletesItsCorruptRecordOfPeersJson() throws IOException {
        Path peers = Files.write(stoppedSingleServer().resolve("peers"), new byte[] {-1});
        assertThat(cluster.start("a").storage()).isEqualTo(StorageStatus.HEALTHY);
        assertThat(peers).doesNotExist();
    }
}
