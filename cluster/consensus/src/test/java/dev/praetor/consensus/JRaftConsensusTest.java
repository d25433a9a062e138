package dev.praetor.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.time.SleepingTimers;
import dev.praetor.consensus.jraft.JRaftConsensus;
import dev.praetor.consensus.jraft.JRaftSettings;
import dev.praetor.consensus.jraft.rpc.ClusterIdentity;
import dev.praetor.consensus.jraft.rpc.InProcessTransport;
import dev.praetor.consensus.jraft.rpc.Peers;
import dev.praetor.consensus.jraft.rpc.RaftMessage;
import dev.praetor.consensus.jraft.rpc.RaftTransport;
import dev.praetor.state.machine.StateMachine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.commons.io.FileUtils;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class JRaftConsensusTest extends DurableContract {

    @TempDir
    Path directory;

    @Override
    TestCluster cluster(String... ids) {
        return new JRaftTestCluster(List.of(ids), directory);
    }

    @Override
    TestCluster quietCluster(String... ids) {
        JRaftTestCluster cluster = new JRaftTestCluster(List.of(ids), directory);
        cluster.multiplier = 12_000;
        return cluster;
    }

    /**
     * Raft dissertation, section 4.2.3: a server that does not know it was removed requests votes in ever higher terms.
     */
    @Test
    void nonVoterCannotRaiseTheTerm() {
        JRaftTestCluster cluster = new JRaftTestCluster(List.of("a", "b", "c"), directory);
        try (cluster) {
            List<TestCluster.TestNode> nodes = startAll(cluster);
            TestCluster.TestNode leader = awaitLeader(nodes);
            Commands.awaitApplied(leader.consensus().apply(Commands.set("a", "1"), Consensus.ANY_TERM));
            // A member without a leader votes for anyone.
            await().until(() -> nodes.stream()
                    .noneMatch(node -> node.consensus().leadership().leaderId().isEmpty()));
            cluster.transport.serve("x", new ClusterIdentity("", _ -> {}), (_, _, _, _) -> {});
            long term = leader.consensus().leadership().term() + 1_000;
            for (TestCluster.TestNode node : nodes) {
                assertThat(cluster.vote("x", node.id(), term, false).getGranted())
                        .isFalse();
                RequestVoteResponse preVoteResponse = cluster.vote("x", node.id(), term + 1, true);
                assertThat(preVoteResponse.getGranted()).isFalse();
                assertThat(preVoteResponse.getTerm())
                        .as("the term of " + node.id())
                        .isLessThan(term);
            }
        }
    }

    @Test
    void formerLeaderReportsTheTimeSinceItSteppedDown() {
        TestCluster cluster = open("a", "b", "c");
        TestCluster.TestNode leader = awaitLeader(startAll(cluster));
        cluster.isolate(leader.id());
        await().atMost(Duration.ofSeconds(30)).until(() -> leader.consensus().lastContactMillis() > 0);
    }

    /** Counts the observer callbacks. */
    private static final class CountingObserver implements RaftObserver {

        private final AtomicLong entries = new AtomicLong();
        private final AtomicLong leaderEntries = new AtomicLong();
        private final AtomicLong bytes = new AtomicLong();
        private final AtomicInteger taken = new AtomicInteger();
        private final AtomicInteger written = new AtomicInteger();
        private final AtomicInteger read = new AtomicInteger();

        @Override
        public void appended(boolean leading, int count, long size, long tookNanos) {
            entries.addAndGet(count);
            leaderEntries.addAndGet(leading ? count : 0);
            bytes.addAndGet(size);
        }

        @Override
        public void snapshotTaken(long tookNanos) {
            taken.incrementAndGet();
        }

        @Override
        public void snapshotWritten(long tookNanos) {
            written.incrementAndGet();
        }

        @Override
        public void snapshotRead(long tookNanos) {
            read.incrementAndGet();
        }
    }

    @Test
    void reportsLogAndSnapshotMetrics() {
        JRaftTestCluster cluster = new JRaftTestCluster(List.of("a"), directory);
        try (cluster) {
            CountingObserver first = new CountingObserver();
            cluster.observer = first;
            TestCluster.TestNode node = cluster.start("a");
            awaitLeading(node);
            for (int number = 0; number < 100; number++) {
                Commands.awaitApplied(node.consensus().apply(Commands.set("k" + number, "v"), Consensus.ANY_TERM));
            }
            assertThat(first.entries).hasValue(node.consensus().stats().lastLogIndex());
            assertThat(first.leaderEntries).hasValueGreaterThanOrEqualTo(100);
            assertThat(first.bytes).hasValueGreaterThan(100);
            Commands.await(node.consensus().takeSnapshot());
            assertThat(first.written).hasValue(1);
            assertThat(first.taken).hasValue(1);
            assertThat(first.read).hasValue(0);
            node.consensus().close();
            CountingObserver second = new CountingObserver();
            cluster.observer = second;
            awaitLeading(cluster.start("a"));
            assertThat(second.read).hasValue(1);
        }
    }

    private static final class JRaftTestCluster implements TestCluster {

        private final List<String> ids;
        private final Path directory;
        private final SleepingTimers timers = new SleepingTimers("test-timers");
        private final InProcessTransport transport = new InProcessTransport(timers);
        private final List<JRaftConsensus> started = new ArrayList<>();
        private final List<String> fatal = new CopyOnWriteArrayList<>();
        private RaftObserver observer = RaftObserver.NONE;
        private int multiplier = 1;

        JRaftTestCluster(List<String> ids, Path directory) {
            this.ids = ids;
            this.directory = directory;
        }

        @Override
        public TestNode start(String id) {
            return start(
                    id,
                    ids.contains(id)
                            ? ids.stream().map(JRaftTestCluster::member).toList()
                            : List.of());
        }

        private TestNode start(String id, List<Member> initial) {
            Recorder recorder = new Recorder();
            JRaftConsensus node = JRaftConsensus.start(
                    JRaftSettings.of(member(id), initial, directory.resolve(id), multiplier),
                    new StateMachine(),
                    recorder,
                    transport,
                    member -> "127.0.0.1:8300",
                    timers,
                    observer,
                    (message, _) -> fatal.add(message));
            started.add(node);
            return new TestNode(id, node, recorder);
        }

        RequestVoteResponse vote(String from, String to, long term, boolean preVote) {
            RequestVoteRequest request = RequestVoteRequest.newBuilder()
                    .setGroupId("praetor")
                    .setServerId(Peers.peer(from).toString())
                    .setPeerId(Peers.peer(to).toString())
                    .setTerm(term)
                    .setLastLogTerm(term)
                    .setLastLogIndex(1_000_000)
                    .setPreVote(preVote)
                    .build();
            PendingReply<RequestVoteResponse> reply = new PendingReply<>();
            transport.send(
                    from,
                    to,
                    RaftMessage.VOTE,
                    request.toByteArray(),
                    Duration.ofSeconds(30),
                    new RaftTransport.ResponseCallback() {
                        @Override
                        public void received(byte[] response) {
                            try {
                                reply.succeed(RequestVoteResponse.parseFrom(
                                        Arrays.copyOfRange(response, 1, response.length)));
                            } catch (InvalidProtocolBufferException damaged) {
                                reply.fail(damaged);
                            }
                        }

                        @Override
                        public void failed(String reason, boolean timedOut) {
                            reply.fail(new IllegalStateException(reason));
                        }
                    });
            return Commands.await(reply);
        }

        private static Member member(String id) {
            return new Member(id, "127.0.0.1:8300", true);
        }

        @Override
        public TestNode startEmpty(String id) {
            FileUtils.deleteQuietly(directory.resolve(id).toFile());
            return start(id, List.of());
        }

        @Override
        public void isolate(String id) {
            transport.isolate(id);
        }

        @Override
        public void heal() {
            transport.heal();
        }

        @Override
        public List<String> ids() {
            return ids;
        }

        @Override
        public void close() {
            started.forEach(JRaftConsensus::close);
            timers.close();
            Assertions.assertThat(fatal).isEmpty();
        }
    }
}
