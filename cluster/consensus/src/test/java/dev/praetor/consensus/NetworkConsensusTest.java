package dev.praetor.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.alipay.sofa.jraft.util.Utils;
import dev.praetor.base.time.SleepingTimers;
import dev.praetor.consensus.jraft.AddressBook;
import dev.praetor.consensus.jraft.JRaftConsensus;
import dev.praetor.consensus.jraft.JRaftSettings;
import dev.praetor.consensus.jraft.net.LoopbackNetwork;
import dev.praetor.consensus.jraft.net.NetworkTransport;
import dev.praetor.consensus.jraft.rpc.Peers;
import dev.praetor.consensus.jraft.rpc.RaftMessage;
import dev.praetor.consensus.jraft.rpc.RaftTransport;
import dev.praetor.state.machine.StateMachine;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.apache.commons.io.FileUtils;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the contract tests with durable members over TCP on 127.0.0.1. */
@Tag("slow")
class NetworkConsensusTest extends DurableContract {

    @TempDir
    Path directory;

    @Override
    TestCluster cluster(String... ids) {
        return new NetworkTestCluster(List.of(ids), directory, 1);
    }

    @Override
    TestCluster quietCluster(String... ids) {
        return new NetworkTestCluster(List.of(ids), directory, 12_000);
    }

    /** The election timeout is one minute, longer than this test waits. */
    @Test
    void failsOverBeforeTheElectionTimeoutWhenTheLeaderExits() throws InterruptedException {
        NetworkTestCluster cluster = new NetworkTestCluster(List.of("a"), directory, 200);
        try (cluster) {
            TestCluster.TestNode leader = cluster.start("a");
            List<TestCluster.TestNode> others = addFollowers(cluster, leader);
            long index = Commands.awaitApplied(leader.consensus().apply(Commands.set("a", "1"), Consensus.ANY_TERM));
            awaitSameLog(leader, others);
            cluster.kill("a");
            TestCluster.TestNode next = awaitLeader(others);
            assertThat(next.consensus().snapshot().index()).isGreaterThanOrEqualTo(index);
            Commands.awaitApplied(next.consensus().apply(Commands.set("b", "1"), Consensus.ANY_TERM));
        }
    }

