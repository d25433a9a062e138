package dev.praetor.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.praetor.base.reply.Reply;
import dev.praetor.build.FileFault;
import dev.praetor.build.Seed;
import dev.praetor.consensus.Commands;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Forks;
import dev.praetor.consensus.Member;
import dev.praetor.consensus.StorageStatus;
import dev.praetor.consensus.Submission;
import dev.praetor.consensus.jraft.storage.LogContents;
import dev.praetor.consensus.jraft.storage.MetaFile;
import dev.praetor.consensus.jraft.storage.Position;
import dev.praetor.consensus.jraft.storage.RecoveryFiles;
import dev.praetor.model.recovery.RecoveryDecision;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Storage faults on running members, forks, and repairs that are interrupted or lack a quorum. */
@Tag("slow")
class RepairTest {
    private static final String STATE = "snapshots/snapshot_N/state";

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

    private Path file(String id, String kind) throws IOException {
        return FileFault.kinds(cluster.files(id)).get(kind);
    }

    /** Leaves c so far behind that it needs a snapshot. */
    private void compactWithoutC() {
        cluster.stop("c");
        cluster.writeAndSnapshot("data/second", 5);
        cluster.writeAndSnapshot("data/third", 5);
    }

    @ParameterizedTest
    @EnumSource(names = {"FLIP", "DELETE", "ROLL_BACK"})
    void anIdleLeaderReplacesItsDamagedSnapshotInsteadOfSendingIt(FileFault fault) throws IOException {
        cluster.startThree();
        cluster.writeAndSnapshot("data/first", 5);
        byte[] earlier = Files.readAllBytes(file("a", STATE));
        compactWithoutC();
        cluster.elect("a");
        fault.inject(file("a", STATE), earlier, new SplittableRandom(Seed.VALUE));

        cluster.start("c");
        cluster.awaitKeys("data", 15);

        cluster.stop("a", "b", "c");
        assertThat(cluster.start("a").storage()).isEqualTo(StorageStatus.HEALTHY);
        assertThat(cluster.start("c").storage()).isEqualTo(StorageStatus.HEALTHY);
    }

    @Test
    void aFollowerKeepsItsSnapshotIfADownloadIsDamaged() throws IOException {
        cluster.startThree();
        cluster.writeAndSnapshot("data/first", 5);
        compactWithoutC();
        Map<Path, Long> own = DurableCluster.checksums(cluster.files("c").resolve("snapshots"));

        cluster.corruptDownloads = true;
        cluster.start("c");
        await().until(() -> cluster.node("c").storage().snapshotError().contains("checksum does not match"));
        cluster.stop("c");
        assertThat(DurableCluster.checksums(cluster.files("c").resolve("snapshots")))
                .isEqualTo(own);

        cluster.corruptDownloads = false;
        cluster.start("c");
        cluster.awaitKeys("data", 15);
    }

    @Test
    void reportsAndRetriesASnapshotThatCannotBeWritten() throws IOException {
        JRaftConsensus node = cluster.start("a", "a");
        cluster.write("before", 1);
        Path snapshots = cluster.files("a").resolve("snapshots");
        Files.delete(snapshots);
        Files.createFile(snapshots);

        assertThatThrownBy(() -> Commands.await(node.takeSnapshot())).hasMessageContaining(snapshots.toString());
        assertThat(node.storage().snapshotError()).contains(snapshots.toString());
        cluster.write("after", 1);

        Files.delete(snapshots);
        node.configureSnapshots(Duration.ofMillis(50), 1_000_000);
        await().until(() -> node.stats().lastSnapshotIndex() > 0);
        assertThat(node.storage()).isEqualTo(StorageStatus.HEALTHY);
    }

    @Test
    void aTornAppendOnAllMembersIsNotDamage() throws IOException {
        cluster.startThree();
        cluster.write("data", 10);
        cluster.awaitKeys("data", 10);
        Commands.await(cluster.leader().apply(Commands.set("torn/key", "t".repeat(3000)), Consensus.ANY_TERM));
        for (String id : List.of("a", "b", "c")) {
            await().until(() -> Files.readString(file(id, "log/N.log"), StandardCharsets.ISO_8859_1)
                    .contains("t".repeat(3000)));
        }
        DurableCluster.copy(directory.resolve("live"), directory.resolve("crashed"));
        cluster.stop("a", "b", "c");
        DurableCluster.copy(directory.resolve("crashed"), directory.resolve("live"));

        for (String id : List.of("a", "b", "c")) {
            byte[] log = Files.readAllBytes(file(id, "log/N.log"));
            Arrays.fill(log, log.length - 512, log.length, (byte) 0);
            Files.write(file(id, "log/N.log"), log);
            assertThat(cluster.start(id).storage()).isEqualTo(StorageStatus.HEALTHY);
        }
        cluster.write("data/after", 1);
        cluster.awaitKeys("data", 11);
        cluster.awaitKeys("torn", 0);
    }

