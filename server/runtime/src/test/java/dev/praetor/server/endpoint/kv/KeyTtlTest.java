package dev.praetor.server.endpoint.kv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.kv.ExpiringKeyRequest;
import dev.praetor.model.kv.IndexedDirEntries;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.operator.SystemMetadataEntry;
import dev.praetor.model.operator.SystemMetadataRequest;
import dev.praetor.model.request.KeyRequest;
import dev.praetor.model.request.MinIndex;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.KvMethods;
import dev.praetor.server.TestCluster;
import dev.praetor.server.TestRestores;
import dev.praetor.server.TestServer;
import dev.praetor.state.command.Command;
import dev.praetor.state.kv.Deadlines;
import dev.praetor.state.system.SystemStateModule;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyTtlTest {

    private static final Duration TTL = Duration.ofSeconds(30);

    private final TestCluster cluster = new TestCluster(3);
    private final TestServer server = cluster.start(0);
    private final TestServer second = cluster.start(1);
    private final TestServer third = cluster.start(2);

    @BeforeEach
    void elect() {
        server.advance(TestCluster.ELECTION.multipliedBy(2));
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private boolean put(String key, String value, boolean cas) {
        DirEntry entry =
                new DirEntryBuilder().key(Bytes.of(key)).value(Bytes.of(value)).build();
        return second.call(KvMethods.SET_EXPIRING, new ExpiringKeyRequest("", entry, cas, TTL, TestServer.NO_TOKEN));
    }

    private void assertExpiresAt(String key, Instant deadline) {
        assertThat(third.get(key).expires()).isEqualTo(deadline);
        third.advance(Duration.between(now(), deadline).minusMillis(1));
        assertThat(third.get(key).entries()).hasSize(1);
        third.advance(Duration.ofSeconds(1));
        assertThat(third.get(key).entries()).isNullOrEmpty();
        assertThat(Deadlines.all(third.node.consensus().snapshot())).isEmpty();
    }

    private Instant now() {
        return Instant.ofEpochMilli(cluster.clock.wallMillis());
    }

    @Test
    void renewalMovesTheDeadlineWithoutWakingWatchers() {
        put("a", "v", false);
        long index = server.get("a").meta().index();
        TestServer.Call<IndexedDirEntries> watch = server.watch("a", index);
        server.advance(Duration.ofSeconds(20));
        put("a", "v", false);
        assertThat(watch.isDone()).isFalse();
        assertThat(server.get("a").meta().index()).isEqualTo(index);
        assertExpiresAt("a", now().plus(TTL));
        assertThat(watch.isDone()).isTrue();
    }

    @Test
    void writeWithoutTtlMakesTheKeyPermanentEvenWithTheSameValue() {
        put("same", "v", false);
        put("other", "v", false);
        put("recreated", "v", false);
        server.put("same", "v");
        server.put("other", "w");
        server.key("delete", "recreated", "", "");
        assertThat(Deadlines.all(server.node.consensus().snapshot())).isEmpty();
        server.put("recreated", "v");
        server.advance(TTL.multipliedBy(2));
        for (String key : List.of("same", "other", "recreated")) {
            assertThat(server.get(key).entries()).hasSize(1);
        }
    }

    @Test
    void failedCasKeepsTheDeadline() {
        assertThat(put("a", "v", true)).isTrue();
        Instant deadline = now().plus(TTL);
        server.advance(Duration.ofSeconds(10));
        assertThat(put("a", "v", true)).isFalse();
        assertExpiresAt("a", deadline);
    }

    @Test
    void leaderChangeKeepsTheDeadline() {
        put("a", "v", false);
        Instant deadline = now().plus(TTL);
        server.advance(Duration.ofSeconds(10));
        server.close();
        second.advance(Duration.ofSeconds(5));
        assertExpiresAt("a", deadline);
    }

    @Test
    void userSnapshotCarriesTheDeadline() {
        put("a", "v", false);
        Instant deadline = now().plus(TTL);
        server.advance(Duration.ofSeconds(10));
        TestRestores.restoreCurrentState(server);
        assertExpiresAt("a", deadline);
    }

    @Test
    void deadlineOfAnEarlierVersionDeletesNothing() {
        server.put("a", "v");
        // What a snapshot holds after Consul has changed the key.
        SystemMetadataEntry stale =
                new SystemMetadataEntry("praetor/ttl/61", cluster.clock.wallMillis() + " 1", new RaftIndex(0, 0));
        server.node
                .consensus()
                .apply(
                        new Command(
                                SystemStateModule.SYSTEM_METADATA,
                                new SystemMetadataRequest(
                                        "", SystemMetadataRequest.UPSERT, stale, TestServer.NO_TOKEN)),
                        Consensus.ANY_TERM);
        server.advance(Duration.ofSeconds(2));
        assertThat(server.get("a").entries()).hasSize(1);
        assertThat(Deadlines.all(server.node.consensus().snapshot())).isEmpty();
    }

    @Test
    void staleReadWaitsForTheIndexOfAForwardedWrite() {
        cluster.delay(2);
        DirEntry entry = new DirEntryBuilder().key(Bytes.of("a")).build();
        long index = second.start(KvMethods.APPLY, new KVSRequest("", "set", entry, WriteRequest.reportingIndex("")))
                .response()
                .writeIndex();
        assertThat(index).isEqualTo(server.get("a").meta().index());
        KeyRequest read = new KeyRequest(
                "",
                Bytes.of("a"),
                new QueryOptionsBuilder()
                        .allowStale(true)
                        .minAppliedIndex(new MinIndex(index))
                        .build());

        TestServer.Call<IndexedDirEntries> fromLeader = third.start(KvMethods.GET, read);
        assertThat(fromLeader.isDone()).isFalse();
        third.advance(Duration.ofSeconds(1));
        assertThat(fromLeader.value().entries()).hasSize(1);

        TestServer.Call<IndexedDirEntries> waiting = third.start(KvMethods.GET, read);
        assertThat(waiting.isDone()).isFalse();
        cluster.resume(2);
        assertThat(waiting.value().entries()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {8, -8})
    void clockJumpDoesNotChangeHowLongKeysLive(int hours) {
        put("inherited", "v", false);
        TestRestores.restoreCurrentState(server);
        put("before", "v", false);
        cluster.clock.stepWall(Duration.ofHours(hours));
        put("during", "v", false);
        server.advance(Duration.ofSeconds(10));
        cluster.clock.stepWall(Duration.ofHours(-hours));
        server.advance(Duration.ofSeconds(19));
        List<String> keys = List.of("inherited", "before", "during");
        assertThat(keys).allSatisfy(key -> assertThat(server.get(key).entries()).hasSize(1));
        server.advance(Duration.ofSeconds(2));
        assertThat(keys).allSatisfy(key -> assertThat(server.get(key).entries()).isNullOrEmpty());
    }

    @Test
    void keysAgeWhileTheMachineIsSuspended() {
        put("inherited", "v", false);
        TestRestores.restoreCurrentState(server);
        put("new", "v", false);
        cluster.clock.suspend(Duration.ofSeconds(27));
        server.advance(Duration.ofSeconds(2));
        List<String> keys = List.of("inherited", "new");
        assertThat(keys).allSatisfy(key -> assertThat(server.get(key).entries()).hasSize(1));
        server.advance(Duration.ofSeconds(2));
        assertThat(keys).allSatisfy(key -> assertThat(server.get(key).entries()).isNullOrEmpty());
    }
}
