package dev.praetor.server.admission;

import static dev.praetor.server.admission.AdmissionCluster.ROOT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.gossip.cluster.CapacityTag;
import dev.praetor.model.txn.TxnResponse;
import dev.praetor.protocol.KvMethods;
import dev.praetor.protocol.SessionMethods;
import dev.praetor.protocol.TxnMethods;
import dev.praetor.server.FakeGossip;
import dev.praetor.server.TestServer.Call;
import dev.praetor.state.kv.KeyReads;
import dev.praetor.state.receipt.Receipts;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.UUID;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends Vault's requests for a failover to a full store with a quota of 4 MiB. */
class QuotaReserveTest {

    private static final int QUOTA = 4 << 20;
    private static final String FULL = "State store quota exceeded";
    private static final String LOCK = "vault/core/lock";
    private static final String ADVERTISEMENTS = "vault/core/leader/";
    private static final String ADVERTISEMENT = "a".repeat(1_800);

    private final AdmissionCluster cluster = new AdmissionCluster();

    private int names;
    private String vaultSession = "";
    private String vaultId = "";
    private String otherSession = "";

    @BeforeEach
    void electAndFill() {
        cluster.servers.gossip.alive(FakeGossip.server("server-1", "1", 8301, Map.of(CapacityTag.TAG, "4")));
        cluster.leader.advance(Duration.ofSeconds(1));
        cluster.register(ROOT, "'Check': {'CheckID': 'c', 'Status': 'passing'}").value();
        elect();
        otherSession = create("other", "").value();
        lock("other/lock", otherSession, "other").value();
        for (int size : new int[] {100_000, 2_000, 0}) {
            repeatUntilFull(name -> cluster.key("set", "other/" + name, "x".repeat(size)));
        }
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    /** Returns the number of accepted writes. */
    private int repeatUntilFull(IntFunction<Call<?>> write) {
        for (int accepted = 0; ; accepted++) {
            Call<?> call = write.apply(names++);
            if (call.failed()) {
                assertThat(call.error()).contains(FULL);
                return accepted;
            }
            assertThat(Receipts.bytesWithout(cluster.state())).isLessThanOrEqualTo(QUOTA + QUOTA * 5 / 32);
        }
    }

    private Call<String> create(String name, String ttl) {
        return cluster.start(
                SessionMethods.APPLY,
                ROOT,
                "'Op': 'create', 'Session': {'Node': 'n', 'Name': '%s', 'TTL': '%s'}".formatted(name, ttl));
    }

    private void destroy(String session) {
        cluster.start(SessionMethods.APPLY, ROOT, "'Op': 'destroy', 'Session': {'ID': '" + session + "'}")
                .value();
    }

    private static String entry(String key, String session, String value) {
        return "'DirEnt': {'Key': '%s', 'Session': '%s', 'Value': '%s'}"
                .formatted(key, session, Base64.getEncoder().encodeToString(value.getBytes(UTF_8)));
    }

    private Call<Boolean> lock(String key, String session, String value) {
        return cluster.start(KvMethods.APPLY, ROOT, "'Op': 'lock', " + entry(key, session, value));
    }

    private Call<TxnResponse> fenced(String lock, String session, String verb, String key, String value) {
        return cluster.start(
                TxnMethods.APPLY,
                ROOT,
                "'Ops': [{'KV': {'Verb': 'check-session', %s}}, {'KV': {'Verb': '%s', %s}}]"
                        .formatted(entry(lock, session, ""), verb, entry(key, "", value)));
    }

    private void acquire() {
        vaultSession = create("Vault Lock", "15s").value();
        vaultId = new UUID(0, names++).toString();
        assertThat(lock(LOCK, vaultSession, vaultId).value()).isTrue();
    }

    private Call<TxnResponse> advertise() {
        return fenced(LOCK, vaultSession, "set", ADVERTISEMENTS + vaultId, ADVERTISEMENT);
    }

    private void elect() {
        acquire();
        assertThat(advertise().value().errors()).isNull();
    }

    /** Fails over more often than the last part of the reserve has room for advertisements. */
    private void assertVaultFailsOver() {
        for (int round = 0; round < 40; round++) {
            String previous = ADVERTISEMENTS + vaultId;
            destroy(vaultSession);
            cluster.leader.advance(Duration.ofSeconds(10));
            elect();
            assertThat(fenced(LOCK, vaultSession, "delete", previous, "")
                            .value()
                            .errors())
                    .isNull();
            assertThat(KeyReads.get(cluster.state(), Bytes.of(previous))).isNull();
            assertThat(KeyReads.get(cluster.state(), Bytes.of(ADVERTISEMENTS + vaultId)))
                    .isNotNull();
        }
    }

    private void fillWithLocks() {
        for (int size : new int[] {3_000, 0}) {
            repeatUntilFull(name -> lock("other/" + name, otherSession, "x".repeat(size)));
        }
    }

    @Test
    void vaultsOwnWritesTakeOnlyHalfOfTheGeneralReserve() {
        for (int size : new int[] {3_000, 0}) {
            repeatUntilFull(name -> fenced(LOCK, vaultSession, "set", "vault/sys/" + name, "x".repeat(size)));
        }
        assertThat(Receipts.bytesWithout(cluster.state())).isBetween(QUOTA + QUOTA / 16 - 1_000L, QUOTA + QUOTA / 16L);
        assertVaultFailsOver();
    }

    @Test
    void onlyASmallTransactionWithAHeldLockIsFenced() {
        assertThat(fenced(LOCK, vaultSession, "set", "vault/a", "x".repeat(5_000))
                        .error())
                .contains(FULL);
        assertThat(fenced(LOCK, vaultSession, "set", ADVERTISEMENTS + vaultId, "x".repeat(8_000))
                        .error())
                .contains(FULL);
        assertThat(fenced(LOCK, vaultSession, "set", "vault/a", "x").value().errors())
                .isNull();
        destroy(vaultSession);
        assertThat(fenced(LOCK, "", "set", "vault/b", "x").error()).contains(FULL);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "worker", "worker-%d"})
    void leakedSessionsDoNotPreventAFailover(String pattern) {
        for (String ttl : new String[] {"", "1h"}) {
            repeatUntilFull(name -> create(pattern.replace("%d", "" + name), ttl));
        }
        assertVaultFailsOver();
    }

