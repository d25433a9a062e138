package dev.praetor.server.replicas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.praetor.base.Bytes;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.replicas.CompareRequest;
import dev.praetor.model.replicas.HashRequest;
import dev.praetor.model.replicas.ReplicaDifference;
import dev.praetor.model.replicas.ReplicaReport;
import dev.praetor.model.replicas.ReplicaResult;
import dev.praetor.model.request.DCSpecificRequestCodec;
import dev.praetor.protocol.ReplicaMethods;
import dev.praetor.server.TestCluster;
import dev.praetor.server.TestServer;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import dev.praetor.state.modules.MessageType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReplicaClusterTest {
    private static final CompareRequest COMPARE = new CompareRequest("", 0, TestServer.NO_TOKEN);
    private static final Duration SETTLE = Duration.ofSeconds(30);

    private final List<TestServer> servers = new ArrayList<>();
    private TestCluster cluster;

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void idleClusterIsComparedWithoutAnyChangeOrWakeUp() {
        TestServer leader = start(3);
        StateSnapshot before = leader.node.consensus().snapshot();
        TestServer.Call<?> watch = leader.watch("key", leader.get("key").meta().index());
        assertThat(last().status()).isEqualTo("none");

        ReplicaReport report = compare();

        assertThat(report.status()).isEqualTo("equal");
        assertThat(last()).isEqualTo(report);
        assertThat(leader.node.consensus().snapshot()).isSameAs(before);
        assertThat(watch.isDone()).isFalse();
    }

    @Test
    void serverThatAppliesTheCheckpointInTheMiddleOfABatchAgrees() {
        TestServer leader = start(3);
        cluster.delay(2);
        leader.put("key", "before");
        TestServer.Call<ReplicaReport> call = leader.start(ReplicaMethods.COMPARE, COMPARE);
        leader.put("key", "after");
        leader.advance(Duration.ofSeconds(1));
        cluster.resume(2);
        leader.advance(Duration.ofSeconds(1));

        assertThat(call.value().status()).isEqualTo("equal");
    }

    @Test
    void requestsDuringAComparisonShareTheNext() {
        TestServer leader = start(3);
        long end = leader.node.consensus().stats().lastLogIndex();
        List<TestServer.Call<ReplicaReport>> calls = Stream.generate(
                        () -> leader.start(ReplicaMethods.COMPARE, COMPARE))
                .limit(3)
                .toList();
        leader.advance(Duration.ofSeconds(2));

        assertThat(calls).extracting(call -> call.value().index() - end).containsExactly(1L, 2L, 2L);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void leaderOrFollowerThatDiffersIsNamedAndRepairedAsAFollower(int number) {
        start(3);
        cluster.diverge(number, set("key", "wrong"));

        ReplicaReport report = compare();
        cluster.timers.advance(SETTLE);

        assertThat(report.status()).isEqualTo("different");
        assertThat(last().differences())
                .containsExactly(
                        new ReplicaDifference("server-" + number, List.of("kvs"), report.index(), false, false));
        assertThat(cluster.repairs).containsOnlyKeys(TestCluster.id(number));
        assertThat(cluster.repairs.get(TestCluster.id(number))).endsWith("kvs");
        assertThat(servers.get(1).node.consensus().leadership().leaderId()).isNotIn("", TestCluster.id(number));
    }

    @Test
    void twoOfFiveAreRepaired() {
        start(5);
        cluster.diverge(0, set("key", "wrong"));
        cluster.diverge(3, set("key", "wrong"));
        compare();
        cluster.timers.advance(SETTLE);

        assertThat(cluster.repairs).containsOnlyKeys(TestCluster.id(0), TestCluster.id(3));
    }

    @Test
    void differenceWithoutAMajorityIsOnlyReported() {
        start(3);
        cluster.diverge(1, set("key", "wrong"));
        servers.get(2).close();

        assertThat(compare().servers())
                .extracting(ReplicaResult::status)
                .containsExactly("disputed", "disputed", "not-compared");
        cluster.timers.advance(SETTLE);
        assertThat(cluster.repairs).isEmpty();
    }

    @Test
    void serverStaysIfTheMajorityShrinksAfterTheVerdict() {
        start(3);
        cluster.diverge(1, set("key", "wrong"));
        assertThat(compare().servers())
                .extracting(ReplicaResult::status)
                .containsExactly("agrees", "differs", "agrees");
        servers.get(2).close();
        cluster.timers.advance(SETTLE);

        assertThat(cluster.repairs).isEmpty();
    }

    @Test
    void laggingAndStoppedServersAreNotCompared() {
        start(5);
        cluster.delay(3);
        servers.get(4).close();
        ReplicaReport report = compare();
        cluster.resume(3);

        assertThat(report.status()).isEqualTo("incomplete");
        assertThat(report.servers())
                .extracting(ReplicaResult::status)
                .containsExactly("agrees", "agrees", "agrees", "not-compared", "not-compared");
    }

    @Test
    void resolvedDifferenceStaysVisibleForAWhile() {
        TestServer leader = start(3);
        cluster.diverge(2, set("key", "wrong"));
        compare();
        leader.put("key", "overwritten");

        assertThat(compare().status()).isEqualTo("equal");
        leader.advance(Results.RETENTION.minusSeconds(1));
        assertThat(last().differences())
                .extracting(ReplicaDifference::node, ReplicaDifference::resolved)
                .containsExactly(tuple("server-2", true));
        leader.advance(Duration.ofSeconds(2));
        assertThat(last().differences()).isEmpty();
    }

    @Test
    void leaderComparesAfterAStartAndThenOncePerInterval() {
        TestServer leader = start(3);
        leader.advance(Duration.ofMinutes(1));
        ReplicaReport first = last();
        assertThat(first.status()).isEqualTo("equal");
        leader.advance(Duration.ofMinutes(58));
        assertThat(last()).isEqualTo(first);
        leader.advance(Duration.ofMinutes(4));
        long second = last().index();
        assertThat(second).isGreaterThan(first.index());

        servers.get(2).close();
        cluster.start(2);
        leader.advance(Duration.ofMinutes(1));
        assertThat(last().index()).isGreaterThan(second);
        assertThat(last().status()).isEqualTo("equal");
    }

    @Test
    void callerWithoutTheCheckpointIdGetsNoHashes() {
        TestServer leader = start(3);
        compare();

        assertThat(leader.call(ReplicaMethods.HASHES, new HashRequest("", false))
                        .hashes())
                .isNull();
    }

    private TestServer start(int size) {
        cluster = new TestCluster(size);
        IntStream.range(0, size).forEach(number -> servers.add(cluster.start(number)));
        cluster.timers.advance(Duration.ofSeconds(5));
        servers.getFirst().put("key", "value");
        return servers.getFirst();
    }

    private ReplicaReport compare() {
        long minIndex = 0;
        for (int request = 0; request < 10; request++) {
            TestServer.Call<ReplicaReport> call =
                    servers.get(1).start(ReplicaMethods.COMPARE, new CompareRequest("", minIndex, TestServer.NO_TOKEN));
            for (int step = 0; step < 1_000 && !call.isDone(); step++) {
                cluster.timers.advance(Duration.ofMillis(10));
            }
            if (!call.value().status().equals(ReplicaReport.RUNNING)) {
                return call.value();
            }
            minIndex = call.value().index();
        }
        throw new AssertionError("the comparison did not end");
    }

    private ReplicaReport last() {
        return servers.get(1).call(ReplicaMethods.REPORT, DCSpecificRequestCodec.ZERO);
    }

    static Command set(String key, String value) {
        DirEntry entry =
                new DirEntryBuilder().key(Bytes.of(key)).value(Bytes.of(value)).build();
        return new Command(MessageType.KVS, new KVSRequest("", "set", entry, TestServer.NO_TOKEN));
    }
}
