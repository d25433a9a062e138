package dev.praetor.server.admission;

import static dev.praetor.server.admission.AdmissionCluster.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntryBuilder;
import dev.praetor.model.history.NameFilter;
import dev.praetor.model.history.RollbackRequest;
import dev.praetor.model.history.RollbackResponse;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.ConfigMethods;
import dev.praetor.protocol.HistoryMethods;
import dev.praetor.protocol.QueryMethods;
import dev.praetor.protocol.SessionMethods;
import dev.praetor.protocol.TxnMethods;
import dev.praetor.server.TestServer.Call;
import dev.praetor.state.kv.KeyReads;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A write that arrives while another is in flight gets the outcome that it would get afterwards. */
class RacingWritesTest {

    private static final String DENIED = "Permission denied";
    private static final String NODE_ID = "'ID': 'bbbbbbbb-0000-4000-8000-000000000001'";
    private static final String DB = "'Service': {'ID': 'i', 'Service': 'db'}";
    private static final String WEB = "'Service': {'ID': 'i', 'Service': 'web'}";

    private final AdmissionCluster cluster = new AdmissionCluster();
    private final ACLToken token = cluster.limitedToken();
    private final String web = token.secretId();

    @BeforeEach
    void registerNode() {
        cluster.register(ROOT, NODE_ID).value();
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    /** Starts the second write before the first is applied. The first must succeed. */
    private <C extends Call<?>> C race(Supplier<Call<?>> first, Supplier<C> second) {
        cluster.servers.delay(0);
        Call<?> winner = first.get();
        C loser = second.get();
        assertThat(winner.isDone() || loser.isDone()).isFalse();
        cluster.servers.resume(0);
        winner.value();
        return loser;
    }

    private Call<?> node(String secret, String name, String members) {
        return cluster.start(
                CatalogMethods.REGISTER, secret, "'Node': '" + name + "', 'Address': '127.0.0.1', " + members);
    }

    @Test
    void registrationCannotReplaceAnotherService() {
        assertThat(race(() -> cluster.register(ROOT, DB), () -> cluster.register(web, WEB))
                        .error())
                .isEqualTo(DENIED);
    }

    @Test
    void permittedRegistrationSucceedsAfterWaiting() {
        assertThat(race(() -> cluster.register(ROOT, WEB), () -> cluster.register(web, WEB))
                        .failed())
                .isFalse();
    }

    @Test
    void deregistrationCannotRemoveAnotherService() {
        cluster.register(web, WEB).value();
        assertThat(race(
                                () -> cluster.register(ROOT, DB),
                                () -> cluster.start(CatalogMethods.DEREGISTER, web, "'Node': 'n', 'ServiceID': 'i'"))
                        .error())
                .startsWith(DENIED);
    }

    @Test
    void removalCannotRemoveAnotherService() {
        cluster.register(web, WEB).value();
        assertThat(race(
                                () -> cluster.register(ROOT, DB),
                                () -> cluster.start(CatalogMethods.REMOVE, web, "'Node': 'n', 'ServiceID': 'i'"))
                        .error())
                .startsWith(DENIED);
    }

    @Test
    void serviceCheckCannotReplaceANodeCheck() {
        assertThat(race(
                                () -> cluster.register(ROOT, "'Check': {'CheckID': 'c'}"),
                                () -> cluster.register(web, WEB + ", 'Check': {'CheckID': 'C', 'ServiceID': 'i'}"))
                        .error())
                .startsWith(DENIED);
    }

    @Test
    void registrationCannotRecreateARenamedNode() {
        assertThat(race(() -> node(ROOT, "renamed", NODE_ID), () -> cluster.register(web, WEB))
                        .error())
                .startsWith(DENIED);
    }

    @Test
    void registrationCannotRenameAnotherNode() {
        String id = NODE_ID.replace('b', 'c');
        assertThat(race(() -> node(ROOT, "db", id), () -> node(web, "web", id)).error())
                .startsWith(DENIED);
    }

    @Test
    void transactionCannotReplaceAnotherService() {
        String operations = "'Ops': [{'Service': {'Verb': 'set', 'Node': 'n', " + WEB + "}}]";
        assertThat(race(() -> cluster.register(ROOT, DB), () -> cluster.start(TxnMethods.APPLY, web, operations))
                        .value()
                        .errors())
                .singleElement()
                .asString()
                .contains(DENIED);
    }

    @Test
    void sessionCannotAttachToAnotherSpelling() {
        assertThat(race(
                                () -> node(ROOT, "WEB", DB),
                                () -> cluster.start(
                                        SessionMethods.APPLY, web, "'Op': 'create', 'Session': {'Node': 'web'}"))
                        .error())
                .startsWith(DENIED);
    }

    @Test
    void queryUpdateCannotReplaceARenamedQuery() {
        String id = query(ROOT, "create", "", "web").value();
        assertThat(race(() -> query(ROOT, "update", id, "db"), () -> query(web, "update", id, "web"))
                        .error())
                .startsWith(DENIED);
    }

    private Call<String> query(String secret, String operation, String id, String name) {
        return cluster.start(
                QueryMethods.APPLY,
                secret,
                "'Op': '%s', 'Query': {'ID': '%s', 'Name': '%s', 'Service': {'Service': 'web'}}"
                        .formatted(operation, id, name));
    }

    @Test
    void configEntryCannotReplaceAnotherSpelling() {
        assertThat(race(() -> defaults(ROOT, "WEB"), () -> defaults(web, "web")).error())
                .startsWith(DENIED);
    }

    private Call<?> defaults(String secret, String name) {
        ConfigEntry entry = new ServiceConfigEntryBuilder()
                .kind("service-defaults")
                .name(name)
                .build();
        return cluster.leader.start(
                ConfigMethods.APPLY,
                new ConfigEntryRequest("", ConfigEntryRequest.UPSERT, entry, new WriteRequest(secret)));
    }

    @Test
    void updateCannotBringBackADeletedToken() {
        String id = token.accessorId();
        assertThat(race(
                                () -> cluster.start(AclMethods.TOKEN_DELETE, ROOT, "'TokenID': '" + id + "'"),
                                () -> cluster.start(
                                        AclMethods.TOKEN_SET, ROOT, "'ACLToken': {'AccessorID': '" + id + "'}"))
                        .error())
                .startsWith("Cannot find token");
    }

    @Test
    void rollbackWithCasFailsAfterAWriteUnderItsPrefix() {
        assertThat(raceRollback("app/b", true).error()).contains("\"app/b\" changed at index");
    }

    @Test
    void rollbackWithCasIgnoresAWriteElsewhere() {
        assertThat(raceRollback("other", true).value().changed()).isEqualTo(1);
    }

    @Test
    void rollbackWithoutCasIsPlannedAgain() {
        assertThat(raceRollback("app/b", false).value().changed()).isEqualTo(2);
        assertThat(KeyReads.get(cluster.state(), Bytes.of("app/b"))).isNull();
    }

    private Call<RollbackResponse> raceRollback(String racingKey, boolean cas) {
        cluster.key("set", "app/a", "good").value();
        String good = Long.toString(cluster.state().index());
        cluster.key("set", "app/a", "bad").value();
        RollbackRequest request = new RollbackRequest(
                "",
                "key",
                new NameFilter(Bytes.of("app/"), true),
                good,
                cas,
                cluster.state().index(),
                new WriteRequest(ROOT));
        return race(
                () -> cluster.key("set", racingKey, "new"),
                () -> cluster.leader.start(HistoryMethods.ROLLBACK, request));
    }

    @Test
    void unrelatedWritesAreInFlightTogether() {
        cluster.servers.delay(0);
        cluster.register(web, WEB);
        cluster.register(web, WEB);
        cluster.register(web, "'Service': {'ID': 'j', 'Service': 'web'}");
        cluster.key("set", "a", "b");
        defaults(web, "web");

        assertThat(cluster.leader.node.consensus().stats().fsmPending())
                .as("all but the repeated registration")
                .isEqualTo(4);
        cluster.servers.resume(0);
    }
}
