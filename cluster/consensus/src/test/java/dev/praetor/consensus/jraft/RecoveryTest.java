package dev.praetor.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.praetor.base.Bytes;
import dev.praetor.base.time.SleepingTimers;
import dev.praetor.consensus.Commands;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.ConsensusStartException;
import dev.praetor.consensus.Member;
import dev.praetor.consensus.RaftObserver;
import dev.praetor.consensus.Submission;
import dev.praetor.consensus.jraft.rpc.InProcessTransport;
import dev.praetor.model.request.RestoreRequest;
import dev.praetor.state.kv.GetKey;
import dev.praetor.state.machine.StateMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests recovery from quorum loss with {@code raft/peers.json}. The messages match Consul 1.21.4. */
@Tag("slow")
class RecoveryTest {

    @TempDir
    Path directory;

    private final SleepingTimers timers = new SleepingTimers("timers");
    private final InProcessTransport transport = new InProcessTransport(timers);
    private final List<JRaftConsensus> started = new ArrayList<>();

    @AfterEach
    void close() {
        started.forEach(JRaftConsensus::close);
        timers.close();
    }

    private static Member member(String id) {
        return new Member(id, id + ":8300", true);
    }

    private JRaftConsensus start(String id, String... initial) {
        JRaftConsensus node = JRaftConsensus.start(
                JRaftSettings.of(
                        member(id),
                        List.of(initial).stream().map(RecoveryTest::member).toList(),
                        directory.resolve(id).resolve("consensus"),
                        1),
                new StateMachine(),
                DurableNode.NO_OP_LISTENER,
                transport,
                other -> other + ":8300",
                timers,
                RaftObserver.NONE,
                (message, _) -> {
                    throw new AssertionError(message);
                });
        started.add(node);
        return node;
    }

    private Path peers(String id) {
        return directory.resolve(id).resolve("raft").resolve("peers.json");
    }

    private void writePeersFile(String id, String json) throws IOException {
        Files.writeString(peers(id), json);
    }

    private static Consensus awaitLeader(List<JRaftConsensus> nodes) {
        await().atMost(Duration.ofSeconds(30))
                .until(() -> nodes.stream().anyMatch(node -> node.leadership().leading()));
        return nodes.stream()
                .filter(node -> node.leadership().leading())
                .findFirst()
                .orElseThrow();
    }

    private static void set(Consensus consensus, String key) {
        assertThat(Commands.await(consensus.apply(Commands.set(key, "v"), Consensus.ANY_TERM)))
                .isInstanceOf(Submission.Applied.class);
    }

    private static boolean has(Consensus consensus, String key) {
        return new GetKey(Bytes.of(key)).run(consensus.snapshot()).value() != null;
    }

    private void seedThreeServers() {
        List<JRaftConsensus> nodes =
                List.of(start("a", "a", "b", "c"), start("b", "a", "b", "c"), start("c", "a", "b", "c"));
        Consensus leader = awaitLeader(nodes);
        for (int number = 0; number < 20; number++) {
            set(leader, "k" + number);
        }
        long index = leader.snapshot().index();
        await().until(() -> nodes.stream().allMatch(node -> node.snapshot().index() == index));
        nodes.forEach(JRaftConsensus::close);
    }

    @Test
    void recoversASingleSurvivor() throws IOException {
        seedThreeServers();
        writePeersFile("b", "[{\"id\":\"b\",\"address\":\"b:8300\"}]");
        JRaftConsensus single = start("b");
        awaitLeader(List.of(single));
        assertThat(peers("b")).doesNotExist();
        assertThat(single.members()).containsExactly(member("b"));
        assertThat(has(single, "k19")).isTrue();
        set(single, "after");
        long floor = single.snapshot().floor();
        assertThat(floor)
                .isBetween(RestoreRequest.SKIPPED_INDEXES, single.snapshot().index() - 1);
        single.close();
        JRaftConsensus restarted = start("b");
        awaitLeader(List.of(restarted));
        assertThat(has(restarted, "after")).isTrue();
        assertThat(has(restarted, "k0")).isTrue();
        assertThat(restarted.members()).containsExactly(member("b"));
        set(restarted, "later");
        assertThat(restarted.snapshot().floor()).as("indexes are skipped once").isEqualTo(floor);
    }