    @Test
    void aLeaderThatNeedsTheDamagedMemberForItsQuorumCannotRepairIt() throws IOException {
        cluster.startThree();
        cluster.write("data", 5);
        cluster.awaitKeys("data", 5);
        cluster.elect("a");
        // The leader keeps sending heartbeats for this long after it has lost its quorum.
        cluster.node("a").electionTimeout(Duration.ofSeconds(3));
        cluster.stop("b", "c");
        Files.delete(file("b", "log/CURRENT"));
        Map<Path, Long> damaged = DurableCluster.checksums(cluster.files("b"));

        cluster.start("b");
        await().until(() -> !cluster.node("a").leadership().leading());
        assertThat(cluster.node("b").storage().phase()).isEqualTo(StorageStatus.Phase.WAITING);
        assertThat(DurableCluster.checksums(cluster.files("b"))).isEqualTo(damaged);

        cluster.start("c");
        cluster.awaitKeys("data", 5);
    }

    @Test
    void anInterruptedRepairStartsOverAndKeepsTheOriginalFiles() throws IOException {
        cluster.startThree();
        cluster.writeAndSnapshot("data/first", 5);
        cluster.writeAndSnapshot("data/second", 5);
        cluster.corruptDownloads = true;
        cluster.node("a").repair("its hash differs");
        assertThat(Commands.await(cluster.node("a").apply(Commands.set("data/late", "v"), Consensus.ANY_TERM)))
                .isInstanceOf(Submission.NotAccepted.class);
        cluster.restartOnRequest("a");
        await().until(() -> cluster.node("a").storage().phase() == StorageStatus.Phase.CATCHING_UP);
        assertThat(cluster.votesFor("a", "c")).isFalse();
        Path aside = cluster.node("a").storage().setAside().getFirst();
        Map<Path, Long> original = DurableCluster.checksums(aside);

        cluster.stop("a");
        cluster.transport.isolate("a");
        assertThat(cluster.start("a").storage())
                .isEqualTo(new StorageStatus(StorageStatus.Phase.WAITING, "its hash differs", List.of(aside), ""));
        cluster.corruptDownloads = false;
        cluster.transport.heal();
        cluster.awaitKeys("data", 10);

        assertThat(DurableCluster.checksums(aside)).isEqualTo(original);
        FileUtils.deleteDirectory(aside.toFile());
        await().until(() -> cluster.node("a").storage().equals(StorageStatus.HEALTHY));
    }

