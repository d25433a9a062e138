package dev.praetor.consensus;

import static dev.praetor.consensus.Commands.await;
import static dev.praetor.consensus.Commands.awaitApplied;
import static dev.praetor.consensus.Commands.set;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.praetor.base.Bytes;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.build.Seed;
import dev.praetor.consensus.TestCluster.TestNode;
import dev.praetor.model.request.RestoreRequest;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.kv.GetKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Contract tests for durable members over any transport, in addition to {@link ConsensusContract}. */
abstract class DurableContract extends ConsensusContract {

    private static Member member(String id) {
        return new Member(id, "127.0.0.1:8300", true);
    }

    private static boolean has(StateSnapshot snapshot, String key) {
        return new GetKey(Bytes.of(key)).run(snapshot).value() != null;
    }

    @Test
    void leaderThatHasBegunATransferRejectsCommandsAsAFollowerDoes() {
        TestNode leader = awaitLeader(startAll(open("a", "b", "c")));
        awaitApplied(leader.consensus().apply(set("a", "1"), Consensus.ANY_TERM));

        Reply<Void> transfer = leader.consensus().transferLeadership("");
        Submission submission = await(leader.consensus().apply(set("a", "2"), Consensus.ANY_TERM));
        await(transfer);

        // The transfer itself waits while the leader commits its configuration.
        if (!(submission instanceof Submission.Applied)) {
            assertThat(submission).isEqualTo(Submission.NotAccepted.NOT_LEADER);
        }
    }

    @Test
    void bootstrapsWithTheSameVotersInAnyOrder() {
        TestCluster cluster = open();
        List<TestNode> nodes = Stream.of("a", "b", "c").map(cluster::start).toList();
        assertThat(nodes).allSatisfy(node -> {
            assertThat(node.consensus().members()).isEmpty();
            assertThat(node.consensus().leadership().leaderId()).isEmpty();
        });
        assertThat(nodes.get(0).consensus().bootstrap(List.of(member("a"), member("b"), member("c"))))
                .isTrue();
        // The others may already have received the voter list.
        nodes.get(1).consensus().bootstrap(List.of(member("b"), member("c"), member("a")));
        nodes.get(2).consensus().bootstrap(List.of(member("c"), member("b"), member("a")));
        TestNode leader = awaitLeader(nodes);
        awaitApplied(leader.consensus().apply(set("a", "1"), Consensus.ANY_TERM));
        assertThat(leader.consensus().members()).containsExactlyInAnyOrder(member("a"), member("b"), member("c"));
        assertThat(leader.consensus().bootstrap(List.of(member("a"), member("b"), member("c"))))
                .isFalse();
    }

