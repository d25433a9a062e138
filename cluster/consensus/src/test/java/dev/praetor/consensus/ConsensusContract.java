package dev.praetor.consensus;

import static dev.praetor.consensus.Commands.await;
import static dev.praetor.consensus.Commands.awaitApplied;
import static dev.praetor.consensus.Commands.set;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.praetor.base.Bytes;
import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.TestCluster.TestNode;
import dev.praetor.model.request.RestoreRequest;
import dev.praetor.rpc.NotLeaderException;
import dev.praetor.state.command.Command;
import dev.praetor.state.kv.ListEntries;
import dev.praetor.state.modules.MessageType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Contract tests that every {@link Consensus} implementation must pass. */
abstract class ConsensusContract {

    private final List<TestCluster> clusters = new ArrayList<>();

    /** Creates a cluster with the given initial voters, none of which is running yet. */
    abstract TestCluster cluster(String... ids);

    /** Like {@link #cluster}, but a leader's first heartbeat is not due for ten minutes. */
    abstract TestCluster quietCluster(String... ids);

    TestCluster open(String... ids) {
        TestCluster cluster = cluster(ids);
        clusters.add(cluster);
        return cluster;
    }

    private TestNode startSingleNode() {
        TestNode node = open("a").start("a");
        awaitLeading(node);
        return node;
    }

    static void awaitLeading(TestNode node) {
        await().atMost(Duration.ofSeconds(30))
                .until(() -> node.consensus().leadership().leading());
    }

    static TestNode awaitLeader(List<TestNode> nodes) {
        AtomicReference<TestNode> leader = new AtomicReference<>();
        await().atMost(Duration.ofSeconds(30)).until(() -> {
            nodes.stream()
                    .filter(node -> node.consensus().leadership().leading())
                    .findFirst()
                    .ifPresent(leader::set);
            return leader.get() != null;
        });
        return leader.get();
    }

    static List<TestNode> startAll(TestCluster cluster) {
        List<TestNode> nodes = new ArrayList<>();
        cluster.ids().forEach(id -> nodes.add(cluster.start(id)));
        return nodes;
    }

    static List<TestNode> without(List<TestNode> nodes, TestNode excluded) {
        List<TestNode> rest = new ArrayList<>(nodes);
        rest.remove(excluded);
        return rest;
    }

    @AfterEach
    void closeAll() {
        clusters.forEach(TestCluster::close);
    }

    @Test
    void reportsCommitLatencyOnlyOnTheProposer() {
        List<TestNode> nodes = startAll(open("a", "b", "c"));
        TestNode leader = awaitLeader(nodes);
        for (int number = 0; number < 100; number++) {
            awaitApplied(leader.consensus().apply(set("k" + number, "v"), Consensus.ANY_TERM));
        }
        assertThat(leader.recorder().commitLatencies)
                .filteredOn(waited -> waited >= 0)
                .hasSize(100);
        for (TestNode follower : without(nodes, leader)) {
            await().until(() -> follower.recorder().commitLatencies.size() >= 100);
            assertThat(follower.recorder().commitLatencies).containsOnly(-1L);
        }
    }

    /** With a non-voter alone, the leader's own disk commits the write. */
    @Test
    void everyMemberAppliesALoneWriteAlthoughNoHeartbeatIsDue() {
        TestCluster cluster = quietCluster("a");
        clusters.add(cluster);
        TestNode leader = cluster.start("a");
        awaitLeading(leader);
        List<TestNode> followers = new ArrayList<>();
        for (String id : List.of("non-voter", "b", "c")) {
            followers.add(cluster.start(id));
            await(leader.consensus().addMember(new Member(id, "127.0.0.1:8300", !id.equals("non-voter"))));

            for (int number = 0; number < 10; number++) {
                if (number % 2 == 1) {
                    // The last write of a burst must arrive too.
                    awaitApplied(leader.consensus().apply(set("burst", id + number), Consensus.ANY_TERM));
                }
                long index = awaitApplied(leader.consensus().apply(set(id + number, "v"), Consensus.ANY_TERM));

                await().pollInterval(Duration.ofMillis(2))
                        .untilAsserted(() -> assertThat(followers)
                                .allMatch(follower ->
                                        follower.consensus().snapshot().index() >= index));
            }
        }
    }