    /** The first voter in ID order cannot apply entries, so it could not serve as the leader. */
    @Test
    void aVoterWithABacklogLetsTheNextOneLead() throws InterruptedException {
        NetworkTestCluster cluster = new NetworkTestCluster(List.of("a"), directory, 400);
        CompletableFuture<Boolean> resumed = new CompletableFuture<>();
        try (cluster) {
            TestCluster.TestNode leader = cluster.start("a");
            List<TestCluster.TestNode> others = addFollowers(cluster, leader);
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> others.getFirst()
                            .consensus()
                            .leadership()
                            .leaderId()
                            .equals("a"));
            others.getFirst().recorder().resumed = resumed;
            try {
                for (int batch = 0; batch < 10; batch++) {
                    IntStream.range(0, 500)
                            .mapToObj(key -> leader.consensus().apply(Commands.set("k" + key, "1"), Consensus.ANY_TERM))
                            .toList()
                            .forEach(Commands::awaitApplied);
                }
                awaitSameLog(leader, others);
                cluster.kill("a");

                awaitLeading(others.getLast());
                Commands.awaitApplied(others.getLast().consensus().apply(Commands.set("b", "1"), Consensus.ANY_TERM));
            } finally {
                resumed.complete(true);
            }
        }
    }

    /**
     * JRaft's lease lapses for a moment when one follower falls silent. The test expires it directly, and the election
     * timeout of one minute keeps JRaft from renewing it.
     */
    @Test
    void aLeaderGrantsNoPreVote() throws Exception {
        NetworkTestCluster cluster = new NetworkTestCluster(List.of("leader"), directory, 200);
        try (cluster) {
            TestCluster.TestNode leader = cluster.start("leader");
            addFollowers(cluster, leader);
            long term = leader.consensus().leadership().term();
            Node node = NodeManager.getInstance().getAllNodes().stream()
                    .filter(each -> each.getNodeId().getPeerId().equals(Peers.peer("leader")))
                    .findFirst()
                    .orElseThrow();
            Field lease = NodeImpl.class.getDeclaredField("lastLeaderTimestamp");
            lease.setAccessible(true);
            lease.setLong(node, Utils.monotonicMs() - Duration.ofHours(1).toMillis());

            byte[] response = cluster.send(
                    "b",
                    "leader",
                    RaftMessage.VOTE,
                    RequestVoteRequest.newBuilder()
                            .setPreVote(true)
                            .setGroupId(node.getGroupId())
                            .setServerId(Peers.peer("b").toString())
                            .setPeerId(Peers.peer("leader").toString())
                            .setTerm(term + 1)
                            .setLastLogTerm(term)
                            .setLastLogIndex(Integer.MAX_VALUE)
                            .build()
                            .toByteArray());

            RequestVoteResponse vote = RequestVoteResponse.parseFrom(Arrays.copyOfRange(response, 1, response.length));
            assertThat(vote.getGranted()).isFalse();
            assertThat(vote.getTerm()).isEqualTo(term);
        }
    }

    /** To the first voter in ID order, this looks as if the leader's process had exited. No timeout expires. */
    @Test
    void aFollowerWhoseConnectionsAreRejectedStartsNoElection() {
        NetworkTestCluster cluster = new NetworkTestCluster(List.of("a"), directory, 200);
        try (cluster) {
            TestCluster.TestNode leader = cluster.start("a");
            List<TestCluster.TestNode> followers = addFollowers(cluster, leader);
            awaitSameLog(leader, followers);
            await().until(() -> followers.stream()
                    .allMatch(follower ->
                            follower.consensus().leadership().leaderId().equals("a")));
            Leadership before = leader.consensus().leadership();

            cluster.network.reject("b", "a");
            cluster.network.reject("a", "b");

            await().during(Duration.ofSeconds(1))
                    .until(() -> leader.consensus().leadership().equals(before));
            Commands.awaitApplied(leader.consensus().apply(Commands.set("a", "1"), before.term()));
            assertThat(followers.getFirst().consensus().leadership().term()).isEqualTo(before.term());
        }
    }

    /** The leader's own connections keep working, so no follower misses a heartbeat. */
    @Test
    void aLeaderThatNoFollowerCanReachHandsOver() {
        NetworkTestCluster cluster = new NetworkTestCluster(List.of("a"), directory, 3);
        try (cluster) {
            List<TestCluster.TestNode> followers = addFollowers(cluster, cluster.start("a"));

            cluster.network.reject("b", "a");
            cluster.network.reject("c", "a");

            Commands.awaitApplied(awaitLeader(followers).consensus().apply(Commands.set("a", "1"), Consensus.ANY_TERM));
        }
    }

    private static List<TestCluster.TestNode> addFollowers(NetworkTestCluster cluster, TestCluster.TestNode leader) {
        awaitLeading(leader);
        List<TestCluster.TestNode> followers = List.of(cluster.start("b"), cluster.start("c"));
        for (TestCluster.TestNode follower : followers) {
            Commands.await(leader.consensus().addMember(NetworkTestCluster.member(follower.id())));
        }
        return followers;
    }

    /** A candidate whose log is behind would lose the vote. */
    private static void awaitSameLog(TestCluster.TestNode leader, List<TestCluster.TestNode> followers) {
        await().atMost(Duration.ofSeconds(30))
                .until(() -> followers.stream()
                        .allMatch(follower -> follower.consensus().stats().lastLogIndex()
                                == leader.consensus().stats().lastLogIndex()));
    }

    @Test
    void reconnectsToAMemberAtANewAddress() throws InterruptedException {
        NetworkTestCluster cluster = new NetworkTestCluster(List.of("a", "b", "c"), directory, 1);
        cluster.addresses = cluster.network::address;
        try (cluster) {
            List<TestCluster.TestNode> nodes = startAll(cluster);
            TestCluster.TestNode leader = awaitLeader(nodes);
            List<TestCluster.TestNode> followers = without(nodes, leader);
            String moved = followers.getFirst().id();
            String before = cluster.network.address(moved);
            followers.getFirst().consensus().close();
            cluster.kill(moved);
            // Another process takes over the address.
            cluster.network.listen(
                    "nobody", Integer.parseInt(before.substring(before.lastIndexOf(':') + 1)), channel -> {});
            long index = Commands.awaitApplied(leader.consensus().apply(Commands.set("a", "1"), Consensus.ANY_TERM));
            TestCluster.TestNode restarted = cluster.start(moved);
            String after = cluster.network.address(moved);
            assertThat(after).isNotEqualTo(before);
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> restarted.consensus().snapshot().index() >= index);
            assertThat(leader.consensus().members()).contains(new Member(moved, after, true));
            followers.getLast().consensus().close();
            Commands.awaitApplied(leader.consensus().apply(Commands.set("b", "1"), Consensus.ANY_TERM));
            Commands.await(leader.consensus().transferLeadership(moved));
            awaitLeading(restarted);
            Commands.awaitApplied(restarted.consensus().apply(Commands.set("c", "1"), Consensus.ANY_TERM));
        }
    }

    /**
     * The member was removed while it was down, so its own configuration still lists it and it keeps starting
     * elections.
     */
    @Test
    void removedMemberDoesNotDisruptTheLeader() throws InterruptedException {
        NetworkTestCluster cluster = new NetworkTestCluster(List.of("a", "b", "c"), directory, 5);
        try (cluster) {
            List<TestCluster.TestNode> nodes = startAll(cluster);
            TestCluster.TestNode leader = awaitLeader(nodes);
            Commands.awaitApplied(leader.consensus().apply(Commands.set("a", "1"), Consensus.ANY_TERM));
            TestCluster.TestNode removed = without(nodes, leader).getFirst();
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> removed.consensus().snapshot().index()
                            == leader.consensus().snapshot().index());
            removed.consensus().close();
            cluster.kill(removed.id());
            Commands.await(leader.consensus().removeMember(removed.id()));
            long term = leader.consensus().leadership().term();
            TestCluster.TestNode restarted = cluster.start(removed.id());
            assertThat(restarted.consensus().members()).hasSize(3);
            await().during(Duration.ofSeconds(4))
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> leader.consensus().leadership().leading()
                            && leader.consensus().leadership().term() == term);
            assertThat(restarted.consensus().leadership().leading()).isFalse();
            Commands.awaitApplied(leader.consensus().apply(Commands.set("b", "1"), Consensus.ANY_TERM));
        }
    }

    private static final class NetworkTestCluster implements TestCluster {

        private final List<String> ids;
        private final Path directory;
        private final SleepingTimers timers = new SleepingTimers("test-timers");
        private final LoopbackNetwork network = new LoopbackNetwork();
        private final Map<String, NetworkTransport> transports = new HashMap<>();
        private final List<JRaftConsensus> started = new ArrayList<>();
        private final List<String> fatal = new CopyOnWriteArrayList<>();

        private final int multiplier;
        private AddressBook addresses = _ -> "127.0.0.1:8300";

        NetworkTestCluster(List<String> ids, Path directory, int multiplier) {
            this.ids = ids;
            this.multiplier = multiplier;
            this.directory = directory;
        }

        @Override
        public TestNode start(String id) {
            return start(
                    id,
                    ids.contains(id)
                            ? ids.stream().map(NetworkTestCluster::member).toList()
                            : List.of());
        }

        private TestNode start(String id, List<Member> initial) {
            NetworkTransport old = transports.remove(id);
            if (old != null) {
                old.close();
            }
            NetworkTransport transport = new NetworkTransport("dc1", network::address, network.dialer(id));
            transports.put(id, transport);
            try {
                network.listen(id, transport::accept);
            } catch (InterruptedException interrupted) {
                throw new IllegalStateException(interrupted);
            }
            Recorder recorder = new Recorder();
            JRaftConsensus node = JRaftConsensus.start(
                    JRaftSettings.of(member(id), initial, directory.resolve(id), multiplier),
                    new StateMachine(),
                    recorder,
                    transport,
                    addresses,
                    timers,
                    RaftObserver.NONE,
                    (message, _) -> fatal.add(message));
            started.add(node);
            return new TestNode(id, node, recorder);
        }

        private static Member member(String id) {
            return new Member(id, "127.0.0.1:8300", true);
        }

        @Override
        public TestNode startEmpty(String id) {
            FileUtils.deleteQuietly(directory.resolve(id).toFile());
            return start(id, List.of());
        }

        /** Sends a Raft request in a member's name, and returns the response. */
        byte[] send(String from, String to, RaftMessage kind, byte[] request) {
            CompletableFuture<byte[]> result = new CompletableFuture<>();
            transports
                    .get(from)
                    .send(from, to, kind, request, Duration.ofMinutes(1), new RaftTransport.ResponseCallback() {
                        @Override
                        public void received(byte[] response) {
                            result.complete(response);
                        }

                        @Override
                        public void failed(String reason, boolean timedOut) {
                            result.completeExceptionally(new AssertionError(reason));
                        }
                    });
            return result.join();
        }

        /** Simulates a killed process: its connections close and its port refuses new ones. */
        void kill(String id) throws InterruptedException {
            network.close(id);
            transports.get(id).close();
        }

        @Override
        public void isolate(String id) {
            network.isolate(id);
        }

        @Override
        public void heal() {
            network.heal();
        }

        @Override
        public List<String> ids() {
            return ids;
        }

        @Override
        public void close() {
            started.forEach(JRaftConsensus::close);
            transports.values().forEach(NetworkTransport::close);
            network.close();
            timers.close();
            Assertions.assertThat(fatal).isEmpty();
        }
    }
}