    @Test
    void recoversTwoSurvivorsWithDifferentLogs() throws IOException {
        seedThreeServers();
        // Advance one survivor's log past the other's.
        JRaftConsensus c = start("c");
        JRaftConsensus b = start("b");
        set(awaitLeader(List.of(b, c)), "more");
        b.close();
        c.close();
        String list =
                "[{\"ID\":\"a\",\"Address\":\"a:8300\",\"Non_Voter\":false},{\"id\":\"c\",\"address\":\"c:8300\"}]";
        writePeersFile("a", list);
        writePeersFile("c", list);
        List<JRaftConsensus> survivors = List.of(start("a"), start("c"));
        Consensus leader = awaitLeader(survivors);
        assertThat(leader.members()).extracting(Member::id).containsExactlyInAnyOrder("a", "c");
        set(leader, "after");
        for (JRaftConsensus node : survivors) {
            await().atMost(Duration.ofSeconds(30)).until(() -> has(node, "after"));
            assertThat(has(node, "more")).isTrue();
            assertThat(node.snapshot().floor()).as("a quorum survived").isZero();
        }
    }

    @Test
    void aMinorityWithDifferentLogsAgreesOnTheSkippedIndexes() throws IOException {
        String[] ids = {"a", "b", "c", "d", "e"};
        List<JRaftConsensus> nodes = Stream.of(ids).map(id -> start(id, ids)).toList();
        set(awaitLeader(nodes), "k");
        await().until(() -> has(nodes.getFirst(), "k"));
        nodes.getFirst().close();
        set(awaitLeader(nodes), "more");
        await().until(() -> has(nodes.get(1), "more"));
        nodes.forEach(JRaftConsensus::close);
        String list = "[{\"id\":\"a\",\"address\":\"a:8300\"},{\"id\":\"b\",\"address\":\"b:8300\"}]";
        // Applying the file twice must not put the shorter log ahead.
        writePeersFile("a", list);
        start("a").close();
        writePeersFile("a", list);
        writePeersFile("b", list);

        List<JRaftConsensus> survivors = List.of(start("a"), start("b"));
        Consensus leader = awaitLeader(survivors);
        set(leader, "after");

        for (JRaftConsensus node : survivors) {
            await().atMost(Duration.ofSeconds(30)).until(() -> has(node, "after"));
            assertThat(has(node, "more")).isTrue();
            assertThat(node.snapshot().index()).isEqualTo(leader.snapshot().index());
            assertThat(node.snapshot().floor())
                    .isEqualTo(leader.snapshot().floor())
                    .isGreaterThan(RestoreRequest.SKIPPED_INDEXES);
        }
    }

    @Test
    void recoversAServerWhoseSnapshotHoldsAllOfItsLog() throws IOException {
        JRaftConsensus single = start("a", "a");
        awaitLeader(List.of(single));
        set(single, "k");
        Commands.await(single.takeSnapshot());
        single.close();
        for (int round = 0; round < 2; round++) {
            writePeersFile(
                    "a",
                    "[{\"id\":\"a\",\"address\":\"a:8300\"},{\"id\":\"x\",\"address\":\"x:8300\",\"non_voter\":true}]");
            JRaftConsensus restarted = start("a");
            assertThat(restarted.members()).containsExactlyInAnyOrder(member("a"), new Member("x", "x:8300", false));
            assertThat(has(restarted, "k")).isTrue();
            restarted.close();
            assertThat(peers("a")).doesNotExist();
        }
    }