    @Test
    void lateMemberHasEveryEarlierWriteOnceItHasCaughtUp() {
        TestCluster cluster = open("a", "b", "c");
        TestNode leader = awaitLeader(List.of(cluster.start("a"), cluster.start("b")));
        List<Reply<Submission>> replies = new ArrayList<>();
        for (int number = 0; number < 2_000; number++) {
            replies.add(leader.consensus().apply(set("key/" + number, "v"), Consensus.ANY_TERM));
        }
        long written = awaitApplied(replies.getLast());

        Consensus late = cluster.start("c").consensus();
        await().pollInterval(Duration.ofMillis(1))
                .until(() -> late.leadership().leading()
                        || (!late.leadership().leaderId().isEmpty() && late.hasCaughtUp()));

        assertThat(late.snapshot().index()).isGreaterThanOrEqualTo(written);
    }

    @Test
    void appliesCommandsInProposalOrder() {
        TestNode node = startSingleNode();
        List<Reply<Submission>> replies = new ArrayList<>();
        for (int number = 0; number < 2_000; number++) {
            replies.add(node.consensus().apply(set("key/" + number, "v"), Consensus.ANY_TERM));
        }
        List<Long> indexes = replies.stream().map(Commands::awaitApplied).toList();
        assertThat(indexes).isSorted().doesNotHaveDuplicates();
        assertThat(indexes.getLast() - indexes.getFirst()).isEqualTo(1_999);
        assertThat(node.consensus().snapshot().index()).isEqualTo(indexes.getLast());
    }

    @Test
    void repliesAfterPublishingAndNotifyingTheListener() throws InterruptedException {
        TestNode node = startSingleNode();
        List<String> errors = new CopyOnWriteArrayList<>();
        CountDownLatch done = new CountDownLatch(500);
        for (int number = 0; number < 500; number++) {
            node.consensus().apply(set("k" + number, "v"), Consensus.ANY_TERM).whenDone(outcome -> {
                Submission submission = ((dev.praetor.base.reply.Outcome.Success<Submission>) outcome).value();
                long index = ((Submission.Applied) submission).index();
                if (node.consensus().snapshot().index() < index) {
                    errors.add("not published: " + index);
                }
                if (node.recorder().lastIndex < index) {
                    errors.add("listener not told: " + index);
                }
                done.countDown();
            });
        }
        assertThat(done.await(30, TimeUnit.SECONDS)).isTrue();
        assertThat(errors).isEmpty();
        assertThat(node.recorder().indexes).isSorted();
    }

    @Test
    void rejectsCommandFromAnotherTerm() {
        TestNode node = startSingleNode();
        long term = node.consensus().leadership().term();
        assertThat(term).isPositive();
        assertThat(await(node.consensus().apply(set("a", "1"), term))).isInstanceOf(Submission.Applied.class);
        assertThat(await(node.consensus().apply(set("a", "2"), term + 1))).isInstanceOf(Submission.NotAccepted.class);
    }

    @Test
    void newListenerReceivesCurrentLeadershipFirst() {
        TestNode node = startSingleNode();
        List<Leadership> notified = new CopyOnWriteArrayList<>();
        node.consensus().onLeadership(notified::add);
        await().until(() -> !notified.isEmpty());
        assertThat(notified.getFirst()).isEqualTo(node.consensus().leadership());
        assertThat(notified.getFirst().leaderId()).isEqualTo("a");
    }

    @Test
    void confirmsAReadOnTheLeader() {
        TestNode node = startSingleNode();
        long index = awaitApplied(node.consensus().apply(set("a", "1"), Consensus.ANY_TERM));
        await(node.consensus().readIndex());
        assertThat(node.consensus().snapshot().index()).isGreaterThanOrEqualTo(index);
    }

    @Test
    void reportsMembersAndStats() {
        TestNode node = startSingleNode();
        long index = awaitApplied(node.consensus().apply(set("a", "1"), Consensus.ANY_TERM));
        assertThat(node.consensus().members()).containsExactly(new Member("a", "127.0.0.1:8300", true));
        RaftStats stats = node.consensus().stats();
        assertThat(stats.state()).isEqualTo("Leader");
        assertThat(stats.term()).isEqualTo(node.consensus().leadership().term());
        assertThat(stats.lastLogIndex()).isGreaterThanOrEqualTo(index);
        assertThat(stats.commitIndex()).isGreaterThanOrEqualTo(index);
        assertThat(stats.lastContactMillis()).isZero();
    }

