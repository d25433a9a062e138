package dev.praetor.server.admission;

import static dev.praetor.server.admission.AdmissionCluster.ROOT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.gossip.cluster.CapacityTag;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.KvMethods;
import dev.praetor.protocol.SessionMethods;
import dev.praetor.protocol.TxnMethods;
import dev.praetor.server.FakeGossip;
import dev.praetor.server.TestRestores;
import dev.praetor.server.TestServer.Call;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.receipt.Receipts;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster in which one follower can hold only 1 MiB, and the other reports no capacity. */
class QuotaTest {

    private static final int QUOTA = 1 << 20;
    private static final String FULL = "State store quota exceeded";
    private static final String LARGE = "x".repeat(100_000);

    private final AdmissionCluster cluster = new AdmissionCluster();

    private int keys;

    @BeforeEach
    void limitFollower() {
        report("1");
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private void report(String mebibytes) {
        cluster.servers.gossip.alive(FakeGossip.server("server-1", "1", 8301, Map.of(CapacityTag.TAG, mebibytes)));
        cluster.leader.advance(Duration.ofSeconds(1));
    }

    private Call<Boolean> add(String value) {
        return cluster.key("set", "data/" + keys++, value);
    }

    private void fill(String... values) {
        for (String value : values) {
            while (!add(value).failed()) {
                assertThat(Receipts.bytesWithout(cluster.state())).isLessThanOrEqualTo(usage().quota());
            }
        }
    }

    private StoreUsage usage() {
        return cluster.leader.node.storeUsage();
    }

    @Test
    void rejectsGrowthBeforeTheLogAndResumesAfterADelete() {
        fill(LARGE, "");
        long index = cluster.state().index();

        assertThat(add("v").error()).contains(FULL, "99% of its quota of 1 MiB", "heap of server server-1");
        assertThat(cluster.register(ROOT, "'Service': {'Service': 'web'}").error())
                .contains(FULL);
        assertThat(cluster.start(AclMethods.TOKEN_SET, ROOT, "'ACLToken': {}").error())
                .contains(FULL);
        assertThat(cluster.state().index()).isEqualTo(index);

        assertThat(cluster.key("set", "data/0", LARGE.replace('x', 'y')).failed())
                .isFalse();
        assertThat(cluster.key("cas", "data/0", "stale").value()).isFalse();
        cluster.key("delete", "data/0", "").value();
        assertThat(add("v").failed()).isFalse();
    }

    @Test
    void appliesToWritesWithAPrecondition() {
        String web = cluster.limitedToken().secretId();
        updateCheck("passing", "");
        fill(LARGE, "");

        assertThat(cluster.register(web, "'Service': {'Service': 'web'}").error())
                .contains(FULL);
    }

    @Test
    void sessionsAndSmallLocksUseTheReserve() {
        updateCheck("passing", "");
        fill(LARGE, "");
        String session = cluster.start(SessionMethods.APPLY, ROOT, "'Op': 'create', 'Session': {'Node': 'n'}")
                .value();
        String lock = "'Op': 'lock', 'DirEnt': {'Key': 'leader', 'Session': '" + session + "', 'Value': '";

        assertThat(cluster.start(KvMethods.APPLY, ROOT, lock + LARGE + "'}").error())
                .contains(FULL);
        assertThat(cluster.start(KvMethods.APPLY, ROOT, lock + "bm9kZQ=='}").value())
                .isTrue();
    }

    @Test
    void countsWritesInFlight() {
        cluster.servers.delay(0);
        List<Call<Boolean>> writes = Stream.generate(() -> add(LARGE)).limit(20).toList();
        cluster.servers.resume(0);

        assertThat(writes).filteredOn(write -> !write.failed()).hasSize(10);
    }

    @Test
    void acceptsATransactionThatShrinksAStateFarAboveTheQuota() {
        report("2");
        fill(LARGE);
        report("1");
        String operations =
                "'Ops': [{'KV': {'Verb': 'delete', 'DirEnt': {'Key': 'data/0'}}}, {'KV': {'Verb': 'set', 'DirEnt':"
                        + " {'Key': 'new'}}}]";

        assertThat(cluster.start(TxnMethods.APPLY, ROOT, operations).value().errors())
                .isNull();
    }

    @Test
    void healthUpdatesUseTheReserveAndThenLoseOnlyOutput() {
        updateCheck("passing", "");
        fill(LARGE, "");

        assertThat(updateCheck("warning", LARGE).output()).isEqualTo(LARGE);
        HealthCheck critical = updateCheck("critical", LARGE + LARGE);
        assertThat(critical.status()).isEqualTo("critical");
        assertThat(critical.output()).isEqualTo("x".repeat(128) + "... (truncated: the state store is full)");
        assertThat(cluster.register(ROOT, "'Check': {'CheckID': 'new'}").error())
                .contains(FULL);
    }

    private HealthCheck updateCheck(String status, String output) {
        cluster.register(ROOT, "'Check': {'CheckID': 'c', 'Status': '" + status + "', 'Output': '" + output + "'}")
                .value();
        return Objects.requireNonNull(CatalogReads.check(cluster.state(), "n", "c"));
    }

    @Test
    void leaderStillRegistersMembers() {
        fill(LARGE, "");
        cluster.servers.gossip.alive(FakeGossip.client("new", "bbbbbbbb-0000-4000-8000-000000000001"));

        assertThat(CatalogReads.node(cluster.state(), "new")).isNotNull();
    }

    @Test
    void reapsTombstonesEarlyWhenTheyFillTheStore() {
        for (int round = 0; round < 3; round++) {
            fill("");
            cluster.key("delete-tree", "data/", "").value();
        }
        assertThat(usage().isHigh()).isTrue();

        cluster.leader.advance(Duration.ofSeconds(61));
        assertThat(cluster.leader.tombstones()).isZero();
    }

    @Test
    void rejectsARestoreThatDoesNotFitAndKeepsTheState() {
        fill(LARGE);

        assertThatThrownBy(() -> TestRestores.restoreCurrentState(cluster.leader))
                .hasMessageContainingAll(FULL, "the snapshot");
        assertThat(cluster.state().staging()).isNull();
        assertThat(cluster.state().floor()).isZero();

        report("2");
        TestRestores.restoreCurrentState(cluster.leader);
        assertThat(cluster.state().floor()).isPositive();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "-1", "many", "99999999999999999999"})
    void ignoresAnInvalidCapacity(String tag) {
        report(tag);

        assertThat(usage().quota()).isEqualTo(CapacityTag.LOCAL);
    }

    @ParameterizedTest
    @CsvSource({"0.74, ok", "0.75, warn", "0.99, fail"})
    void doctorWarnsBeforeTheStoreIsFull(double share, String level) {
        assertThat(new StoreUsage((long) (share * QUOTA), QUOTA, "s1").observe().level())
                .isEqualTo(level);
    }
}
