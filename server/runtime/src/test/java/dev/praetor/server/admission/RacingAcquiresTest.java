package dev.praetor.server.admission;

import static dev.praetor.server.admission.AdmissionCluster.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.txn.TxnError;
import dev.praetor.model.txn.TxnKVOp;
import dev.praetor.model.txn.TxnOp;
import dev.praetor.model.txn.TxnOpCodec;
import dev.praetor.model.txn.TxnRequest;
import dev.praetor.model.txn.TxnResponse;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.KvMethods;
import dev.praetor.protocol.SessionMethods;
import dev.praetor.protocol.TxnMethods;
import dev.praetor.server.TestServer.Call;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An acquire respects a lock delay that a write in flight, or its own transaction, is about to start. */
class RacingAcquiresTest {

    private static final String NODE_ID = "'ID': 'bbbbbbbb-0000-4000-8000-000000000001'";
    private static final String DELAYED = "failed to lock key \"k\" due to lock delay";

    private final AdmissionCluster cluster = new AdmissionCluster();
    private String holder = "";
    private String contender = "";

    @BeforeEach
    void holdTheLock() {
        cluster.register(ROOT, NODE_ID + ", 'Service': {'Service': 'web'}, " + check("c", "passing"))
                .value();
        cluster.start(CatalogMethods.REGISTER, ROOT, "'Node': 'other', 'Address': '127.0.0.1'")
                .value();
        holder = session("'Node': 'n', 'Name': 'holder', 'TTL': '10s', 'NodeChecks': ['c']");
        contender = session("'Node': 'other'");
        assertThat(key("lock", "k", holder).value()).isTrue();
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"destroy", "transaction", "ttl", "failure", "check", "service", "node", "rename"})
    void acquireWaitsForTheEndOfTheHolder(String cause) {
        cluster.servers.delay(0);
        switch (cause) {
            case "destroy" -> destroy(holder);
            case "transaction" -> transaction(operation("'Session': {'Verb': 'delete', 'Session': {'ID': 'HOLDER'}}"));
            case "ttl" -> cluster.leader.advance(Duration.ofSeconds(20));
            case "failure" -> cluster.register(ROOT, check("c", "critical"));
            case "check" -> cluster.start(CatalogMethods.DEREGISTER, ROOT, "'Node': 'n', 'CheckID': 'c'");
            case "service" -> cluster.start(CatalogMethods.DEREGISTER, ROOT, "'Node': 'n', 'ServiceID': 'web'");
            case "node" -> cluster.start(CatalogMethods.DEREGISTER, ROOT, "'Node': 'n'");
            default -> cluster.start(CatalogMethods.REGISTER, ROOT, "'Node': 'm', 'Address': '127.0.0.1', " + NODE_ID);
        }
        assertAcquiresAreDelayed();
    }

    @Test
    void acquireWaitsForASessionThatTheHolderDependsOn() {
        cluster.register(ROOT, "'Check': {'CheckID': 's', 'Type': 'session', 'Definition': {'SessionName': 'holder'}}")
                .value();
        key("unlock", "k", holder).value();
        assertThat(key("lock", "k", session("'Node': 'n', 'NodeChecks': ['s']")).value())
                .isTrue();
        cluster.servers.delay(0);
        destroy(holder);
        assertAcquiresAreDelayed();
    }

    @ParameterizedTest
    @ValueSource(strings = {"unlock", "delete", "delete-tree"})
    void acquireFollowsAReleaseInFlight(String verb) {
        cluster.servers.delay(0);
        key(verb, "k", holder);
        destroy(holder);
        Call<Boolean> acquire = key("lock", "k", contender);
        cluster.servers.resume(0);
        assertThat(acquire.value()).isTrue();
    }

    @Test
    void acquireWaitsForAHolderThatIsStillInFlight() {
        key("unlock", "k", holder).value();
        cluster.servers.delay(0);
        key("lock", "k", holder);
        destroy(holder);
        assertAcquiresAreDelayed();
    }

    private void assertAcquiresAreDelayed() {
        Call<Boolean> acquire = key("lock", "k", contender);
        Call<TxnResponse> transaction = transaction(operation("lock", contender));
        cluster.servers.resume(0);
        assertThat(acquire.value()).isFalse();
        assertThat(transaction.value().errors()).containsExactly(new TxnError(0, DELAYED));
        cluster.leader.advance(Duration.ofSeconds(15));
        assertThat(key("lock", "k", contender).value()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'Session': {'Verb': 'delete', 'Session': {'ID': 'HOLDER'}}",
                "'Check': {'Verb': 'set', 'Check': {'Node': 'n', 'CheckID': 'c', 'Status': 'critical'}}",
                "'Service': {'Verb': 'delete', 'Node': 'n', 'Service': {'ID': 'web', 'Service': 'web'}}",
                "'Node': {'Verb': 'delete', 'Node': {'Node': 'n'}}"
            })
    void transactionThatEndsTheHolderLocksOnlyAfterARelease(String ending) {
        TxnOp lock = operation("lock", contender);
        assertThat(transaction(operation(ending), lock).value().errors()).containsExactly(new TxnError(1, DELAYED));
        assertThat(transaction(operation("unlock", holder), operation(ending), lock)
                        .value()
                        .errors())
                .isNull();
    }

    @Test
    void contendersAndUnrelatedWritesAreInFlightTogether() {
        String third = session("'Node': 'n'");
        String unrelated = session("'Node': 'n'");
        cluster.servers.delay(0);
        destroy(unrelated);
        key("lock", "k", contender);
        key("lock", "k", third);
        transaction(operation("lock", contender));
        key("lock", "a", contender);
        key("lock", "b", third);
        key("set", "k", "");
        key("delete-tree", "x", "");
        cluster.register(ROOT, check("d", "critical"));
        assertThat(cluster.leader.node.consensus().stats().fsmPending()).isEqualTo(9);
        cluster.servers.resume(0);
    }

    private static String check(String id, String status) {
        return "'Check': {'CheckID': '%s', 'ServiceID': 'web', 'Status': '%s'}".formatted(id, status);
    }

    private String session(String members) {
        return cluster.start(
                        SessionMethods.APPLY, ROOT, "'Op': 'create', 'Session': {'LockDelay': '15s', " + members + "}")
                .value();
    }

    private void destroy(String session) {
        cluster.start(SessionMethods.APPLY, ROOT, "'Op': 'destroy', 'Session': {'ID': '" + session + "'}");
    }

    private Call<Boolean> key(String verb, String key, String session) {
        return cluster.leader.start(
                KvMethods.APPLY, new KVSRequest("", verb, entry(key, session), new WriteRequest(ROOT)));
    }

    private Call<TxnResponse> transaction(TxnOp... operations) {
        return cluster.leader.start(TxnMethods.APPLY, new TxnRequest("", List.of(operations), new WriteRequest(ROOT)));
    }

    private TxnOp operation(String member) {
        String json = "{" + member.replace("HOLDER", holder).replace('\'', '"') + "}";
        return JsonReader.decode(json.getBytes(StandardCharsets.UTF_8), TxnOpCodec.INSTANCE, JsonMode.STRICT);
    }

    private static TxnOp operation(String verb, String session) {
        return new TxnOp(new TxnKVOp(verb, entry("k", session)), null, null, null, null);
    }

    private static DirEntry entry(String key, String session) {
        return new DirEntryBuilder().key(Bytes.of(key)).session(session).build();
    }
}