    @Test
    void completesAllPendingCommandsOnClose() throws InterruptedException {
        TestNode node = startSingleNode();
        int count = 5_000;
        CountDownLatch completed = new CountDownLatch(count);
        for (int number = 0; number < count; number++) {
            node.consensus().apply(set("k" + number, "v"), Consensus.ANY_TERM).whenDone(_ -> completed.countDown());
        }
        node.consensus().close();
        assertThat(completed.await(30, TimeUnit.SECONDS)).isTrue();
        node.consensus().close();
        assertThat(await(node.consensus().apply(set("late", "v"), Consensus.ANY_TERM)))
                .isInstanceOf(Submission.NotAccepted.class);
        assertThat(node.consensus().stats().state()).isEqualTo("Shutdown");
        assertThat(node.consensus().leadership().leading()).isFalse();
    }

    @Test
    void shedsLoadAndCompletesEveryCommand() throws InterruptedException {
        TestNode node = startSingleNode();
        int count = 60_000;
        CountDownLatch completed = new CountDownLatch(count);
        List<Submission> rejected = new CopyOnWriteArrayList<>();
        for (int number = 0; number < count; number++) {
            node.consensus().apply(set("k", "v"), Consensus.ANY_TERM).whenDone(outcome -> {
                Submission submission = ((dev.praetor.base.reply.Outcome.Success<Submission>) outcome).value();
                if (!(submission instanceof Submission.Applied) && rejected.size() < 10) {
                    rejected.add(submission);
                }
                completed.countDown();
            });
        }
        assertThat(completed.await(60, TimeUnit.SECONDS)).isTrue();
        assertThat(rejected)
                .allSatisfy(submission -> assertThat(submission)
                        .isInstanceOfSatisfying(
                                Submission.NotAccepted.class,
                                notAccepted -> assertThat(notAccepted.reason()).contains("overloaded")));
    }

    @Test
    void acceptsWritesAfterASnapshot() {
        TestNode node = startSingleNode();
        long index = awaitApplied(node.consensus().apply(set("a", "1"), Consensus.ANY_TERM));
        await(node.consensus().takeSnapshot());
        assertThat(node.consensus().stats().lastSnapshotIndex()).isGreaterThanOrEqualTo(index);
        assertThat(awaitApplied(node.consensus().apply(set("b", "1"), Consensus.ANY_TERM)))
                .isGreaterThan(index);
    }

    /** Watchers must re-evaluate everything, even when the batch has writes before and after the restore. */
    @Test
    void notifiesListenersOfARestore() {
        List<TestNode> nodes = startAll(open("a", "b", "c"));
        TestNode leader = awaitLeader(nodes);
        long before = awaitApplied(leader.consensus().apply(set("old", "v"), Consensus.ANY_TERM));
        List<Reply<Submission>> replies = new ArrayList<>();
        for (Command command : List.of(
                set("lost", "v"),
                restoreCommand(RestoreRequest.BEGIN, 0, new byte[] {(byte) 0x80}),
                restoreCommand(RestoreRequest.RECORDS, 1, new byte[] {
                    2, (byte) 0x81, (byte) 0xa3, 'K', 'e', 'y', (byte) 0xa1, 'r'
                }),
                set("lost too", "v"),
                restoreCommand(RestoreRequest.COMMIT, 2, null),
                set("kept", "v"))) {
            replies.add(leader.consensus().apply(command, Consensus.ANY_TERM));
        }
        long last = replies.stream().map(Commands::awaitApplied).toList().getLast();
        assertThat(last).isGreaterThan(before);
        for (TestNode node : nodes) {
            await().until(() -> node.consensus().snapshot().index() == last);
            assertThat(node.recorder().replaced).hasValue(1);
            assertThat(new ListEntries(Bytes.EMPTY, Bytes.EMPTY)
                            .run(node.consensus().snapshot())
                            .value())
                    .extracting(entry -> entry.key().utf8())
                    .containsExactly("kept", "r");
        }
    }

