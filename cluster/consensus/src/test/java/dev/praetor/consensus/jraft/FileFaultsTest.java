package dev.praetor.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.FileFault;
import dev.praetor.build.Seed;
import dev.praetor.consensus.StorageStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Applies every {@link FileFault} to every kind of Raft file, on the leader and on a follower, at the worst moment: the
 * newest writes are on only two of three members, and the damaged one restarts together with the one that lacks them.
 * {@code -Dpraetor.soak} runs all cases.
 */
@Tag("slow")
class FileFaultsTest {
    private static final Set<String> GATE = Set.of(
            "FLIP cluster on the leader",
            "FLIP mark on the follower",
            "FLIP log/N.sst on the leader",
            "FLIP snapshots/snapshot_N/state on the follower",
            "FLIP snapshots/snapshot_N/__raft_snapshot_meta on the leader",
            "TRUNCATE log/N.log on the leader",
            "TRUNCATE log/MANIFEST-N on the follower",
            "ZERO log/N.log on the follower",
            "ZERO raft_meta on the leader",
            "DELETE log/N.log on the follower",
            "DELETE log/N.sst on the follower",
            "DELETE log/CURRENT on the leader",
            "ROLL_BACK raft_meta on the follower",
            "ROLL_BACK log/MANIFEST-N on the leader",
            "ROLL_BACK snapshots/snapshot_N/state on the leader");

    @TempDir
    static Path images;

    @TempDir
    Path directory;

    record Case(FileFault fault, String kind, String victim) {
        @Override
        public String toString() {
            return fault + " " + kind + (victim.equals("a") ? " on the leader" : " on the follower");
        }
    }

    @BeforeAll
    static void recordImages() throws IOException {
        try (DurableCluster cluster = new DurableCluster(images.resolve("live"))) {
            cluster.startThree();
            for (String round : List.of("first", "second")) {
                cluster.writeAndSnapshot("data/snapshot-" + round, 5);
                cluster.write("data/table-" + round, 5);
                // A restart moves the entries to a table file.
                cluster.stop("a", "b", "c");
                cluster.startThree();
                if (round.equals("first")) {
                    cluster.awaitKeys("data", 10);
                    DurableCluster.copy(images.resolve("live"), images.resolve("earlier"));
                }
            }
            cluster.awaitKeys("data", 20);
            cluster.stop("c");
            cluster.write("data/newest", 20);
            // Damage to the last append alone looks like a crash.
            cluster.write("last", 1);
            DurableCluster.copy(images.resolve("live"), images.resolve("crashed"));
        }
    }

    static List<Case> cases() throws IOException {
        List<Case> cases = new ArrayList<>();
        for (String victim : List.of("a", "b")) {
            for (String kind : FileFault.kinds(image("crashed", victim)).keySet()) {
                Stream.of(FileFault.values()).forEach(fault -> cases.add(new Case(fault, kind, victim)));
            }
        }
        assertThat(cases).map(Case::toString).containsAll(GATE);
        return cases.stream()
                .filter(each -> Seed.SOAK || GATE.contains(each.toString()))
                .toList();
    }

    private static Path image(String name, String id) {
        return images.resolve(name).resolve(id).resolve("consensus");
    }

    @ParameterizedTest
    @MethodSource("cases")
    void losesNoWriteAndHarmsNoOtherMember(Case damage) throws IOException {
        DurableCluster.copy(images.resolve("crashed"), directory);
        try (DurableCluster cluster = new DurableCluster(directory)) {
            byte[] earlier = Files.readAllBytes(
                    FileFault.kinds(image("earlier", damage.victim())).get(damage.kind()));
            Path file = FileFault.kinds(cluster.files(damage.victim())).get(damage.kind());
            damage.fault()
                    .inject(
                            file,
                            earlier,
                            new SplittableRandom(Seed.VALUE + damage.toString().hashCode()));
            recover(cluster, damage.victim());
        }
    }

    @ParameterizedTest
    @CsvSource({"log,true", "log,false", "snapshots,false"})
    void repairsADirectoryThatWasRolledBackOrDeleted(String name, boolean rollBack) throws IOException {
        DurableCluster.copy(images.resolve("crashed"), directory);
        try (DurableCluster cluster = new DurableCluster(directory)) {
            FileUtils.deleteDirectory(cluster.files("b").resolve(name).toFile());
            if (rollBack) {
                DurableCluster.copy(
                        image("earlier", "b").resolve(name), cluster.files("b").resolve(name));
            }
            recover(cluster, "b");
            assertThat(cluster.node("b").storage().setAside()).hasSize(1);
        }
    }

    private static void recover(DurableCluster cluster, String victim) throws IOException {
        Path files = cluster.files(victim);
        Map<Path, Long> damaged = DurableCluster.checksums(files);
        StorageStatus found = cluster.start(victim).storage();
        cluster.start("c");
        if (found.isIntact()) {
            cluster.awaitKeys("data", 40);
        } else {
            assertThat(found.damage()).contains(files.toString());
            assertThat(cluster.votesFor(victim, "c")).isFalse();
            assertThat(DurableCluster.checksums(files)).isEqualTo(damaged);
        }

        String healthy = victim.equals("a") ? "b" : "a";
        cluster.start(healthy);
        cluster.write("data/after", 1);
        cluster.awaitKeys("data", 41);
        if (!found.isIntact()) {
            assertThat(DurableCluster.checksums(
                            cluster.node(victim).storage().setAside().getFirst()))
                    .isEqualTo(damaged);
        }
        assertThat(cluster.node(healthy).storage()).isEqualTo(StorageStatus.HEALTHY);
        assertThat(cluster.node("c").storage()).isEqualTo(StorageStatus.HEALTHY);
        cluster.stop(victim);
        assertThat(cluster.start(victim).storage().damage()).isEmpty();
        assertThat(cluster.votesFor(victim, "c")).isTrue();
        assertThat(cluster.fatalErrors).isEmpty();
    }
}
