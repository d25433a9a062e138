package dev.praetor.server.admission;

import static dev.praetor.server.TestEntries.entry;
import static dev.praetor.server.admission.AdmissionCluster.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBuilder;
import dev.praetor.model.acl.ACLTokenSetRequest;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.kv.ExpiringKeyRequest;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.ConfigMethods;
import dev.praetor.protocol.KvMethods;
import dev.praetor.protocol.SessionMethods;
import dev.praetor.server.TestFailures;
import dev.praetor.server.TestServer;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.config.FindEntries;
import dev.praetor.state.kv.KeyReads;
import dev.praetor.state.session.GetSession;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Leader tasks in a store whose general reserve is full too. */
class FullStoreTasksTest {
    private static final WriteRequest AS_ROOT = new WriteRequest(ROOT);

    private final AdmissionCluster cluster = new AdmissionCluster();
    private final TestServer leader = cluster.leader;

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void expiryNeedsNoRoom() {
        cluster.register(ROOT, "'Check': {'CheckID': 'c', 'Status': 'passing'}").value();
        String session = cluster.start(
                        SessionMethods.APPLY, ROOT, "'Op': 'create', 'Session': {'Node': 'n', 'TTL': '30s'}")
                .value();
        ACLToken token = leader.call(
                AclMethods.TOKEN_SET,
                new ACLTokenSetRequest(
                        new ACLTokenBuilder()
                                .expirationTtl(Duration.ofMinutes(1))
                                .build(),
                        true,
                        "",
                        AS_ROOT));
        DirEntry key = new DirEntryBuilder().key(Bytes.of("lease")).build();
        leader.call(KvMethods.SET_EXPIRING, new ExpiringKeyRequest("", key, false, Duration.ofMinutes(1), AS_ROOT));
        TestFailures.fillStore(cluster.servers, leader);

        leader.advance(Duration.ofMinutes(2));
        assertThat(new GetSession(session).run(cluster.state()).value()).isNull();
        assertThat(cluster.state().table(AclTables.TOKENS).rows().get(AclTables.key(token.accessorId())))
                .isNull();
        assertThat(KeyReads.get(cluster.state(), key.key())).isNull();

        leader.advance(Duration.ofMinutes(20));
        assertThat(leader.tombstones()).isZero();
    }

    @Test
    void aRouteWhoseStatusDoesNotFitIsNamedAndHoldsUpNoUnbinding() {
        String route = "'Parents': [{'Name': 'edge'}], 'Services': [{'Name': 'db'}]";
        write(entry("api-gateway", "edge", "'Listeners': [{'Name': 'main', 'Port': 80, 'Protocol': 'tcp'}]"));
        write(entry("tcp-route", "old", route));
        assertThat(FindEntries.get(cluster.state(), "bound-api-gateway", "edge"))
                .asString()
                .contains("name=old");
        String parents = IntStream.range(0, 1000)
                .mapToObj(number -> "{'Name': 'absent" + number + "'}")
                .collect(Collectors.joining(","));
        TestFailures.fillStore(cluster.servers, leader);
        cluster.key("delete", "fill/0", "").value();
        cluster.key("delete", "fill/1", "").value();
        cluster.key("delete", "fill/2", "").value();
        write(entry("tcp-route", "wide", "'Parents': [" + parents + "], 'Services': [{'Name': 'db'}]"));

        leader.advance(Duration.ofMinutes(1));
        assertThat(TestFailures.of(leader)).singleElement().asString().contains("tcp-route \"wide\"", "quota exceeded");
        leader.call(
                ConfigMethods.DELETE,
                new ConfigEntryRequest("", ConfigEntryRequest.DELETE, entry("tcp-route", "old", route), AS_ROOT));
        assertThat(FindEntries.get(cluster.state(), "bound-api-gateway", "edge"))
                .asString()
                .doesNotContain("name=old");

        TestFailures.limitStore(cluster.servers, 4);
        leader.advance(Duration.ofSeconds(30));
        assertThat(TestFailures.of(leader)).isEmpty();
    }

    private void write(ConfigEntry entry) {
        leader.call(ConfigMethods.APPLY, new ConfigEntryRequest("", ConfigEntryRequest.UPSERT, entry, AS_ROOT));
    }
}