    static Command restoreCommand(String operation, long sequence, byte @Nullable [] data) {
        return new Command(
                MessageType.RESTORE,
                new RestoreRequest("restore", operation, sequence, data == null ? null : Bytes.wrap(data)));
    }

    @Test
    void replicatesToEveryMember() {
        TestCluster cluster = open("a", "b", "c");
        List<TestNode> nodes = startAll(cluster);
        TestNode leader = awaitLeader(nodes);
        long last = 0;
        for (int number = 0; number < 200; number++) {
            last = awaitApplied(leader.consensus().apply(set("k" + number, "v"), Consensus.ANY_TERM));
        }
        long expected = last;
        for (TestNode node : nodes) {
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> node.consensus().snapshot().index() == expected);
            assertThat(node.consensus().leadership().leaderId()).isEqualTo(leader.id());
            assertThat(node.consensus().members()).hasSize(3);
        }
    }

    @Test
    void doesNotAcceptCommandsOrReadsOnAFollower() {
        TestCluster cluster = open("a", "b", "c");
        List<TestNode> nodes = startAll(cluster);
        TestNode leader = awaitLeader(nodes);
        TestNode follower = without(nodes, leader).getFirst();
        assertThat(await(follower.consensus().apply(set("a", "1"), Consensus.ANY_TERM)))
                .isInstanceOf(Submission.NotAccepted.class);
        assertThatThrownBy(() -> await(follower.consensus().readIndex())).isInstanceOf(NotLeaderException.class);
        assertThatThrownBy(() -> await(follower.consensus().transferLeadership("")))
                .isInstanceOf(NotLeaderException.class);
    }

    @Test
    void failoverKeepsAcknowledgedWrites() {
        TestCluster cluster = open("a", "b", "c");
        List<TestNode> nodes = startAll(cluster);
        TestNode leader = awaitLeader(nodes);
        long index = awaitApplied(leader.consensus().apply(set("a", "1"), Consensus.ANY_TERM));
        long term = leader.consensus().leadership().term();
        leader.consensus().close();
        TestNode next = awaitLeader(without(nodes, leader));
        assertThat(next.consensus().leadership().term()).isGreaterThan(term);
        assertThat(next.consensus().snapshot().index()).isGreaterThanOrEqualTo(index);
        assertThat(awaitApplied(next.consensus().apply(set("b", "1"), Consensus.ANY_TERM)))
                .isGreaterThan(index);
        await(next.consensus().readIndex());
    }

    @Test
    void outcomeIsUnknownWhenTheLeaderIsPartitioned() {
        TestCluster cluster = open("a", "b", "c");
        List<TestNode> nodes = startAll(cluster);
        TestNode old = awaitLeader(nodes);
        long term = old.consensus().leadership().term();
        cluster.isolate(old.id());
        Reply<Submission> stranded = old.consensus().apply(set("a", "stranded"), Consensus.ANY_TERM);
        assertThat(await(stranded)).isInstanceOf(Submission.Unknown.class);
        TestNode next = awaitLeader(without(nodes, old));
        assertThatThrownBy(() -> await(old.consensus().readIndex())).isInstanceOf(NotLeaderException.class);
        long index = awaitApplied(next.consensus().apply(set("a", "kept"), Consensus.ANY_TERM));
        cluster.heal();
        await().atMost(Duration.ofSeconds(30))
                .until(() -> old.consensus().snapshot().index() >= index);
        await().atMost(Duration.ofSeconds(30))
                .until(() -> nodes.stream()
                                .filter(node -> node.consensus().leadership().leading())
                                .count()
                        == 1);
        TestNode settled = awaitLeader(nodes);
        assertThat(await(settled.consensus().apply(set("a", "late duty"), term)))
                .isInstanceOf(Submission.NotAccepted.class);
    }

    @Test
    void transfersLeadership() {
        TestCluster cluster = open("a", "b", "c");
        List<TestNode> nodes = startAll(cluster);
        TestNode leader = awaitLeader(nodes);
        awaitApplied(leader.consensus().apply(set("a", "1"), Consensus.ANY_TERM));
        TestNode target = without(nodes, leader).getLast();
        await(leader.consensus().transferLeadership(target.id()));
        awaitLeading(target);
        await().until(() -> !leader.consensus().leadership().leading());
    }

    @Test
    void transfersLeadershipAfterAPendingConfigurationChange() {
        List<TestNode> nodes = startAll(open("a", "b", "c"));
        TestNode leader = awaitLeader(nodes);
        TestNode target = without(nodes, leader).getFirst();
        TestNode demoted = without(nodes, leader).getLast();
        awaitApplied(leader.consensus().apply(set("a", "1"), Consensus.ANY_TERM));
        Reply<Void> change = leader.consensus().demoteMember(demoted.id());
        Reply<Void> transfer = leader.consensus().transferLeadership(target.id());
        await(change);
        await(transfer);
        awaitLeading(target);
        assertThat(target.consensus().members())
                .filteredOn(member -> !member.voter())
                .extracting(Member::id)
                .containsExactly(demoted.id());
    }

    @Test
    void newMemberCatchesUpFromASnapshot() {
        TestCluster cluster = open("a");
        TestNode leader = cluster.start("a");
        awaitLeading(leader);
        for (int number = 0; number < 300; number++) {
            awaitApplied(leader.consensus().apply(set("k" + number, "v"), Consensus.ANY_TERM));
        }
        await(leader.consensus().takeSnapshot());
        long index = awaitApplied(leader.consensus().apply(set("more", "v"), Consensus.ANY_TERM));
        await(leader.consensus().takeSnapshot());
        TestNode late = cluster.start("b");
        await(leader.consensus().addMember(new Member("b", "127.0.0.2:8300", true)));
        await().atMost(Duration.ofSeconds(30))
                .until(() -> late.consensus().snapshot().index() == index);
        assertThat(late.recorder().replaced).hasPositiveValue();
        await(leader.consensus().addMember(new Member("b", "127.0.0.2:8300", true)));
        assertThat(leader.consensus().members()).extracting(Member::id).containsExactlyInAnyOrder("a", "b");
        await(leader.consensus().demoteMember("b"));
        assertThat(leader.consensus().members()).filteredOn(Member::voter).hasSize(1);
        await(leader.consensus().removeMember("b"));
        assertThat(leader.consensus().members()).extracting(Member::id).containsExactly("a");
        assertThatThrownBy(() -> await(leader.consensus().removeMember("b")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("b");
        assertThatThrownBy(() -> await(leader.consensus().removeMember("a")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("need at least one voter in configuration");
    }

    @Test
    void nonVoterDoesNotCountTowardQuorumUntilPromoted() {
        TestCluster cluster = open("a", "b", "c");
        List<TestNode> nodes = startAll(cluster);
        TestNode leader = awaitLeader(nodes);
        TestNode learner = cluster.start("d");
        await(leader.consensus().addMember(new Member("d", "127.0.0.1:8300", false)));
        long index = awaitApplied(leader.consensus().apply(set("a", "1"), Consensus.ANY_TERM));
        await().atMost(Duration.ofSeconds(30))
                .until(() -> learner.consensus().snapshot().index() >= index);
        List<TestNode> followers = without(nodes, leader);
        followers.forEach(follower -> cluster.isolate(follower.id()));
        assertThat(await(leader.consensus().apply(set("a", "2"), Consensus.ANY_TERM)))
                .isInstanceOf(Submission.Unknown.class);
        cluster.heal();
        TestNode next = awaitLeader(nodes);
        await(next.consensus().addMember(new Member("d", "127.0.0.1:8300", true)));
        assertThat(next.consensus().members()).filteredOn(Member::voter).hasSize(4);
    }

    @Test
    void electsANewLeaderWhenTheLeaderRemovesItself() {
        TestCluster cluster = open("a", "b", "c");
        List<TestNode> nodes = startAll(cluster);
        TestNode leader = awaitLeader(nodes);
        long index = awaitApplied(leader.consensus().apply(set("a", "1"), Consensus.ANY_TERM));
        await(leader.consensus().removeMember(leader.id()));
        await().atMost(Duration.ofSeconds(30))
                .until(() -> !leader.consensus().leadership().leading());
        TestNode next = awaitLeader(without(nodes, leader));
        assertThat(next.consensus().members()).hasSize(2).extracting(Member::id).doesNotContain(leader.id());
        assertThat(awaitApplied(next.consensus().apply(set("b", "1"), Consensus.ANY_TERM)))
                .isGreaterThan(index);
    }

    @Test
    void electsANewLeaderWhenTheLeaderDemotesItself() {
        TestCluster cluster = open("a", "b", "c");
        List<TestNode> nodes = startAll(cluster);
        TestNode leader = awaitLeader(nodes);
        awaitApplied(leader.consensus().apply(set("a", "1"), Consensus.ANY_TERM));
        await(leader.consensus().demoteMember(leader.id()));
        await().atMost(Duration.ofSeconds(30))
                .until(() -> !leader.consensus().leadership().leading());
        TestNode next = awaitLeader(without(nodes, leader));
        assertThat(next.consensus().members())
                .filteredOn(member -> !member.voter())
                .extracting(Member::id)
                .containsExactly(leader.id());
        long index = awaitApplied(next.consensus().apply(set("b", "1"), Consensus.ANY_TERM));
        await().atMost(Duration.ofSeconds(30))
                .until(() -> leader.consensus().snapshot().index() >= index);
        await(next.consensus().addMember(new Member(leader.id(), "127.0.0.1:8300", true)));
        assertThat(next.consensus().members()).filteredOn(Member::voter).hasSize(3);
    }

    @Test
    void toleratesTwoFailuresOfFiveButNotThree() {
        TestCluster cluster = open("a", "b", "c", "d", "e");
        List<TestNode> nodes = startAll(cluster);
        TestNode leader = awaitLeader(nodes);
        List<TestNode> others = without(nodes, leader);
        cluster.isolate(others.get(0).id());
        cluster.isolate(others.get(1).id());
        long index = awaitApplied(leader.consensus().apply(set("a", "1"), Consensus.ANY_TERM));
        await(leader.consensus().readIndex());
        cluster.isolate(others.get(2).id());
        assertThat(await(leader.consensus().apply(set("a", "2"), Consensus.ANY_TERM)))
                .isInstanceOf(Submission.Unknown.class);
        assertThatThrownBy(() -> await(leader.consensus().readIndex())).isInstanceOf(NotLeaderException.class);
        cluster.heal();
        for (TestNode node : nodes) {
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> node.consensus().snapshot().index() >= index);
        }
        awaitLeader(nodes);
    }

    @Test
    void reportsLastContactWithTheLeader() {
        TestCluster cluster = open("a", "b", "c");
        List<TestNode> nodes = startAll(cluster);
        TestNode leader = awaitLeader(nodes);
        TestNode follower = without(nodes, leader).getFirst();
        awaitApplied(leader.consensus().apply(set("a", "1"), Consensus.ANY_TERM));
        assertThat(leader.consensus().lastContactMillis()).isZero();
        await().atMost(Duration.ofSeconds(30)).until(() -> follower.consensus().lastContactMillis() >= 0);
        cluster.isolate(follower.id());
        await().atMost(Duration.ofSeconds(30)).until(() -> follower.consensus().lastContactMillis() >= 1_000);
        assertThat(follower.consensus().stats().lastContactMillis()).isGreaterThanOrEqualTo(1_000);
    }

    @Test
    void memberCatchesUpAfterLosingItsData() {
        TestCluster cluster = open("a", "b", "c");
        List<TestNode> nodes = startAll(cluster);
        TestNode leader = awaitLeader(nodes);
        TestNode follower = without(nodes, leader).getFirst();
        for (int number = 0; number < 200; number++) {
            awaitApplied(leader.consensus().apply(set("k" + number, "v"), Consensus.ANY_TERM));
        }
        await(leader.consensus().takeSnapshot());
        awaitApplied(leader.consensus().apply(set("x", "v"), Consensus.ANY_TERM));
        await(leader.consensus().takeSnapshot());
        follower.consensus().close();
        long index = awaitApplied(leader.consensus().apply(set("after", "v"), Consensus.ANY_TERM));
        TestNode restarted = cluster.startEmpty(follower.id());
        await().atMost(Duration.ofSeconds(30))
                .until(() -> restarted.consensus().snapshot().index() >= index);
        assertThat(new ListEntries(Bytes.of("k"), Bytes.of("k"))
                        .run(restarted.consensus().snapshot())
                        .value())
                .hasSize(200);
        assertThat(restarted.recorder().replaced).hasPositiveValue();
    }
}
