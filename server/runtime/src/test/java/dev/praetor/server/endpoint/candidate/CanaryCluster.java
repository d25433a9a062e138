package dev.praetor.server.endpoint.candidate;

import dev.praetor.base.Bytes;
import dev.praetor.model.candidate.Canary;
import dev.praetor.model.candidate.Candidate;
import dev.praetor.model.candidate.CandidateSync;
import dev.praetor.model.candidate.CandidateUpdate;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.kv.IndexedDirEntries;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.kv.SyncChanges;
import dev.praetor.model.kv.SyncEntry;
import dev.praetor.model.kv.SyncRequest;
import dev.praetor.model.report.ConfigReport;
import dev.praetor.model.report.InstanceReport;
import dev.praetor.model.report.ReportWrite;
import dev.praetor.model.request.KeyRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.protocol.CandidateMethods;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.ConfigReportMethods;
import dev.praetor.protocol.KvMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.server.TestCluster;
import dev.praetor.server.TestServer;
import dev.praetor.server.TestServer.Call;
import dev.praetor.state.StateSnapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Three in-memory servers with ACLs, the keys {@code edge/a} and {@code edge/b}, and their followers e1 and e2. */
final class CanaryCluster implements AutoCloseable {

    static final String ROOT = "aaaaaaaa-0000-4000-8000-000000000001";
    static final WriteRequest AS_ROOT = new WriteRequest(ROOT);
    static final String ID = id(0);
    static final String STORED = "none: edge/a=1 edge/b=1";
    static final String TRIED = ID + ": edge/a=2 edge/c=3";

    /** Changes a, deletes b and creates c. */
    static final CandidateSync CHANGE = request(ID, "edge", List.of("e1"), "edge/c=3", "edge/b", "edge/a=2");

    final TestCluster servers = new TestCluster(3);
    private final List<TestServer> members;

    CanaryCluster() {
        servers.acl = new AclSettings(
                true, false, "extend-cache", false, ROOT, UnaryOperator.identity(), Duration.ofMinutes(1));
        members = List.of(servers.start(0), servers.start(1), servers.start(2));
        advance(2);
        write("set", "edge/a", "1");
        write("set", "edge/b", "1");
        follow("e1", "edge/");
        follow("e2", "edge/");
    }

    static String id(int number) {
        return new UUID(0, number).toString();
    }

    /** Each change is {@code KEY=VALUE}, or a key to delete. */
    static CandidateSync request(String id, String prefix, List<String> canaries, String... changes) {
        List<SyncEntry> set = new ArrayList<>();
        List<Bytes> delete = new ArrayList<>();
        for (String change : changes) {
            String[] parts = change.split("=", 2);
            if (parts.length == 1) {
                delete.add(Bytes.of(change));
            } else {
                set.add(new SyncEntry(Bytes.of(parts[0]), Bytes.of(parts[1]), 0));
            }
        }
        return new CandidateSync(
                id,
                canaries.stream().map(canary -> new Canary("n", canary)).toList(),
                new SyncRequest(
                        "", Bytes.of(prefix), new SyncChanges(set, delete), false, 0, false, false, "4f2a", AS_ROOT));
    }

    static String text(Call<IndexedDirEntries> read) {
        return read.value().candidate() + ":"
                + Objects.requireNonNull(read.value().entries()).stream()
                        .map(entry -> " " + entry.key().utf8() + "="
                                + Objects.requireNonNull(entry.value()).utf8())
                        .collect(Collectors.joining());
    }

    TestServer leader() {
        return members.stream()
                .filter(member -> member.node.consensus().leadership().leading())
                .toList()
                .getLast();
    }

    StateSnapshot state() {
        return leader().node.consensus().snapshot();
    }

    void advance(int seconds) {
        servers.timers.advance(Duration.ofSeconds(seconds));
    }

    /** Sends a request whose JSON members are in single quotes. */
    <Q, R> R call(Method<Q, R> method, String fields) {
        byte[] json = Bytes.of(("{'Token': '" + ROOT + "', " + fields + "}").replace('\'', '"'))
                .array();
        return leader().call(
                        method,
                        JsonReader.decode(
                                json,
                                method.requestCodec(),
                                JsonMode.STRICT,
                                method.requestCodec().zero()));
    }

    void write(String operation, String key, String value) {
        DirEntry entry =
                new DirEntryBuilder().key(Bytes.of(key)).value(Bytes.of(value)).build();
        leader().call(KvMethods.APPLY, new KVSRequest("", operation, entry, AS_ROOT));
    }

    void follow(String instance, String prefix) {
        call(
                CatalogMethods.REGISTER,
                "'Node': 'n', 'Address': '127.0.0.1', 'Service': {'Service': 'edge', 'ID': '" + instance + "'}");
        report(instance, prefix, ConfigReport.APPLIED, Candidate.NONE);
    }

    /** Reports on the latest index, and returns the listed report. */
    InstanceReport report(String instance, String prefix, String status, String candidate) {
        ConfigReport report = new ConfigReport("n", instance, prefix, state().index(), status, "", candidate);
        leader().call(ConfigReportMethods.APPLY, new ReportWrite("", report, false, AS_ROOT));
        return reports("'Node': 'n', 'ServiceID': '" + instance + "'").getFirst();
    }

    List<InstanceReport> reports(String fields) {
        return Objects.requireNonNull(call(ConfigReportMethods.LIST, fields).reports());
    }

    Call<IndexedDirEntries> read(String instance, String prefix, String token, long index) {
        QueryOptions options =
                new QueryOptionsBuilder().token(token).minQueryIndex(index).build();
        return leader().start(KvMethods.LIST, new KeyRequest("", Bytes.of(prefix), options, "n", instance));
    }

    Call<IndexedDirEntries> read(String instance) {
        return read(instance, "edge/", ROOT, 0);
    }

    /** Starts a blocking query for the instance's next version. */
    Call<IndexedDirEntries> watch(String instance) {
        return read(instance, "edge/", ROOT, read(instance).value().meta().index());
    }

    Call<Candidate> start(CandidateSync request) {
        return leader().start(CandidateMethods.START, request);
    }

    Call<Boolean> store(CandidateSync request) {
        return leader().start(CandidateMethods.STORE, request);
    }

    Call<Candidate> renew() {
        return leader().start(CandidateMethods.UPDATE, new CandidateUpdate("", ID, false, "", AS_ROOT));
    }

    Candidate cancel(String id) {
        return leader().call(CandidateMethods.UPDATE, new CandidateUpdate("", id, true, "", AS_ROOT));
    }

    @Override
    public void close() {
        servers.close();
    }
}