    @Test
    void bootstrapsFromASingleMember() {
        TestCluster cluster = open();
        List<TestNode> nodes = Stream.of("a", "b", "c").map(cluster::start).toList();
        assertThat(nodes.get(1).consensus().bootstrap(List.of(member("a"), member("b"), member("c"))))
                .isTrue();
        TestNode leader = awaitLeader(nodes);
        long index = awaitApplied(leader.consensus().apply(set("a", "1"), Consensus.ANY_TERM));
        for (TestNode node : nodes) {
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> node.consensus().snapshot().index() >= index);
        }
    }

    @Test
    void separatelyBootstrappedClustersDoNotMerge() {
        TestCluster cluster = open();
        TestNode a = cluster.start("a");
        TestNode b = cluster.start("b");
        assertThat(a.consensus().bootstrap(List.of(member("a")))).isTrue();
        assertThat(b.consensus().bootstrap(List.of(member("b")))).isTrue();
        awaitLeading(a);
        awaitLeading(b);
        a.consensus().addMember(member("b")).whenDone(_ -> {});
        long index = awaitApplied(b.consensus().apply(set("b", "1"), Consensus.ANY_TERM));
        await().during(Duration.ofSeconds(1))
                .atMost(Duration.ofSeconds(10))
                .until(() -> b.consensus().leadership().leading());
        assertThat(b.consensus().members()).containsExactly(member("b"));
        assertThat(b.consensus().snapshot().index()).isEqualTo(index);
        assertThat(a.consensus().members()).extracting(Member::id).containsExactly("a");
    }

    /** Otherwise every restart would replay the restore until enough later writes triggered a snapshot. */
    @Test
    void everyMemberTakesASnapshotAfterARestore() {
        List<TestNode> nodes = startAll(open("a", "b", "c"));
        Consensus leader = awaitLeader(nodes).consensus();
        awaitApplied(
                leader.apply(restoreCommand(RestoreRequest.BEGIN, 0, new byte[] {(byte) 0x80}), Consensus.ANY_TERM));
        long before = leader.stats().appliedIndex();
        awaitApplied(leader.apply(restoreCommand(RestoreRequest.COMMIT, 1, null), Consensus.ANY_TERM));
        for (TestNode node : nodes) {
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> node.consensus().stats().lastSnapshotIndex() > before);
        }
    }

    @Test
    void keepsDataAcrossAFullRestart() {
        TestCluster cluster = open("a", "b", "c");
        List<TestNode> nodes = startAll(cluster);
        TestNode leader = awaitLeader(nodes);
        for (int number = 0; number < 50; number++) {
            awaitApplied(leader.consensus().apply(set("k" + number, "v"), Consensus.ANY_TERM));
        }
        nodes.forEach(node -> node.consensus().close());
        List<TestNode> restarted = startAll(cluster);
        TestNode next = awaitLeader(restarted);
        awaitApplied(next.consensus().apply(set("more", "v"), Consensus.ANY_TERM));
        for (TestNode node : restarted) {
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> has(node.consensus().snapshot(), "more"));
            for (int number = 0; number < 50; number++) {
                assertThat(has(node.consensus().snapshot(), "k" + number)).isTrue();
            }
        }
    }

    @Test
    void failedPromotionKeepsTheNonVoter() {
        TestCluster cluster = open("a", "b", "c");
        List<TestNode> nodes = startAll(cluster);
        TestNode leader = awaitLeader(nodes);
        cluster.start("d");
        await(leader.consensus().addMember(new Member("d", "127.0.0.1:8300", false)));
        cluster.isolate("d");
        assertThatThrownBy(() -> await(leader.consensus().addMember(member("d"))))
                .isInstanceOf(RuntimeException.class);
        cluster.heal();
        TestNode next = awaitLeader(nodes);
        assertThat(next.consensus().members())
                .filteredOn(member -> !member.voter())
                .extracting(Member::id)
                .containsExactly("d");
        await().atMost(Duration.ofSeconds(30)).ignoreExceptions().until(() -> {
            await(awaitLeader(nodes).consensus().addMember(member("d")));
            return true;
        });
        assertThat(awaitLeader(nodes).consensus().members())
                .filteredOn(Member::voter)
                .hasSize(4);
    }

    /**
     * The member stays in the next leader's configuration, however far the change got before the partition. A leader
     * can be elected without its vote.
     */
    @Test
    void keepsAMemberWhenTheLeaderIsLostDuringPromotionOrDemotion() throws InterruptedException {
        long seed = Seed.VALUE;
        Random random = new Random(seed);
        TestCluster cluster = open("a", "b", "c", "d");
        List<TestNode> nodes = new ArrayList<>(startAll(cluster));
        await(awaitLeader(nodes).consensus().addMember(new Member("e", "127.0.0.1:8300", false)));
        nodes.add(cluster.start("e"));
        for (int round = 0; round < 4; round++) {
            writeWithRetry(nodes, "round", Integer.toString(round));
            TestNode leader = awaitLeader(nodes);
            boolean isVoter = leader.consensus().members().contains(member("e"));
            Reply<Void> change = isVoter
                    ? leader.consensus().demoteMember("e")
                    : leader.consensus().addMember(member("e"));
            Thread.sleep(random.nextInt(15));
            cluster.isolate(leader.id());
            TestNode next = awaitLeader(without(nodes, leader));
            assertThat(next.consensus().members())
                    .as("seed %d, round %d", seed, round)
                    .extracting(Member::id)
                    .containsExactlyInAnyOrder("a", "b", "c", "d", "e");
            cluster.heal();
            AtomicBoolean completed = new AtomicBoolean();
            change.whenDone(_ -> completed.set(true));
            await().atMost(Duration.ofSeconds(30)).untilTrue(completed);
        }
    }

    /** {@code raft_snapshot_interval} and {@code raft_snapshot_threshold} are reloadable (config.md section 9). */
    @Test
    void appliesUpdatedSnapshotSettings() {
        TestNode node = open("a").start("a");
        awaitLeading(node);
        awaitApplied(node.consensus().apply(set("a", "1"), Consensus.ANY_TERM));
        assertThat(node.consensus().stats().lastSnapshotIndex()).isZero();
        node.consensus().configureSnapshots(Duration.ofMillis(20), 1);
        await().atMost(Duration.ofSeconds(30))
                .until(() -> node.consensus().stats().lastSnapshotIndex()
                        == node.consensus().stats().appliedIndex());
        node.consensus().configureSnapshots(Duration.ofMillis(20), 2);
        long index = node.consensus().stats().lastSnapshotIndex();
        awaitApplied(node.consensus().apply(set("b", "1"), Consensus.ANY_TERM));
        awaitApplied(node.consensus().apply(set("c", "1"), Consensus.ANY_TERM));
        await().atMost(Duration.ofSeconds(30))
                .until(() -> node.consensus().stats().lastSnapshotIndex() >= index + 2);
    }

    /**
     * Two writers run while members are partitioned, healed, demoted, promoted, removed and added. Every acknowledged
     * write must survive.
     */
    @Test
    void keepsAcknowledgedWritesThroughMembershipChangesAndPartitions() throws InterruptedException {
        long seed = Seed.VALUE;
        Random random = new Random(seed);
        TestCluster cluster = open("a", "b", "c");
        List<TestNode> nodes = new ArrayList<>(startAll(cluster));
        awaitLeader(nodes);
        nodes.add(cluster.start("d"));
        Queue<String> acknowledged = new ConcurrentLinkedQueue<>();
        AtomicBoolean stop = new AtomicBoolean();
        AtomicInteger number = new AtomicInteger();
        List<Thread> writers = Stream.of("x", "y")
                .map(name -> Thread.ofVirtual().start(() -> {
                    while (!stop.get()) {
                        write(nodes, name + number.incrementAndGet(), acknowledged);
                    }
                }))
                .toList();
        for (int step = 0; step < Integer.getInteger("praetor.membership.steps", 25); step++) {
            TestNode target = nodes.get(random.nextInt(nodes.size()));
            switch (random.nextInt(5)) {
                case 0 -> cluster.isolate(target.id());
                case 1 -> cluster.heal();
                default -> change(nodes, target.id(), random.nextInt(3));
            }
            Thread.sleep(random.nextInt(300));
        }
        cluster.heal();
        TestNode leader = awaitLeader(nodes);
        await().atMost(Duration.ofSeconds(30)).until(() -> {
            awaitApplied(awaitLeader(nodes).consensus().apply(set("last", "v"), Consensus.ANY_TERM));
            return true;
        });
        stop.set(true);
        for (Thread writer : writers) {
            writer.join();
        }
        assertThat(acknowledged).as("seed %d", seed).isNotEmpty();
        TestNode last = awaitLeader(nodes);
        await(last.consensus().readIndex());
        assertThat(acknowledged)
                .as("seed %d: acknowledged, leaders %s and %s", seed, leader.id(), last.id())
                .allMatch(key -> has(last.consensus().snapshot(), key));
    }

    /** Retries a write until it is acknowledged, because leadership may change on a busy machine. */
    private static void writeWithRetry(List<TestNode> nodes, String key, String value) {
        await().atMost(Duration.ofSeconds(60)).until(() -> {
            Reply<Submission> reply = awaitLeader(nodes).consensus().apply(set(key, value), Consensus.ANY_TERM);
            return await(reply) instanceof Submission.Applied;
        });
    }

    @SuppressWarnings("ThreadPriorityCheck") // yields only to save CPU while there is no leader
    private static void write(List<TestNode> nodes, String key, Queue<String> acknowledged) {
        for (TestNode node : List.copyOf(nodes)) {
            if (node.consensus().leadership().leading()) {
                Submission submission = await(node.consensus().apply(set(key, "v"), Consensus.ANY_TERM));
                if (submission instanceof Submission.Applied) {
                    acknowledged.add(key);
                }
                return;
            }
        }
        Thread.yield();
    }

    /** Requests a configuration change and ignores the result. Keeps at least three voters. */
    private static void change(List<TestNode> nodes, String id, int kind) {
        nodes.stream()
                .filter(node -> node.consensus().leadership().leading())
                .findFirst()
                .ifPresent(leader -> {
                    long voters = leader.consensus().members().stream()
                            .filter(Member::voter)
                            .count();
                    var reply = kind == 0 || voters <= 3
                            ? leader.consensus().addMember(member(id))
                            : kind == 1
                                    ? leader.consensus().demoteMember(id)
                                    : leader.consensus().removeMember(id);
                    reply.whenDone(outcome -> assertThat(outcome).isInstanceOf(Outcome.class));
                });
    }

    @Test
    void replicatesAndSnapshotsChunkedCommands() {
        TestCluster cluster = open("a", "b", "c");
        List<TestNode> nodes = startAll(cluster);
        for (int number = 0; number < 4; number++) {
            writeWithRetry(nodes, "large" + number, ("v" + number).repeat(1_500_000));
            writeWithRetry(nodes, "small" + number, "v");
        }
        TestNode leader = awaitLeader(nodes);
        long last = leader.consensus().snapshot().index();
        await(leader.consensus().takeSnapshot());
        for (TestNode node : nodes) {
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> node.consensus().snapshot().index() >= last);
            for (int number = 0; number < 4; number++) {
                var entry = new GetKey(Bytes.of("large" + number))
                        .run(node.consensus().snapshot())
                        .value();
                assertThat(entry).isNotNull();
                assertThat(entry.value().length()).isEqualTo(3_000_000);
            }
        }
        nodes.forEach(node -> node.consensus().close());
        TestNode restarted = awaitLeader(startAll(cluster));
        assertThat(has(restarted.consensus().snapshot(), "large3")).isTrue();
    }

    @Test
    void transferToAStoppedMemberFails() {
        List<TestNode> nodes = startAll(open("a", "b", "c"));
        TestNode leader = awaitLeader(nodes);
        TestNode target = without(nodes, leader).getFirst();
        awaitApplied(leader.consensus().apply(set("a", "1"), Consensus.ANY_TERM));
        target.consensus().close();
        assertThatThrownBy(() -> await(leader.consensus().transferLeadership(target.id())))
                .hasMessageMatching("leadership transfer timeout|cannot transfer leadership: No such peer.*");
    }
}