    @ParameterizedTest
    @ValueSource(strings = {"worker", "worker-%d"})
    void aClientThatLocksAndWritesInALoopDoesNotPreventAFailover(String pattern) {
        fillWithLocks();
        destroy(otherSession);
        repeatUntilFull(_ -> create("filler", ""));
        for (int minute = 0; minute < 3; minute++) {
            int accepted = repeatUntilFull(name -> lockAndWrite(pattern.replace("%d", "" + name), name));
            assertThat(accepted).isGreaterThanOrEqualTo(8);
            destroy(vaultSession);
            elect();
            cluster.leader.advance(Duration.ofMinutes(1));
        }
    }

    /** Returns the call that created the session. */
    private Call<String> lockAndWrite(String sessionName, int job) {
        Call<String> session = create(sessionName, "15s");
        if (!session.failed()) {
            assertThat(lock("other/lock", session.value(), "other").value()).isTrue();
            assertThat(fenced("other/lock", session.value(), "set", "other/" + job, "x")
                            .error())
                    .contains(FULL);
            destroy(session.value());
        }
        return session;
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0s"})
    void onlyAFewSessionsThatExpireGoBeyondTheGeneralReserve(String noTtl) {
        fillWithLocks();
        repeatUntilFull(_ -> create("filler", ""));

        assertThat(create("elector", noTtl).error()).contains(FULL);
        assertThat(repeatUntilFull(_ -> create("elector", "1h"))).isEqualTo(8);
        cluster.leader.advance(Duration.ofMinutes(2));
        assertThat(create("elector", "1h").error()).contains(FULL);
    }

    @Test
    void aWaitingStandbyTakesOverWhenNoSessionFits() {
        String standby = create("Vault Lock", "15s").value();
        fillWithLocks();
        // These names contain no digits, so each is a group of its own.
        repeatUntilFull(
                name -> create(Integer.toBinaryString(name).replace('0', 'a').replace('1', 'b'), "1h"));
        assertThat(Receipts.bytesWithout(cluster.state())).isGreaterThan(QUOTA + QUOTA * 9 / 64 - 1_000);

        assertThat(lock(LOCK, standby, "standby").value())
                .as("the lock is still held")
                .isFalse();
        destroy(vaultSession);
        assertThat(lock(LOCK, standby, "standby").value()).isTrue();
        assertThat(fenced(LOCK, standby, "set", ADVERTISEMENTS + "standby", ADVERTISEMENT)
                        .value()
                        .errors())
                .isNull();
    }

    @Test
    void advertisementsThatAreNeverDeletedAreLimited() {
        fillWithLocks();
        int accepted = repeatUntilFull(name -> {
            cluster.start(KvMethods.APPLY, ROOT, "'Op': 'unlock', " + entry(LOCK, vaultSession, vaultId))
                    .value();
            vaultId = new UUID(0, name).toString();
            assertThat(lock(LOCK, vaultSession, vaultId).value()).isTrue();
            return advertise();
        });
        assertThat(accepted).isEqualTo(31);
    }

    @Test
    void otherKeysAreNotAdvertisements() {
        fillWithLocks();
        for (String key :
                new String[] {ADVERTISEMENTS + "other", "vault/core/" + vaultId, "other/core/leader/" + vaultId}) {
            assertThat(fenced(LOCK, vaultSession, "set", key, ADVERTISEMENT).error())
                    .contains(FULL);
        }
    }
}
