package dev.praetor.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.Bytes;
import dev.praetor.build.FileFault;
import dev.praetor.build.Seed;
import dev.praetor.consensus.Commands;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.ConsensusStartException;
import dev.praetor.consensus.Submission;
import dev.praetor.consensus.jraft.snapshot.SnapshotFile;
import dev.praetor.state.kv.ListEntries;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests startup after a crash or disk corruption (ARCHITECTURE.md section 8). A member either recovers or fails with an
 * error that names the file.
 */
@Tag("slow")
class DamageTest {

    @TempDir
    Path directory;

    private Path raft() {
        return directory.resolve("raft");
    }

    private void write(int from, int to) {
        try (DurableNode node = new DurableNode(raft())) {
            Consensus consensus = node.awaitLeader();
            for (int number = from; number < to; number++) {
                assertThat(Commands.await(consensus.apply(Commands.set("key-" + number, "v"), Consensus.ANY_TERM)))
                        .isInstanceOf(Submission.Applied.class);
            }
        }
    }

    private int countKeys() {
        try (DurableNode node = new DurableNode(raft())) {
            return new ListEntries(Bytes.EMPTY, Bytes.EMPTY)
                    .run(node.awaitLeader().snapshot())
                    .value()
                    .size();
        }
    }

    private List<Path> files(Path root, String suffix) throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            return all.filter(Files::isRegularFile)
                    .filter(file -> file.getFileName().toString().endsWith(suffix))
                    .sorted()
                    .toList();
        }
    }

    private static Path largest(List<Path> files) {
        return files.stream()
                .max((left, right) -> Long.compare(size(left), size(right)))
                .orElseThrow();
    }

    private static long size(Path file) {
        try {
            return Files.size(file);
        } catch (IOException cause) {
            throw new UncheckedIOException(cause);
        }
    }

    private static void flip(Path file, long position) throws IOException {
        try (RandomAccessFile access = new RandomAccessFile(file.toFile(), "rw")) {
            access.seek(position);
            int before = access.read();
            access.seek(position);
            access.write(before ^ 0x5a);
        }
    }

    @Test
    void keepsDataAfterACleanShutdown() {
        write(0, 50);
        write(50, 100);
        assertThat(countKeys()).isEqualTo(100);
    }

    @Test
    void dropsATruncatedFinalRecordAfterACleanShutdownOnlyOnRequest() throws IOException {
        write(0, 100);
        Path tail = largest(files(raft().resolve("log"), ".log"));
        try (RandomAccessFile access = new RandomAccessFile(tail.toFile(), "rw")) {
            access.setLength(access.length() - 3);
        }
        assertThatThrownBy(this::countKeys)
                .hasMessageContaining("ends at entry 100, but it had reached entry 101")
                .hasMessageEndingWith("raft repair -keep-data " + raft().getParent() + "\"");

        Files.delete(raft().resolve("mark"));
        assertThat(countKeys()).isEqualTo(99);
    }

    @ParameterizedTest
    @ValueSource(strings = {"log/CURRENT", "log/MANIFEST-N", "log/N.sst", "log/N.log"})
    void changesNothingIfALogFileIsMissing(String kind) throws IOException {
        write(0, 5);
        write(5, 10);
        Files.delete(FileFault.kinds(raft()).get(kind));
        Map<Path, Long> damaged = DurableCluster.checksums(raft());

        assertThatThrownBy(this::countKeys).hasMessageContaining("nothing was changed");
        assertThat(DurableCluster.checksums(raft())).isEqualTo(damaged);
    }

    @Test
    void rejectsACorruptRecordInTheMiddleOfTheLog() throws IOException {
        write(0, 100);
        Path log = largest(files(raft().resolve("log"), ".log"));
        flip(log, Files.size(log) / 2);
        assertThatThrownBy(() -> new DurableNode(raft()).close())
                .isInstanceOf(ConsensusStartException.class)
                .hasMessageContaining("cannot open the Raft log in " + raft().resolve("log"))
                .hasMessageContaining("checksum mismatch");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5})
    void ignoresACorruptEntryThatTheSnapshotCovers(int later) throws IOException {
        try (DurableCluster cluster = new DurableCluster(directory)) {
            cluster.start("a", "a");
            cluster.writeAndSnapshot("data/covered", 20);
            cluster.write("data/later", later);
            cluster.stop("a");
            Path log = FileFault.kinds(cluster.files("a")).get("log/N.log");
            flip(log, Files.size(log) / 2);

            cluster.start("a");
            cluster.write("data/after", 1);
            cluster.awaitKeys("data", 21 + later);
            assertThat(cluster.fatalErrors).isEmpty();
        }
    }

    /** On its own, RocksDB would treat this record as truncated by a crash and drop everything after it. */
    @Test
    void rejectsARecordWhoseLengthRunsPastTheEndOfTheLog() throws IOException {
        write(0, 50);
        Path log = files(raft().resolve("log"), ".log").getFirst();
        flip(log, 5);
        assertThatThrownBy(() -> new DurableNode(raft()).close())
                .isInstanceOf(ConsensusStartException.class)
                .hasMessageContaining("cannot open the Raft log in " + raft().resolve("log"))
                .hasMessageContaining("checksum mismatch in " + log.getFileName() + " at byte 0, before other entries");
    }

    @Test
    void neverLosesDataSilentlyWhenAByteIsCorrupt() throws IOException {
        write(0, 200);
        // The restart flushed the earlier entries to a table file, so the log now has both kinds of file.
        write(200, 300);
        long seed = Seed.VALUE;
        Random random = new Random(seed);
        Path original = directory.resolve("original");
        DurableCluster.copy(raft(), original);
        for (int trial = 0; trial < 40; trial++) {
            DurableCluster.copy(original, raft());
            List<Path> files = files(raft().resolve("log"), "").stream()
                    .filter(file -> size(file) > 0 && !isInfoLog(file))
                    .toList();
            Path damaged = files.get(random.nextInt(files.size()));
            // Avoid the end of the write-ahead log, where corruption looks like a crash.
            long position = random.nextLong(Math.max(1, size(damaged) - 200));
            flip(damaged, position);
            String where = "seed %d trial %d: byte %d of %s".formatted(seed, trial, position, damaged);
            try (DurableNode node = new DurableNode(raft())) {
                var keys = new ListEntries(Bytes.EMPTY, Bytes.EMPTY)
                        .run(node.awaitLeader().snapshot());
                assertThat(keys.value()).as(where).hasSize(300);
            } catch (ConsensusStartException rejected) {
                assertThat(rejected)
                        .as(where)
                        .hasMessageContaining(raft().resolve("log").toString());
            }
        }
    }

    /** Matches RocksDB's info log. */
    private static boolean isInfoLog(Path file) {
        return file.getFileName().toString().startsWith("LOG");
    }

    @Test
    void rejectsADirectoryInUse() {
        try (DurableNode node = new DurableNode(raft())) {
            node.awaitLeader();
            assertThatThrownBy(() -> new DurableNode(raft()).close())
                    .isInstanceOf(ConsensusStartException.class)
                    .hasMessageContaining(raft().resolve("log").toString())
                    .hasMessageEndingWith("is another server running on this directory?");
        }
    }

    @Test
    void rejectsACorruptTermFile() throws IOException {
        write(0, 1);
        flip(raft().resolve("raft_meta"), 6);
        assertThatThrownBy(() -> new DurableNode(raft()).close())
                .isInstanceOf(ConsensusStartException.class)
                .hasMessageContaining(raft().resolve("raft_meta").toString())
                .hasMessageContaining("damaged");
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft_meta", "cluster"})
    void namesATruncatedMetadataFileAndRecoversOnceItIsDeleted(String name) throws IOException {
        write(0, 5);
        write(5, 10);
        Path file = raft().resolve(name);
        byte[] content = Files.readAllBytes(file);
        for (int length : new int[] {0, content.length / 3}) {
            Files.write(file, Arrays.copyOf(content, length));
            assertThatThrownBy(this::countKeys)
                    .isInstanceOf(ConsensusStartException.class)
                    .hasMessageContaining(file.toString())
                    .hasMessageContaining("raft repair -keep-data " + raft().getParent());
        }

        Files.delete(file);
        write(10, 15);
        assertThat(countKeys()).isEqualTo(15);
    }

    @Test
    void neverGoesBackInTermWhenTheTermFileIsMissing() throws IOException {
        write(0, 5);
        long term;
        try (DurableNode node = new DurableNode(raft())) {
            term = node.awaitLeader().leadership().term();
            Commands.await(node.awaitLeader().takeSnapshot());
        }
        Files.delete(raft().resolve("raft_meta"));
        try (DurableNode node = new DurableNode(raft())) {
            assertThat(node.awaitLeader().leadership().term()).isGreaterThan(term);
        }
    }

    @Test
    void acceptsAClusterIdThatWasWrittenTwiceButNotATermFile() throws IOException {
        write(0, 5);
        Path cluster = raft().resolve("cluster");
        Files.writeString(cluster, Files.readString(cluster).repeat(2));
        assertThat(countKeys()).isEqualTo(5);

        Path meta = raft().resolve("raft_meta");
        Files.writeString(meta, Files.readString(meta).repeat(2));
        assertThatThrownBy(this::countKeys).hasMessageContaining(meta.toString());
    }

    @Test
    void rejectsACorruptSnapshot() throws IOException {
        try (DurableNode node = new DurableNode(raft())) {
            Commands.await(node.awaitLeader().apply(Commands.set("a", "v"), Consensus.ANY_TERM));
            Commands.await(node.awaitLeader().takeSnapshot());
        }
        Path state = files(raft().resolve("snapshots"), SnapshotFile.NAME).getLast();
        flip(state, Files.size(state) / 2);
        assertThatThrownBy(() -> new DurableNode(raft()).close())
                .isInstanceOf(ConsensusStartException.class)
                .hasMessageContaining(state.toString())
                .hasMessageContaining("damaged");
    }

    @Test
    void restrictsFilesToTheOwner() throws IOException {
        try (DurableNode node = new DurableNode(raft())) {
            Commands.await(node.awaitLeader().apply(Commands.set("a", "v"), Consensus.ANY_TERM));
            Commands.await(node.awaitLeader().takeSnapshot());
        }
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(raft())))
                .isEqualTo("rwx------");
        try (DurableNode node = new DurableNode(raft());
                Stream<Path> all = Files.walk(raft())) {
            node.awaitLeader();
            assertThat(all)
                    .allSatisfy(path -> assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
                            .endsWith("------"));
        }
    }

    @Test
    void writesNoTokenToAnyFile() throws IOException {
        String token = "6b1f3f0c-5e0f-4b53-9a51-secret-token";
        try (DurableNode node = new DurableNode(raft())) {
            for (var command : Commands.oneOfEachType(token)) {
                Commands.await(node.awaitLeader().apply(command, Consensus.ANY_TERM));
            }
            Commands.await(node.awaitLeader().takeSnapshot());
        }
        for (Path file : files(raft(), "")) {
            String content = new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
            assertThat(content).as(file.toString()).doesNotContain(token);
        }
    }
}