    @Test
    void resumesARecoveryDuringWhichAnEarlierReleaseCrashed() throws IOException {
        JRaftConsensus single = start("a", "a");
        awaitLeader(List.of(single));
        set(single, "k");
        Commands.await(single.takeSnapshot());
        long index = single.stats().lastSnapshotIndex();
        single.close();
        Path snapshots = directory.resolve("a/consensus/snapshots");
        Path aside = Files.move(snapshots.resolve("snapshot_" + index), snapshots.resolve("aside"));
        Files.writeString(aside.resolve("aside"), Long.toString(index));
        writePeersFile("a", "[{\"id\":\"a\",\"address\":\"a:8300\"}]");
        JRaftConsensus restarted = start("a");
        awaitLeader(List.of(restarted));
        assertThat(has(restarted, "k")).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ["127.0.0.1:8300"] | failed to parse peers.json: json: cannot unmarshal string into Go value of type raft.configEntry
        [{"id": | failed to parse peers.json: unexpected end of JSON input (line 1, column 8)
        [] | failed to parse peers.json: need at least one voter in configuration: {[]}
        [{"id":"a","address":"b:1","non_voter":true}] | failed to parse peers.json: need at least one voter in configuration: {[{Nonvoter a b:1}]}
        [{"id":"a","address":"b:1"},{"id":"a","address":"c:1"}] | failed to parse peers.json: found duplicate ID in configuration: a
        [{"id":"","address":"b:1"}] | failed to parse peers.json: empty ID in configuration: {[{Voter  b:1}]}
        [{"id":"x","address":""}] | failed to parse peers.json: empty address in configuration: {Voter x }
        """)
    void rejectsAndKeepsAnInvalidPeersFile(String json, String message) throws IOException {
        JRaftConsensus single = start("a", "a");
        awaitLeader(List.of(single));
        single.close();
        writePeersFile("a", json);
        assertThatThrownBy(() -> start("a"))
                .isInstanceOf(ConsensusStartException.class)
                .hasMessage("recovery " + message);
        assertThat(peers("a")).exists();
    }

    @Test
    void rejectsAListWithoutTheServersOwnIdAndChangesNothing() throws IOException {
        JRaftConsensus single = start("a", "a");
        set(awaitLeader(List.of(single)), "kept");
        single.close();

        writePeersFile("a", "[{\"id\":\"node-name\",\"address\":\"a:8300\"}]");
        assertThatThrownBy(() -> start("a"))
                .isInstanceOf(ConsensusStartException.class)
                .hasMessageContaining(peers("a") + " does not list this server's ID a (it lists [node-name])");

        Files.delete(peers("a"));
        assertThat(has(awaitLeader(List.of(start("a"))), "kept")).isTrue();
    }

    @Test
    void doesNotLeaveItsClusterWhenTheFileWithTheClusterIdIsMissing() throws IOException {
        seedThreeServers();
        Path file;
        try (Stream<Path> files = Files.walk(peers("a").getParent().getParent())) {
            file = files.filter(path -> path.endsWith("cluster")).findFirst().orElseThrow();
        }
        Files.delete(file);

        JRaftConsensus damaged = start("a");
        assertThat(damaged.storage().damage()).contains(file + ": the file is missing");
        assertThat(file).doesNotExist();

        start("b");
        start("c");
        await().until(() -> damaged.storage().isIntact());
        assertThat(file).hasSameTextualContentAs(directory.resolve("b/consensus/cluster"));
    }

    @Test
    void refusesToRecoverAServerWithoutData() throws IOException {
        start("a").close();
        writePeersFile("a", "[{\"id\":\"a\",\"address\":\"a:8300\"}]");
        assertThatThrownBy(() -> start("a"))
                .isInstanceOf(ConsensusStartException.class)
                .hasMessage("recovery failed: refused to recover cluster with no initial state, this is probably an"
                        + " operator error");
    }

    @Test
    void deletesAPeersFileThatPredatesTheFirstStart() throws IOException {
        Files.createDirectories(peers("a").getParent());
        writePeersFile("a", "[{\"id\":\"a\",\"address\":\"a:8300\"}]");
        start("a");
        assertThat(peers("a")).doesNotExist();
        assertThat(peers("a").resolveSibling("peers.info")).exists();
    }
}
