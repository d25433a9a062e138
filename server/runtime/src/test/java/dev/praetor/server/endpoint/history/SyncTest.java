package dev.praetor.server.endpoint.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.model.history.HistoryException;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.kv.BatchLimits;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.kv.SyncChanges;
import dev.praetor.model.kv.SyncEntry;
import dev.praetor.model.kv.SyncRequest;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.protocol.HistoryMethods;
import dev.praetor.protocol.KvMethods;
import dev.praetor.server.TestCluster;
import dev.praetor.server.TestRestores;
import dev.praetor.server.TestServer;
import dev.praetor.state.kv.KeyReads;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** {@code Praetor.SyncKeys} on in-memory servers. */
class SyncTest {

    private static final long UNCHECKED = -1;

    private final TestCluster cluster = new TestCluster(3);
    private final TestServer leader = cluster.start(0);
    private final TestServer follower = cluster.start(1);

    private boolean ownKeys;

    SyncTest() {
        leader.advance(TestCluster.ELECTION.multipliedBy(2));
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private long index() {
        return leader.node.consensus().snapshot().index();
    }

    private long write(String operation, String key, String value, long flags) {
        DirEntry entry = new DirEntryBuilder()
                .key(Bytes.of(key))
                .value(Bytes.of(value))
                .flags(flags)
                .build();
        leader.call(KvMethods.APPLY, new KVSRequest("", operation, entry, TestServer.NO_TOKEN));
        return index();
    }

    private @Nullable DirEntry find(String key) {
        return KeyReads.get(leader.node.consensus().snapshot(), Bytes.of(key));
    }

    private DirEntry stored(String key) {
        return Objects.requireNonNull(find(key), key);
    }

    private static SyncEntry entry(String key, String value) {
        return new SyncEntry(Bytes.of(key), Bytes.of(value), 3);
    }

    private TestServer.Call<Boolean> sync(long cas, String message, List<SyncEntry> set, String... delete) {
        SyncChanges changes =
                new SyncChanges(set, Stream.of(delete).map(Bytes::of).toList());
        return follower.start(
                KvMethods.SYNC,
                new SyncRequest(
                        "",
                        Bytes.of("shop"),
                        changes,
                        cas != UNCHECKED,
                        cas,
                        ownKeys,
                        false,
                        message,
                        TestServer.NO_TOKEN));
    }

    private void assertFails(long cas, List<SyncEntry> set, int status, String reason) {
        long before = index();
        String error = sync(cas, "", set).error();
        assertThat(error).contains(reason);
        assertThat(Objects.requireNonNull(HistoryException.parse(error)).status())
                .isEqualTo(status);
        assertThat(index()).isEqualTo(before);
    }

    @Test
    void writesOnlyWhatDiffersAtOneIndex() {
        long same = write("set", "shop/same", "", 0);
        write("set", "shop/changed", "1", 7);
        write("set", "shop/old", "1", 0);
        List<SyncEntry> set = List.of(entry("shop/same", ""), entry("shop/changed", "2"), entry("shop/new", "3"));

        assertThat(sync(index(), "3f2a1c9", set, "shop/old", "shop/absent").value())
                .isTrue();

        long written = index();
        assertThat(stored("shop/same").raftIndex().modifyIndex()).isEqualTo(same);
        assertThat(stored("shop/changed").flags()).isEqualTo(7);
        assertThat(stored("shop/new").flags()).isEqualTo(3);
        assertThat(find("shop/old")).isNull();
        String query = "{\"Limit\": 9, \"AllowStale\": true, \"Since\": \"" + (written - 1) + "\"}";
        List<HistoryRecord> records = follower.call(
                        HistoryMethods.LIST,
                        JsonReader.decode(Bytes.of(query).array(), HistoryMethods.LIST.requestCodec(), JsonMode.STRICT))
                .records();
        assertThat(records).hasSize(3).allSatisfy(record -> {
            assertThat(record.index()).isEqualTo(written);
            assertThat(record.author().cause()).isEqualTo("sync");
            assertThat(record.author().redacted().message()).isEqualTo("3f2a1c9");
        });

        assertThat(sync(written, "", set, "shop/old").value()).isFalse();
        assertThat(index()).isEqualTo(written);
    }

    @Test
    void failsIfAnyKeyUnderThePrefixChanged() {
        List<SyncEntry> set = List.of(entry("shop/a", "2"));
        long planned = write("set", "shop/a", "1", 0);
        long created = write("set", "shop/other", "1", 0);
        assertFails(planned, set, 409, "\"shop/other\" changed at index " + created);
        long deleted = write("delete", "shop/other", "", 0);
        assertFails(created, set, 409, "\"shop/other\" changed at index " + deleted);
        assertFails(index() + 1, set, 400, "in the future");

        write("set", "shop-dev/a", "1", 0);
        assertThat(sync(deleted, "", set).value()).isTrue();
    }

    @Test
    void reapedTombstonesNeitherHideNorFakeAConflict() {
        List<SyncEntry> set = List.of(entry("shop/a", "2"));
        long created = write("set", "shop/other", "1", 0);
        long deleted = write("delete", "shop/other", "", 0);
        write("set", "elsewhere", "1", 0);
        write("delete", "elsewhere", "", 0);
        leader.advance(Duration.ofMinutes(20));
        assertThat(leader.tombstones()).isZero();

        assertFails(created, set, 409, "\"shop/other\" changed at index " + deleted);
        assertThat(sync(deleted, "", set).value()).isTrue();
    }

    @Test
    void aListsIndexIsAValidCasAfterATakeoverButNotAfterARestore() {
        write("set", "shop/other", "1", 0);
        TestRestores.takeOverCurrentState(leader);
        write("set", "elsewhere", "1", 0);
        write("delete", "elsewhere", "", 0);
        leader.advance(Duration.ofMinutes(20));
        long planned = leader.listIndex("shop/");
        assertThat(sync(planned, "", List.of(entry("shop/a", "1"))).value()).isTrue();
        assertFails(planned, List.of(entry("shop/a", "2")), 409, "\"shop/a\" changed");

        planned = leader.listIndex("shop/");
        TestRestores.restoreCurrentState(leader);
        assertFails(planned, List.of(entry("shop/a", "2")), 409, "a snapshot was restored");
    }

    @Test
    void rejectsInvalidRequestsBeforeAnyWrite() {
        SyncEntry valid = entry("shop/a", "1");
        assertFails(UNCHECKED, List.of(valid, entry("shop-dev/a", "1")), 400, "must start with the prefix \"shop/\"");
        assertFails(UNCHECKED, List.of(valid, valid), 400, "listed twice");
        assertFails(UNCHECKED, List.of(valid, entry("shop/" + "k".repeat(65_532), "1")), 400, "65537 bytes");
        assertFails(UNCHECKED, List.of(valid, entry("shop/b", "x".repeat(BatchLimits.MAX_BYTES))), 413, "8388608");
        assertThat(sync(UNCHECKED, "é".repeat(129), List.of(valid)).error()).contains("258 bytes");
        assertThat(find("shop/a")).isNull();
    }

    @Test
    void limitCountsOnlyChangedKeys() {
        List<SyncEntry> set = IntStream.rangeClosed(0, BatchLimits.MAX_KEYS)
                .mapToObj(number -> entry("shop/" + number, "v"))
                .toList();
        assertFails(UNCHECKED, set, 413, "10000 keys");
        write("set", "shop/0", "v", 0);
        assertThat(sync(UNCHECKED, "", set).value()).isTrue();
    }

    @Test
    void withOwnKeysOnlyTheKeysInTheRequestConflict() {
        ownKeys = true;
        long planned = write("set", "shop/a", "1", 0);
        long busy = write("set", "shop/a-busy", "1", 0);
        long created = write("set", "shop/gone", "1", 0);
        long deleted = write("delete", "shop/gone", "", 0);

        assertFails(planned, List.of(entry("shop/a-busy", "2")), 409, "changed at index " + busy);
        assertFails(planned, List.of(entry("shop/gone", "2")), 409, "changed at index " + deleted);
        assertThat(sync(planned, "", List.of(), "shop/a-busy").error()).contains("changed at index " + busy);
        assertThat(sync(planned, "", List.of(entry("shop/a", "2"), entry("shop/b", "2")))
                        .value())
                .isTrue();

        leader.advance(Duration.ofMinutes(20));
        assertThat(leader.tombstones()).isZero();
        assertFails(created, List.of(entry("shop/gone", "2")), 409, "changed at index " + deleted);
        assertThat(sync(planned, "", List.of(entry("shop/c", "2"))).value()).isTrue();
    }
}
