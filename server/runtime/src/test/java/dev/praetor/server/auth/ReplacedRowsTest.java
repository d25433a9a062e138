package dev.praetor.server.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.txn.TxnError;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.CoordinateMethods;
import dev.praetor.protocol.InternalMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.PraetorMethods;
import dev.praetor.protocol.SessionMethods;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.session.GetSession;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A write needs permission on the stored rows that it replaces or deletes. */
class ReplacedRowsTest {

    private static final String NODE_ID = "aaaaaaaa-bbbb-4ccc-8ddd-eeeeeeeeeeee";
    private static final String WEB = "service 'web' { policy = 'write' }";
    private static final String DENIED = "Permission denied";

    private final AclServer acl = new AclServer();

    @AfterEach
    void close() {
        acl.close();
    }

    @BeforeEach
    void register() {
        acl.asRoot(CatalogMethods.REGISTER, """
            'ID': '%s', 'Node': 'vault', 'Address': '10.0.0.1', 'Service': {'ID': 'db1', 'Service': 'db'},
            'Checks': [{'CheckID': 'db-up', 'ServiceID': 'db1', 'Status': 'passing'},
                       {'CheckID': 'disk', 'Status': 'passing'}]
            """.formatted(NODE_ID));
        acl.asRoot(CatalogMethods.REGISTER, onVault("'Service': {'ID': 'web1', 'Service': 'web'}"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"set", "cas", "delete", "delete-cas"})
    void transactionCannotClaimAnotherServiceName(String verb) {
        String web = acl.secret(WEB);
        for (String id : List.of("db1", "DB1")) {
            assertDenied(web, service(verb, id, "web"));
        }
        for (String id : List.of("db-up", "DB-UP", "disk")) {
            assertDenied(web, check(verb, id, "web1"));
        }
    }

    @Test
    void transactionCannotAddACheckToAnotherService() {
        assertDenied(acl.secret(WEB), check("set", "new", "db1"));
    }

    @Test
    void checkIdDefaultsToItsNameBeforeItIsChecked() {
        assertDenied(acl.secret(WEB), check("set", "db-up", "web1").replace("CheckID", "Name"));
    }

    @Test
    void laterOperationsSeeEarlierOnes() {
        String web = acl.secret(WEB);
        assertThat(acl.txn(web, check("set", "up", "web2")).errors())
                .containsExactly(new TxnError(0, "Missing service registration"));
        assertThat(acl.txn(web, service("cas", "web2", "web"), check("set", "up", "web2"))
                        .errors())
                .isNull();

        String owner = acl.secret(WEB + " node 'vault' { policy = 'write' }");
        assertDenied(owner, service("set", "db1", "web"));
        assertThat(acl.txn(owner, node("delete", "vault", ""), node("set", "vault", ""), service("set", "db1", "web"))
                        .errors())
                .isNull();
        assertThat(CatalogReads.services(acl.state(), "vault"))
                .extracting(instance -> instance.service().service())
                .containsExactly("web");
    }

    @Test
    void failedCasDoesNotAuthorizeLaterOperations() {
        String owner = acl.secret(WEB + " node 'vault' { policy = 'write' }");
        List<?> before = catalog();
        assertThat(acl.txn(owner, node("delete-cas", "vault", ""), service("set", "db1", "web"))
                        .errors())
                .isNotEmpty();
        assertThat(catalog()).isEqualTo(before);
    }

    @Test
    void nodeIdNeedsPermissionOnItsHolder() {
        String ownNodeToken = acl.secret("node 'mine' { policy = 'write' }");
        for (String id : List.of(NODE_ID, NODE_ID.toUpperCase(Locale.ROOT))) {
            assertDenied(ownNodeToken, node("set", "mine", id));
            assertDenied(ownNodeToken, node("cas", "mine", id));
            assertDenied(
                    CatalogMethods.REGISTER, ownNodeToken, "'Node': 'mine', 'Address': '10.0.0.2', 'ID': '" + id + "'");
        }
        String both = acl.secret("node 'mine' { policy = 'write' } node 'vault' { policy = 'write' }");
        assertThat(acl.txn(both, node("set", "mine", NODE_ID)).errors()).isNull();
        assertThat(CatalogReads.node(acl.state(), "vault")).isNull();
    }

    @Test
    void registrationCannotTakeOverACheck() {
        String web = acl.secret(WEB);
        for (String id : List.of("db-up", "DB-UP", "disk")) {
            assertDenied(
                    CatalogMethods.REGISTER, web, onVault("'Check': {'CheckID': '" + id + "', 'ServiceID': 'web1'}"));
        }
        assertDenied(
                CatalogMethods.REGISTER,
                acl.secret("node 'vault' { policy = 'write' }"),
                onVault("'Check': {'CheckID': 'db-up'}"));
    }

    @Test
    void checkFollowsItsRenamedService() {
        acl.asRoot(CatalogMethods.REGISTER, onVault("'Service': {'ID': 'db1', 'Service': 'web'}"));
        assertDenied(
                CatalogMethods.DEREGISTER,
                acl.secret("service 'db' { policy = 'write' }"),
                "'Node': 'vault', 'CheckID': 'db-up'");
        assertThat(acl.txn(acl.secret(WEB), check("set", "db-up", "db1")).errors())
                .isNull();
    }

    @Test
    void letterCaseDoesNotBypassADenial() {
        String broadToken = acl.secret("""
            node_prefix '' { policy = 'write' } node 'vault' { policy = 'deny' }
            session_prefix '' { policy = 'write' } session 'vault' { policy = 'deny' }
            service_prefix '' { policy = 'write' } service 'db' { policy = 'deny' }
            """);
        assertDenied(CatalogMethods.DEREGISTER, broadToken, "'Node': 'VAULT'");
        assertDenied(CatalogMethods.DEREGISTER, broadToken, "'Node': 'VAULT', 'ServiceID': 'db1'");
        assertDenied(CatalogMethods.DEREGISTER, broadToken, "'Node': 'VAULT', 'CheckID': 'disk'");
        assertDenied(CatalogMethods.REGISTER, broadToken, "'Node': 'VAULT', 'Address': '10.6.6.6'");
        assertDenied(
                CatalogMethods.REGISTER,
                broadToken,
                "'Node': 'VAULT', 'SkipNodeUpdate': true, 'Check': {'CheckID': 'new'}");
        assertDenied(
                CatalogMethods.REGISTER,
                broadToken,
                "'Node': 'other', 'Address': '10.6.6.6', 'Service': {'Service': 'DB'}");
        assertDenied(SessionMethods.APPLY, broadToken, "'Op': 'create', 'Session': {'Node': 'VAULT'}");
        assertDenied(CoordinateMethods.UPDATE, broadToken, "'Node': 'VAULT', 'Coord': {'Vec': [0,0,0,0,0,0,0,0]}");
        assertDenied(PraetorMethods.EXPLAIN_LISTING, broadToken, "'Node': 'VAULT'");
        assertDenied(broadToken, node("delete", "VAULT", ""));
        assertDenied(broadToken, node("set", "VAULT", ""));
    }

    @Test
    void servicesThatAlreadyDifferOnlyInCaseKeepTheirOwners() {
        acl.asRoot(CatalogMethods.REGISTER, onVault("'Service': {'ID': 'a', 'Service': 'Web'}"));
        assertThat(acl.txn(acl.secret(WEB), service("set", "web2", "web")).errors())
                .isNull();
    }

    @Test
    void denialNamesStoredServiceOnlyIfReadable() {
        String takeover = service("set", "db1", "web");
        assertThat(acl.txn(acl.secret(WEB), takeover).errors().getFirst().what())
                .endsWith("'service:write' on the existing service that the request refers to");
        assertThat(acl.txn(acl.secret(WEB + " service 'db' { policy = 'read' }"), takeover)
                        .errors()
                        .getFirst()
                        .what())
                .endsWith("'service:write' on \"db\"");
    }

    @Test
    void deletingASessionInATransactionNeedsPermissionOnItsNode() {
        String id = acl.asRoot(SessionMethods.APPLY, "'Op': 'create', 'Session': {'Node': 'vault'}");
        String delete = "{'Session': {'Verb': 'delete', 'Session': {'ID': '" + id + "', 'Node': 'mine'}}}";
        assertDenied("", delete);
        assertDenied(acl.secret("session 'mine' { policy = 'write' }"), delete);
        assertThat(GetSession.find(acl.state(), id)).isNotNull();
        assertThat(acl.txn(acl.secret("session 'vault' { policy = 'write' }"), delete)
                        .errors())
                .isNull();
        assertThat(GetSession.find(acl.state(), id)).isNull();
    }

    @Test
    void deregisteringForAPeerLeavesLocalRows() {
        List<?> before = catalog();
        for (String target : List.of("", ", 'ServiceID': 'db1'", ", 'CheckID': 'disk'")) {
            acl.asRoot(CatalogMethods.DEREGISTER, "'PeerName': 'other', 'Node': 'vault'" + target);
        }
        assertThat(catalog()).isEqualTo(before);
    }

    private void assertDenied(String secret, String operation) {
        List<?> before = catalog();
        assertThat(acl.txn(secret, operation).errors())
                .as(operation)
                .singleElement()
                .satisfies(error -> assertThat(error.what()).startsWith(DENIED));
        assertThat(catalog()).isEqualTo(before);
    }

    private void assertDenied(Method<?, ?> method, String secret, String request) {
        List<?> before = catalog();
        assertThat(acl.start(method, secret, request).error()).as(request).startsWith(DENIED);
        assertThat(catalog()).isEqualTo(before);
    }

    private List<?> catalog() {
        return acl.asRoot(InternalMethods.NODE_DUMP, "").dump();
    }

    private static String onVault(String members) {
        return "'Node': 'vault', 'SkipNodeUpdate': true, " + members;
    }

    private static String node(String verb, String name, String id) {
        return "{'Node': {'Verb': '%s', 'Node': {'Node': '%s', 'ID': '%s', 'Address': '10.0.0.2'}}}"
                .formatted(verb, name, id);
    }

    private static String service(String verb, String id, String name) {
        return "{'Service': {'Verb': '%s', 'Node': 'vault', 'Service': {'ID': '%s', 'Service': '%s'}}}"
                .formatted(verb, id, name);
    }

    private static String check(String verb, String id, String serviceId) {
        return """
            {'Check': {'Verb': '%s', 'Check': {'Node': 'vault', 'CheckID': '%s', 'ServiceID': '%s', 'ServiceName': 'web'}}}
            """.formatted(verb, id, serviceId);
    }
}
