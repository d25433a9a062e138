package dev.praetor.server.admission;

import static dev.praetor.server.admission.AdmissionCluster.ROOT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.build.Seed;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.kv.ExpiringKeyRequest;
import dev.praetor.model.kv.KeyRule;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.txn.TxnResponse;
import dev.praetor.protocol.KvMethods;
import dev.praetor.protocol.SessionMethods;
import dev.praetor.protocol.TxnMethods;
import dev.praetor.server.TestRestores;
import dev.praetor.server.TestServer.Call;
import dev.praetor.state.kv.KeyReads;
import dev.praetor.state.kv.KeyTables;
import dev.praetor.state.table.Scope;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class KeyRuleGateTest {

    private static final String INVALID = "Invalid value for key \"shop/a.json\": invalid JSON at line 1, column 2";
    private static final String FULL = "State store quota exceeded: the prefix \"t/\" would use";
    private static final String LARGE = "x".repeat(10_000);

    /** Room for three large values. */
    private static final int LIMIT = 35_000;

    private final AdmissionCluster cluster = new AdmissionCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    private static KeyRule rule(String prefix, @Nullable Boolean validate, long maxBytes, String... formats) {
        return new KeyRule(Bytes.of(prefix), validate, maxBytes, List.of(formats));
    }

    private void configure(KeyRule... rules) {
        cluster.leader.node.configureKeyRules(List.of(rules));
    }

    private Call<Boolean> set(String key, String value) {
        return cluster.key("set", key, value);
    }

    private static DirEntry entry(String key, String value) {
        return new DirEntryBuilder().key(Bytes.of(key)).value(Bytes.of(value)).build();
    }

    private static String op(String verb, String key, String value, String session) {
        return "{'KV': {'Verb': '%s', 'DirEnt': {'Key': '%s', 'Value': '%s', 'Session': '%s'}}}"
                .formatted(verb, key, Base64.getEncoder().encodeToString(value.getBytes(UTF_8)), session);
    }

    private static String op(String verb, String key, String value) {
        return op(verb, key, value, "");
    }

    private Call<TxnResponse> transaction(String... operations) {
        return cluster.start(TxnMethods.APPLY, ROOT, "'Ops': [" + String.join(",", operations) + "]");
    }

    private void commit(String... operations) {
        assertThat(transaction(operations).value().errors()).isNull();
    }

    private long used(String prefix) {
        return KeyReads.list(cluster.state(), Scope.LOCAL, Bytes.of(prefix)).stream()
                .mapToLong(KeyTables::heapBytes)
                .sum();
    }

    private void fill(int values) {
        IntStream.range(0, values).forEach(i -> set("t/" + i, LARGE).value());
    }

    @Test
    void everyKindOfWriteIsCheckedBeforeTheLog() {
        configure(rule("shop/", true, 0), rule("t/", null, 1));
        long index = cluster.state().index();

        List.of("shop/a.json", "t/a").forEach(key -> {
            String expected = key.equals("t/a") ? FULL : INVALID;
            for (String verb : List.of("set", "cas", "lock", "unlock")) {
                assertThat(cluster.key(verb, key, "{").error()).contains(expected);
                assertThat(transaction(op("set", "other", "v"), op(verb, key, "{"))
                                .error())
                        .contains(expected);
            }
            ExpiringKeyRequest expiring =
                    new ExpiringKeyRequest("", entry(key, "{"), false, Duration.ofHours(1), new WriteRequest(ROOT));
            assertThat(cluster.leader.start(KvMethods.SET_EXPIRING, expiring).error())
                    .contains(expected);
        });

        assertThat(cluster.state().index()).isEqualTo(index);
        commit(op("set", "shop/a.json", "{}"), op("set", "shop/a", "{"), op("set", "shop-dev/a.json", "{"));
        configure();
        commit(op("set", "shop/a.json", "{"), op("set", "t/a", LARGE));
    }

    @Test
    void onlyWritesThatNeedASyntaxCheckWaitForIt() {
        configure(rule("shop/", true, LIMIT));
        set("shop/same.json", "{}").value();
        cluster.servers.pauseSyntaxChecks(true);
        Call<Boolean> valid = set("shop/b.json", "{}");
        Call<Boolean> invalid = set("shop/a.json", "{");

        commit(op("set", "vault/a.json", "{"), op("set", "shop/a", "{"), op("set", "shop/same.json", "{}"));
        cluster.register(ROOT, "'Check': {'CheckID': 'c'}").value();
        assertThat(List.of(valid, invalid)).noneMatch(Call::isDone);

        cluster.servers.pauseSyntaxChecks(false);
        valid.value();
        assertThat(invalid.error()).startsWith(INVALID);
    }

    @Test
    void patternsSelectFormatsAndInnerRulesTakePrecedence() {
        configure(
                rule("config/", true, 0, "data=yaml", "/jobs/*.hcl=none"),
                rule("config/big/", null, LIMIT),
                rule("config/old/", true, 0, "/data=properties"),
                rule("shop/", true, 0));

        for (String key : List.of("config/shop/data", "config/big/data", "config/old/eu/data")) {
            assertThat(set(key, "a: [").error()).contains("invalid YAML");
        }
        assertThat(set("config/a.hcl", "a = var.b").error()).contains("HCL 2");
        commit(
                op("set", "config/old/data", "a: ["),
                op("set", "shop/data", "a: ["),
                op("set", "config/jobs/a.hcl", "a = var.b"));
    }

    @Test
    void onlyALockMayLeaveJsonEmpty() {
        configure(rule("shop/", true, 0));
        cluster.register(ROOT, "'Check': {'CheckID': 'c'}").value();
        String session = cluster.start(SessionMethods.APPLY, ROOT, "'Op': 'create', 'Session': {'Node': 'n'}")
                .value();

        commit(op("lock", "shop/a.json", "", session));
        commit(op("lock", "shop/a.json", "{}", session));
        assertThat(set("shop/a.json", "").error()).endsWith("the text is empty");
        commit(op("unlock", "shop/a.json", "", session));
    }

    @Test
    void longestPrefixDecidesValidationAndEveryLimitApplies() {
        configure(
                rule("", true, 0), rule("t/", null, LIMIT), rule("t/raw/", false, 15_000), rule("t/b/", null, 1 << 20));

        assertThat(set("t/a.json", "{").error()).contains("invalid JSON");
        set("t/raw/a.json", LARGE).value();
        assertThat(set("t/raw/b", LARGE).error()).contains("the prefix \"t/raw/\"", "max_bytes is 15000");
        assertThat(transaction(op("set", "t/b/1", LARGE.repeat(3))).error()).contains(FULL);
    }

    @Test
    void dataThatPredatesTheRulesCanBeLockedShrunkDeletedAndRestored() {
        fill(6);
        set("t/a.json", "{").value();
        cluster.register(ROOT, "'Check': {'CheckID': 'c'}").value();
        String session = cluster.start(SessionMethods.APPLY, ROOT, "'Op': 'create', 'Session': {'Node': 'n'}")
                .value();
        configure(rule("t/", true, LIMIT));

        assertThat(set("t/new", "").error()).contains(FULL);
        commit(op("lock", "t/a.json", "{", session));
        commit(op("unlock", "t/a.json", "{", session));
        set("t/0", LARGE.replace('x', 'y')).value();
        set("t/0", LARGE.substring(100)).value();
        commit(op("delete", "t/1", ""), op("set", "t/new", "v"));
        TestRestores.restoreCurrentState(cluster.leader);
        assertThat(set("t/more", "").error()).contains(FULL);
        commit(op("delete-tree", "t/", ""), op("set", "t/a", LARGE), op("set", "t/b", LARGE));
        set("t/more", LARGE).value();
        cluster.key("delete-tree", "t/", "").value();
        fill(3);
    }

    @Test
    void keysThatExpireOrEndWithTheirSessionFreeTheirRoom() {
        configure(rule("t/", null, LIMIT));
        cluster.register(ROOT, "'Check': {'CheckID': 'c'}").value();
        String session = cluster.start(
                        SessionMethods.APPLY, ROOT, "'Op': 'create', 'Session': {'Node': 'n', 'Behavior': 'delete'}")
                .value();
        commit(op("lock", "t/locked", LARGE, session));
        cluster.leader.call(
                KvMethods.SET_EXPIRING,
                new ExpiringKeyRequest(
                        "", entry("t/ttl", LARGE), false, Duration.ofSeconds(10), new WriteRequest(ROOT)));
        fill(1);
        assertThat(set("t/1", LARGE).error()).contains(FULL);

        cluster.start(SessionMethods.APPLY, ROOT, "'Op': 'destroy', 'Session': {'ID': '" + session + "'}")
                .value();
        fill(2);
        assertThat(set("t/2", LARGE).error()).contains(FULL);
        cluster.leader.advance(Duration.ofSeconds(15));
        fill(3);
    }

    @Test
    void countsAKeyAsTheStoreQuotaDoes() {
        set("t/first", "").value();
        long before = cluster.state().table(KeyTables.KEYS).heapBytes();
        commit(op("set", "t/a", LARGE), op("set", "t/empty", ""));

        assertThat(cluster.state().table(KeyTables.KEYS).heapBytes() - before).isEqualTo(used("t/a") + used("t/empty"));
    }

    @Test
    void countsWritesInFlight() {
        configure(rule("t/", null, LIMIT));
        cluster.servers.delay(0);
        IntStream.range(0, 20).forEach(i -> set("t/" + i, LARGE));
        cluster.servers.resume(0);

        assertThat(used("t/")).isEqualTo(3 * used("t/0"));
    }

    @Test
    void freedBytesAreSpentOnlyOnce() {
        configure(rule("t/", null, LIMIT));
        fill(3);
        long full = used("t/");
        cluster.servers.delay(0);
        List<Call<?>> admitted = List.of(
                transaction(op("delete", "t/0", ""), op("set", "t/a", LARGE)), set("t/1", LARGE), set("t/1", LARGE));
        List<Call<?>> rejected = List.of(
                transaction(op("delete", "t/0", ""), op("set", "t/b", LARGE)),
                set("t/0", LARGE),
                transaction(op("delete", "t/1", ""), op("set", "t/c", LARGE)));
        cluster.servers.resume(0);

        assertThat(admitted).noneMatch(Call::failed);
        assertThat(rejected).allMatch(call -> call.error().contains(FULL));
        assertThat(used("t/")).isEqualTo(full);
    }

    /** After each batch, the error of an oversized write reveals the ledger's count, which must equal a scan. */
    @Test
    void concurrentWritesKeepTheLimitAndTheCount() {
        configure(rule("t/", null, LIMIT));
        Random random = new Random(Seed.VALUE);
        String huge = "x".repeat(LIMIT);
        for (int round = 0; round < Seed.rounds(60, 2_000); round++) {
            cluster.servers.delay(0);
            for (int write = 0; write < 6; write++) {
                transaction(IntStream.range(0, 1 + random.nextInt(3))
                        .mapToObj(_ -> op(
                                List.of("set", "set", "set", "cas", "delete", "delete-tree")
                                        .get(random.nextInt(6)),
                                "t/" + random.nextInt(12),
                                LARGE.substring(random.nextInt(LARGE.length()))))
                        .toArray(String[]::new));
            }
            cluster.servers.resume(0);
            if (round % 20 == 10) {
                TestRestores.restoreCurrentState(cluster.leader);
            }

            assertThat(used("t/")).isLessThanOrEqualTo(LIMIT);
            assertThat(set("t/huge", huge).error())
                    .contains(FULL + " " + (used("t/") + KeyTables.heapBytes(entry("t/huge", huge))) + " bytes");
        }
    }
}