    /** The lagging member is needed for the quorum, so the cluster would not survive the leader's restart. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLeaderReplacesUnreadableEntriesWithASnapshot(boolean alreadyCovered) throws IOException {
        cluster.startThree();
        cluster.stop("c");
        cluster.write("data", 200);
        if (alreadyCovered) {
            cluster.writeAndSnapshot("more", 1);
        } else {
            // The restart replays these entries, so they must exceed RocksDB's block cache.
            Commands.await(cluster.leader().apply(Commands.set("large", "v".repeat(5 << 20)), Consensus.ANY_TERM));
        }
        cluster.stop("a", "b");
        cluster.start("a");
        cluster.start("b");
        cluster.elect("a");
        Path log = cluster.files("a").resolve("log");
        for (File table : FileUtils.listFiles(log.toFile(), new String[] {"sst"}, false)) {
            FileFault.ZERO.inject(table.toPath(), new byte[0], new SplittableRandom(1));
        }

        cluster.stop("b");
        cluster.start("c");
        cluster.awaitKeys("data", 200);
        cluster.write("data/after", 1);

        assertThat(cluster.restarting).isEmpty();
        cluster.stop("a");
        assertThat(LogContents.read(log, Position.NONE).terms().firstKey()).isGreaterThan(200);
        assertThat(cluster.start("a").storage()).isEqualTo(StorageStatus.HEALTHY);
        cluster.awaitKeys("data", 201);
    }

    @Test
    void aForcedRepairNeedsNoAccessibleFile() throws IOException {
        cluster.startThree();
        cluster.writeAndSnapshot("data", 5);
        cluster.stop("c");
        for (Path file : FileFault.kinds(cluster.files("c")).values()) {
            Files.delete(file);
            Files.createSymbolicLink(file, file);
        }
        assertThatThrownBy(() -> cluster.start("c")).hasMessageContaining("the permissions");

        Files.createFile(cluster.files("c").resolve("repair"));
        cluster.start("c");
        cluster.awaitKeys("data", 5);
    }

    /** The healthy member has just restarted without a leader, so only its mark says what is committed. */
    @ParameterizedTest
    @CsvSource({"3, 0", "3, 2", "60, 2"})
    void aHealthyMemberRejectsAnOldCopy(int ownWrites, int termsAhead) throws IOException {
        cluster.start("a", "a");
        cluster.write("early", 1);
        DurableCluster.copy(cluster.files("a"), directory.resolve("copy"));
        for (String id : List.of("b", "c")) {
            cluster.start(id);
            Commands.await(cluster.leader().addMember(DurableCluster.member(id)));
        }
        cluster.write("data/before", 10);
        cluster.elect("b");
        cluster.write("data/after", 10);
        cluster.awaitKeys("data", 20);
        cluster.stop("a", "b", "c");
        DurableCluster.copy(directory.resolve("copy"), cluster.files("a"));
        long healthyTerm = MetaFile.read(cluster.files("b")).term();
        while (MetaFile.read(cluster.files("a")).term() + 1 < healthyTerm + termsAhead) {
            cluster.start("a");
            cluster.stop("a");
        }
        cluster.start("a");
        cluster.write("own", ownWrites);

        Forks forks = cluster.start("b").recovery().forks();
        Commands.await(cluster.node("a").addMember(new Member("b", "b", false)));
        await().until(() -> forks.evidence().rejectedLeader().equals("a"));

        cluster.start("c");
        await().until(() -> cluster.count("b", "data") == 20 && cluster.count("c", "data") == 20);
        await().until(() -> Commands.await(cluster.node("a").apply(Commands.set("own/late", "v"), Consensus.ANY_TERM))
                instanceof Submission.NotAccepted);
        assertThat(cluster.count("a", "own")).isGreaterThanOrEqualTo(ownWrites);
        cluster.stop("a");
        Files.createFile(cluster.files("a").resolve("repair"));
        cluster.start("a");
        cluster.awaitKeys("data", 20);
        cluster.awaitKeys("own", 0);
    }

    @Test
    void aDeposedLeaderTakesTheElectedSurvivorsDataAfterPeersJson() throws IOException {
        cluster.startThree();
        cluster.node("a").electionTimeout(Duration.ofSeconds(3));
        cluster.transport.isolate("a");
        List<Reply<Submission>> failed = IntStream.range(0, 100)
                .mapToObj(number -> cluster.node("a").apply(Commands.set("failed/" + number, "v"), Consensus.ANY_TERM))
                .toList();
        failed.forEach(Commands::await);
        cluster.stop("a");
        cluster.write("data", 10);
        cluster.stop("b", "c");
        cluster.transport.heal();

        for (String id : List.of("a", "b")) {
            Files.writeString(cluster.files(id).resolveSibling("raft").resolve("peers.json"), """
                [{"id": "a", "address": "192.0.2.1:8300"}, {"id": "b", "address": "192.0.2.2:8300"}]\
                """);
            cluster.start(id);
        }

        cluster.write("data/after", 1);
        cluster.awaitKeys("data", 11);
        cluster.awaitKeys("failed", 0);
        assertThat(cluster.restarting).isEmpty();
    }

    @Test
    void aRolledBackRecoveryRecordDoesNotRepeatTheRecovery() throws IOException {
        cluster.startThree();
        cluster.write("data", 5);
        cluster.awaitKeys("data", 5);
        String id = cluster.node("a").recovery().position().cluster();
        cluster.stop("a");
        new RecoveryFiles(cluster.files("a"), (message, _) -> cluster.fatalErrors.add(message))
                .save(new RecoveryFiles.Stored(new RecoveryDecision(id, "a", List.of("a"), 1), false));

        cluster.start("a");
        cluster.awaitKeys("data", 5);

        assertThat(cluster.node("a").members()).hasSize(3);
        assertThat(cluster.node("a").storage().setAside().getFirst().resolve("recovery"))
                .exists();
    }
}
