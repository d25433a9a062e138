package dev.praetor.server.endpoint.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLPolicyBuilder;
import dev.praetor.model.acl.ACLPolicySetRequest;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.history.Author;
import dev.praetor.model.history.HistoryException;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.history.IndexedHistory;
import dev.praetor.model.history.JournalCopyRequest;
import dev.praetor.model.history.RollbackResponse;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.kv.IndexedDirEntries;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.request.KeyRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.ConfigMethods;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.protocol.HistoryMethods;
import dev.praetor.protocol.KvMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.SessionMethods;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.server.TestCluster;
import dev.praetor.server.TestRestores;
import dev.praetor.server.TestServer;
import dev.praetor.server.journal.Position;
import dev.praetor.state.StateSnapshot;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Lists, rolls back and erases history through RPCs, on in-memory servers that deny by default. */
class HistoryMethodsTest {

    private static final String ROOT = "aaaaaaaa-0000-4000-8000-000000000001";

    private final TestCluster cluster = new TestCluster(3);
    private final TestServer leader = startQuorum();
    private int policies;

    private TestServer startQuorum() {
        cluster.acl = new AclSettings(
                true, false, "extend-cache", true, ROOT, UnaryOperator.identity(), Duration.ofMinutes(1));
        TestServer first = cluster.start(0);
        cluster.start(1);
        first.advance(TestCluster.ELECTION.multipliedBy(2));
        return first;
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    /** Starts a request that is given as the members of a JSON object, with single quotes. */
    private static <Q, R> TestServer.Call<R> start(
            TestServer server, Method<Q, R> method, String secret, String members) {
        return server.start(method, decode(method, secret, members));
    }

    private static <Q> Q decode(Method<Q, ?> method, String secret, String members) {
        byte[] json = ("{'Token': '" + secret + "', " + members + "}")
                .replace('\'', '"')
                .getBytes(StandardCharsets.UTF_8);
        return JsonReader.decode(
                json,
                method.requestCodec(),
                JsonMode.STRICT,
                method.requestCodec().zero());
    }

    private <Q, R> R asRoot(Method<Q, R> method, String members) {
        return start(leader, method, ROOT, members).value();
    }

    private long index() {
        return leader.node.consensus().snapshot().index();
    }

    private long key(String operation, String key, String value, String session) {
        DirEntry entry = new DirEntryBuilder()
                .key(Bytes.of(key))
                .value(Bytes.of(value))
                .session(session)
                .build();
        leader.call(KvMethods.APPLY, new KVSRequest("", operation, entry, new WriteRequest(ROOT)));
        return index();
    }

    private long put(String key, String value) {
        return key("set", key, value, "");
    }

    private String values(String prefix) {
        List<DirEntry> entries =
                asRoot(KvMethods.LIST, "'Key': '" + prefix + "'").entries();
        return Objects.requireNonNullElse(entries, List.<DirEntry>of()).stream()
                .map(entry -> entry.key() + "=" + entry.value())
                .collect(Collectors.joining(" "));
    }

    private ACLToken token(String rules) {
        ACLPolicy policy = new ACLPolicyBuilder()
                .name("policy-" + policies++)
                .rules(rules.replace('\'', '"'))
                .build();
        String id = leader.call(AclMethods.POLICY_SET, new ACLPolicySetRequest(policy, "", new WriteRequest(ROOT)))
                .id();
        return asRoot(
                AclMethods.TOKEN_SET,
                "'Create': true, 'ACLToken': {'Description': 'ci', 'Policies': [{'ID': '" + id + "'}]}");
    }

    private static List<HistoryRecord> records(TestServer server, String secret, String members) {
        return Objects.requireNonNull(
                start(server, HistoryMethods.LIST, secret, "'Limit': 10000, 'AllowStale': true, " + members)
                        .value()
                        .records());
    }

    private List<HistoryRecord> records(String kind) {
        return records(leader, ROOT, "'Kinds': ['" + kind + "']");
    }

    private TestServer.Call<RollbackResponse> rollBack(String secret, String prefix, long to, String more) {
        return start(
                leader,
                HistoryMethods.ROLLBACK,
                secret,
                "'Kind': 'key', 'Names': {'Name': '" + prefix + "', 'Prefix': true}, 'To': '" + to + "'" + more);
    }

    private TestServer.Call<IndexedDirEntries> readAt(String secret, String prefix, long index) {
        QueryOptions options =
                new QueryOptionsBuilder().token(secret).at(Long.toString(index)).build();
        return leader.start(KvMethods.LIST, new KeyRequest("", Bytes.of(prefix), options));
    }

    private static int status(TestServer.Call<?> call) {
        return Objects.requireNonNull(HistoryException.parse(call.error()), call.error())
                .status();
    }

    @Test
    void selectsTheStartAndEndOfMaintenanceAmongTheChecks() {
        String drain = "_service_maintenance:web";
        String node = "'Node': 'n1', 'Address': '10.0.0.1', ";
        String check = node + "'Check': {'Name': 'c', 'CheckID': '%s', 'ServiceID': '%s', 'Notes': '%s'}";
        asRoot(CatalogMethods.REGISTER, node + "'Service': {'Service': 'web'}");
        asRoot(CatalogMethods.REGISTER, check.formatted("ready", "web", ""));
        asRoot(CatalogMethods.REGISTER, check.formatted(drain, "web", "bad disk"));
        asRoot(CatalogMethods.REGISTER, check.formatted(drain, "web", "edited"));
        asRoot(CatalogMethods.REGISTER, check.formatted("_node_maintenance", "", ""));
        asRoot(CatalogMethods.DEREGISTER, "'Node': 'n1', 'CheckID': '" + drain + "'");
        Function<String, List<String>> list = members -> records(leader, ROOT, "'Node': 'n1', " + members).stream()
                .map(record -> record.op().text() + " " + record.id())
                .toList();

        assertThat(list.apply("'Kinds': ['maintenance'], 'Maintenance': true"))
                .containsExactly("delete " + drain, "create _node_maintenance", "create " + drain);
        assertThat(list.apply("'Kinds': ['service'], 'Maintenance': true"))
                .containsExactly("delete " + drain, "create _node_maintenance", "create " + drain, "create web");
        assertThat(list.apply("'Kinds': ['service']")).containsExactly("create web");
        assertThat(list.apply("'Kinds': ['check', 'maintenance'], 'Maintenance': true"))
                .hasSize(5)
                .isEqualTo(list.apply("'Kinds': ['check']"));
        String otherService = token("node 'n1' { policy = 'read' }").secretId();
        assertThat(records(leader, otherService, "'Kinds': ['maintenance'], 'Maintenance': true"))
                .extracting(HistoryRecord::id)
                .containsExactly("_node_maintenance");
    }

    @Test
    void collapsesRepeatsAmongTheRecordsThatTheTokenCanRead() {
        put("app/setting", "1");
        for (int value = 0; value < 30; value++) {
            put("app/busy", "v" + value);
            put("hidden/busy", "v" + value);
        }
        String secret = token("key_prefix 'app/' { policy = 'list' }").secretId();

        IndexedHistory page = start(
                        leader, HistoryMethods.LIST, secret, "'Limit': 5, 'Kinds': ['key'], 'Collapse': true")
                .value();

        assertThat(page.records())
                .extracting(record -> record.name().utf8() + " " + record.op())
                .containsExactly(
                        "app/busy UPDATE",
                        "app/busy UPDATE",
                        "app/busy UPDATE",
                        "app/busy CREATE",
                        "app/setting CREATE");
        assertThat(page.repeats())
                .extracting(each -> each.position() + ":" + each.count())
                .containsExactly("2:26");
        assertThat(page.next()).isEmpty();
        assertThat(status(start(leader, HistoryMethods.LIST, secret, "'Limit': 5, 'Collapse': true, 'Count': true")))
                .isEqualTo(400);
    }

    @Test
    void recordsTheAuthorAndShowsItsDetailsOnlyWithAclRead() {
        ACLToken token = token("key_prefix '' { policy = 'write' }");
        KVSRequest write = new KVSRequest(
                "", "set", new DirEntryBuilder().key(Bytes.of("k")).build(), new WriteRequest(token.secretId()));
        leader.node
                .router()
                .call(KvMethods.APPLY, write, new Caller("10.0.0.7"))
                .whenDone(_ -> {});
        assertThat(records("key").getFirst().author())
                .isEqualTo(new Author("request", token.accessorId(), "ci", "10.0.0.7"));
        assertThat(records(leader, token.secretId(), "'Kinds': ['key']")
                        .getFirst()
                        .author())
                .isEqualTo(new Author("request", token.accessorId(), "ci", ""));
        assertThat(records("token").getFirst().author().description()).isEqualTo("Initial Management Token");
        assertThat(records("policy").getLast().author()).isEqualTo(Author.CLUSTER);
    }

    @Test
    void recordsWhoChangedAServiceOrAConfigEntry() {
        asRoot(CatalogMethods.REGISTER, "'Node': 'n1', 'Address': '10.0.0.1', 'Service': {'Service': 'web'}");
        asRoot(ConfigMethods.APPLY, "'Entry': {'Kind': 'service-defaults', 'Name': 'web', 'Protocol': 'http'}");

        assertThat(records("service").getFirst().author().description()).isEqualTo("Initial Management Token");
        assertThat(records("config").getFirst().author().description()).isEqualTo("Initial Management Token");
    }

    @Test
    void aClockJumpDeletesNoTokenAndMisdatesNoLaterWrite() {
        asRoot(AclMethods.TOKEN_SET, "'Create': true, 'ACLToken': {'ExpirationTTL': 120000000000}");
        cluster.clock.stepWall(Duration.ofDays(8));
        put("k", "misdated");
        leader.advance(Duration.ofSeconds(10));
        cluster.clock.stepWall(Duration.ofDays(-8));
        put("k", "v");
        assertThat(records("key").getFirst().millis()).isEqualTo(cluster.clock.wallMillis());
        assertThat(records("token").getFirst().op().text()).isEqualTo("create");
        leader.advance(Duration.ofMinutes(2));
        assertThat(records("token").getFirst().op().text()).isEqualTo("delete");
    }

    @Test
    void skipsWritesThatChangeNothingOrOnlyACheckOutput() {
        put("k", "1");
        put("k", "1");
        assertThat(records("key")).hasSize(1);
        for (String result :
                List.of("'passing', 'Output': 'a'", "'passing', 'Output': 'b'", "'critical', 'Output': 'b'")) {
            asRoot(
                    CatalogMethods.REGISTER,
                    "'Node': 'n1', 'Address': '10.0.0.1', 'Check': {'CheckID': 'c', 'Name': 'c', 'Status': " + result
                            + "}");
        }
        assertThat(records(leader, ROOT, "'Node': 'N1'"))
                .extracting(record -> record.kind().text() + " " + record.op().text())
                .containsExactly("check update", "check create", "node create");
    }

    @Test
    void hiddenKeysAppearInNoRecordCursorOrError() {
        String secret = token("key_prefix 'app/' { policy = 'write' } key_prefix 'app/b' { policy = 'deny' }")
                .secretId();
        long start = index();
        long created = Stream.of("app/a", "app/b-hidden", "app/c")
                .mapToLong(key -> put(key, "1"))
                .max()
                .orElseThrow();
        long deleted = key("delete-tree", "app/", "", "");
        List<String> cursors = new ArrayList<>(List.of(""));
        List<HistoryRecord> seen = new ArrayList<>();
        do {
            IndexedHistory page = start(
                            leader, HistoryMethods.LIST, secret, "'Limit': 1, 'After': '" + cursors.getLast() + "'")
                    .value();
            assertThat(page.meta().resultsFilteredByAcls()).isFalse();
            seen.addAll(Objects.requireNonNull(page.records()));
            cursors.add(page.next());
        } while (!cursors.getLast().isEmpty());
        assertThat(seen).extracting(record -> record.name().utf8()).containsExactly("app/c", "app/a", "app/c", "app/a");
        assertThat(cursors.subList(1, 4))
                .isEqualTo(seen.stream()
                        .limit(3)
                        .map(record -> Position.of(record).cursor())
                        .toList());
        assertThat(records(leader, secret, "'Diff': true, 'Since': '" + start + "', 'Until': '" + created + "'"))
                .hasSize(2);
        assertThat(rollBack(secret, "app/", created, "").error())
                .contains("Permission denied")
                .doesNotContain("hidden");
        assertThat(rollBack(secret, "app/b", deleted, "").error()).contains("Permission denied");

        String erase = "'Names': {'Name': 'app/b-hidden'}";
        asRoot(HistoryMethods.ERASE, erase);
        assertThat(readAt(secret, "app/", created).value().entries()).hasSize(2);
        assertThat(status(readAt(ROOT, "app/", created))).isEqualTo(410);
    }

    @Test
    void anErasedValueReportsTheFirstIndexThatCanBeRead() {
        cluster.start(2);
        leader.advance(Duration.ofSeconds(3));
        long first = put("k", "1");
        put("k", "2");
        long last = put("k", "3");
        asRoot(HistoryMethods.ERASE, "'Names': {'Name': 'k'}");
        for (TestServer.Call<?> call : List.of(readAt(ROOT, "k", first), rollBack(ROOT, "k", first, ""))) {
            assertThat(Objects.requireNonNull(HistoryException.parse(call.error()))
                            .oldest())
                    .isEqualTo(last);
        }
        assertThat(readAt(ROOT, "k", last).value().entries()).hasSize(1);
    }

    /** Overflows the journal with the versions of one key, and returns the index of its last evicted record. */
    private long flood(String key) {
        for (int write = 0; write < 30; write++) {
            put(key, write + "x".repeat(400_000));
        }
        return records(leader, ROOT, "'OldestFirst': true, 'Names': {'Name': '" + key + "'}")
                        .getFirst()
                        .index()
                - 1;
    }

    @Test
    void onlyRequestsThatNeedEvictedRecordsFail() {
        long good = put("app/timeout", "30");
        put("app/timeout", "0");
        long evicted = flood("tf/state");
        String since = "'Limit': 10, 'Since': '" + good + "'";

        assertThat(List.of(
                        readAt(ROOT, "", good),
                        rollBack(ROOT, "tf/", good, ""),
                        rollBack(ROOT, "", evicted - 1, ""),
                        start(leader, HistoryMethods.LIST, ROOT, since),
                        start(leader, HistoryMethods.LIST, ROOT, since + ", 'Diff': true"),
                        start(leader, HistoryMethods.LIST, ROOT, since + ", 'Follow': true, 'OldestFirst': true")))
                .allSatisfy(call -> assertThat(call.error())
                        .contains("history error 410 " + evicted + " ", "busy key \"tf/state\""));
        assertThat(records(leader, ROOT, "'Since': '" + good + "', 'Names': {'Name': 'app/', 'Prefix': true}"))
                .hasSize(1);
        assertThat(rollBack(ROOT, "", evicted, "").value().changed()).isOne();
        assertThat(rollBack(ROOT, "app/", good, "").value().changed()).isOne();
        assertThat(values("app/")).isEqualTo("app/timeout=30");
    }

    @Test
    void anEvictionIsHiddenFromATokenThatCannotReadTheKey() {
        String secret = token("key_prefix '' { policy = 'write' } key_prefix 'tf/' { policy = 'deny' }")
                .secretId();
        long good = put("app/timeout", "30");
        put("app/timeout", "0");
        flood("tf/state");

        assertThat(readAt(secret, "", good).value().entries())
                .extracting(DirEntry::value)
                .containsExactly(Bytes.of("30"));
        assertThat(records(leader, secret, "'Kinds': ['key'], 'Since': '" + good + "'"))
                .hasSize(1);
        assertThat(rollBack(secret, "", good, "").error())
                .contains("Permission denied")
                .doesNotContain("tf/state");
    }

    @Test
    void theKeyListPolicyHidesKeysThatARequestDoesNotName() {
        String secret = token("key_prefix 'app/' { policy = 'list' } key_prefix 'app/r' { policy = 'read' }"
                        + " key 'app/w' { policy = 'write' }")
                .secretId();
        long start = put("app/listed", "1");
        put("app/read-only", "1");
        for (String names : List.of("'Kinds': ['key']", "'Names': {'Name': 'app/', 'Prefix': true}")) {
            assertThat(records(leader, secret, names))
                    .extracting(record -> record.name().utf8())
                    .containsExactly("app/listed");
        }
        assertThat(records(leader, secret, "'Names': {'Name': 'app/read-only'}"))
                .hasSize(1);
        assertThat(rollBack(secret, "app/", start, "").error())
                .contains("Permission denied")
                .doesNotContain("read-only");
    }

    private TestServer.Call<IndexedCheckServiceNodes> healthAt(long index, String members) {
        ServiceSpecificRequest request = decode(HealthMethods.SERVICE_NODES, ROOT, members);
        QueryOptions options =
                new QueryOptionsBuilder().token(ROOT).at(Long.toString(index)).build();
        return leader.start(
                HealthMethods.SERVICE_NODES,
                ServiceSpecificRequestBuilder.from(request).options(options).build());
    }

    @Test
    void readsThePastMeshEndpointsOfAService() {
        asRoot(
                CatalogMethods.REGISTER,
                "'Node': 'n1', 'Address': '10.0.0.1', 'Service': {'Kind': 'connect-proxy', 'ID': 'proxy',"
                        + " 'Service': 'proxy', 'Port': 1, 'Proxy': {'DestinationServiceName': 'web'}}");
        long registered = index();
        asRoot(CatalogMethods.DEREGISTER, "'Node': 'n1'");
        assertThat(healthAt(registered, "'ServiceName': 'web', 'Connect': true")
                        .value()
                        .nodes())
                .hasSize(1);
    }

    @Test
    void rejectsAPastReadOfImportedServices() {
        assertThat(status(healthAt(index(), "'ServiceName': 'web', 'PeerName': 'east'")))
                .isEqualTo(400);
    }

    @Test
    void rollsBackAFolderInOneWrite() {
        put("app/changed", "1");
        put("app/deleted", "1");
        long good = put("app/same", "1");
        put("app/changed", "2");
        key("delete", "app/deleted", "", "");
        put("app/created", "2");
        put("app/same", "2");
        long bad = put("app/same", "1");
        put("other", "2");
        assertThat(rollBack(ROOT, "app/", good, ", 'Checked': true, 'Cas': " + bad)
                        .value())
                .isEqualTo(new RollbackResponse(bad + 2, 3, List.of(), List.of()));
        assertThat(values("")).isEqualTo("app/changed=1 app/deleted=1 app/same=1 other=2");
        assertThat(records("key").subList(0, 3))
                .allMatch(record ->
                        record.index() == index() && record.author().cause().equals("rollback"));
        assertThat(rollBack(ROOT, "app/", good, "").value())
                .isEqualTo(new RollbackResponse(bad + 2, 0, List.of(), List.of()));
    }

    @Test
    void aRollbackChangesNothingIfAKeyIsLockedOrChangedAfterCas() {
        long good = put("app/a", "1");
        long previewed = put("app/a", "2");
        asRoot(CatalogMethods.REGISTER, "'Node': 'n1', 'Address': '10.0.0.1'");
        String session = asRoot(SessionMethods.APPLY, "'Op': 'create', 'Session': {'Node': 'n1'}");
        key("lock", "app/lock", "x", session);
        assertThat(rollBack(ROOT, "app/", good, "").error()).contains("409", "locked");
        asRoot(SessionMethods.APPLY, "'Op': 'destroy', 'Session': {'ID': '" + session + "'}");
        assertThat(records("key").getFirst().author().cause()).isEqualTo("session");
        assertThat(rollBack(ROOT, "app/", good, ", 'Checked': true, 'Cas': " + previewed)
                        .error())
                .contains("409", "app/lock");
        assertThat(status(rollBack(ROOT, "app/", index() + 1, ""))).isEqualTo(400);
        assertThat(values("app/")).isEqualTo("app/a=2 app/lock=x");
    }

    @Test
    void rejectsARollbackAboveTheSizeLimit() {
        for (int key = 0; key < 17; key++) {
            put("big/" + key, "x".repeat(500_000));
        }
        long full = index();
        key("delete-tree", "big/", "", "");
        assertThat(status(rollBack(ROOT, "big/", full, ""))).isEqualTo(413);
    }

    @Test
    void rollsBackAConfigEntry() {
        long absent = index();
        asRoot(ConfigMethods.APPLY, "'Entry': {'Kind': 'service-defaults', 'Name': 'web', 'Protocol': 'http'}");
        long http = index();
        asRoot(ConfigMethods.APPLY, "'Entry': {'Kind': 'service-defaults', 'Name': 'web', 'Protocol': 'grpc'}");
        for (long point : List.of(http, absent, http)) {
            assertThat(asRoot(
                                    HistoryMethods.ROLLBACK,
                                    "'Kind': 'config', 'Names': {'Name': 'service-defaults/web'}, 'To': '" + point
                                            + "'")
                            .changed())
                    .isEqualTo(1);
            ConfigEntry entry = asRoot(ConfigMethods.GET, "'Kind': 'service-defaults', 'Name': 'web'")
                    .entry();
            assertThat(entry instanceof ServiceConfigEntry service ? service.protocol() : "")
                    .isEqualTo(point == http ? "http" : "");
        }
        assertThat(status(start(
                        leader,
                        HistoryMethods.ROLLBACK,
                        ROOT,
                        "'Kind': 'config', 'Names': {'Name': 'mesh/', 'Prefix': true}, 'To': '0s'")))
                .isEqualTo(400);
    }

    @Test
    void aRestoreKeepsOlderRecordsButEndsPastReads() {
        long before = put("k", "1");
        TestRestores.restoreCurrentState(leader);
        long restored = records("restore").getFirst().index();
        put("k", "2");
        assertThat(records("key")).hasSize(2);
        assertThat(Objects.requireNonNull(
                                HistoryException.parse(readAt(ROOT, "", before).error()))
                        .oldest())
                .isEqualTo(restored);
        assertThat(status(rollBack(ROOT, "", before, ""))).isEqualTo(410);
        assertThat(rollBack(ROOT, "", restored, "").value().changed()).isEqualTo(1);
    }

    @Test
    void aValueThatARestoreRemovedIsHiddenFromReaders() {
        StateSnapshot saved = leader.node.consensus().snapshot();
        long written = put("k", "secret");
        TestRestores.restore(saved, leader);
        String reader = token("key_prefix '' { policy = 'list' }").secretId();
        put("k", "current");

        String diff = ", 'Diff': true, 'Since': '" + saved.index() + "', 'Until': '" + written + "'";
        assertThat(records(leader, ROOT, "'Kinds': ['key']" + diff))
                .extracting(record -> record.after() != null)
                .containsExactly(true);
        assertThat(records(leader, reader, "'Kinds': ['key']" + diff))
                .extracting(record -> record.after() != null)
                .containsExactly(false);
        assertThat(records(leader, reader, "'Kinds': ['key']"))
                .extracting(record -> record.after() != null)
                .containsExactly(true, false);
    }

    @Test
    void aBlockingListWaitsForTheNextRecord() {
        long seen = put("k", "1");
        String members = "'Limit': 9, 'OldestFirst': true, 'Since': '" + seen + "', 'MinQueryIndex': " + seen;
        TestServer.Call<IndexedHistory> timedOut =
                start(leader, HistoryMethods.LIST, ROOT, members + ", 'MaxQueryTime': 1000000000");
        TestServer.Call<IndexedHistory> woken = start(leader, HistoryMethods.LIST, ROOT, members);
        leader.advance(Duration.ofSeconds(2));
        assertThat(timedOut.value().records()).isEmpty();
        assertThat(woken.isDone()).isFalse();
        long written = put("k", "2");
        assertThat(woken.value().records()).extracting(HistoryRecord::index).containsExactly(written);
    }

    @Test
    void aServerThatInstallsASnapshotCopiesItsPeersRecordsWithoutErasedValues() {
        for (int write = 0; write < 30; write++) {
            put("k/" + write % 7, write + "x".repeat(50_000));
        }
        key("delete-tree", "k/", "", "");
        TestServer late = cluster.start(2);
        asRoot(HistoryMethods.ERASE, "'Names': {'Name': 'k/3'}");
        late.close();
        put("k/0", "missed");
        leader.node.consensus().takeSnapshot().whenDone(_ -> {});
        TestServer replacement = cluster.start(2);
        put("k/0", "new");
        leader.advance(Duration.ofSeconds(11));
        String all = "'Since': '0', 'Kinds': ['key', 'node', 'token', 'leader']";

        assertThat(records(replacement, ROOT, all)).hasSizeGreaterThan(40).isEqualTo(records(leader, ROOT, all));
    }

    @Test
    void onlyAPeerThatConfirmsTheRequestGetsACopy() {
        put("k", "secret");
        for (String server : List.of(TestCluster.id(1), TestCluster.id(2), "stranger")) {
            assertThat(leader.rejection(
                            HistoryMethods.COPY, new JournalCopyRequest(server, "guess", 0, 0, index(), "", true)))
                    .contains("Permission denied");
        }
    }
}
