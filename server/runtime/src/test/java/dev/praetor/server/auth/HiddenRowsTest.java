package dev.praetor.server.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.protocol.InternalMethods;
import dev.praetor.protocol.KvMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.PraetorMethods;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Reads reveal nothing about rows that they must not return. */
class HiddenRowsTest {

    private final AclServer acl = new AclServer();

    @AfterEach
    void close() {
        acl.close();
    }

    @BeforeEach
    void register() {
        acl.asRoot(CatalogMethods.REGISTER, """
            'Node': 'vault', 'Address': '10.0.0.1', 'NodeMeta': {'rack': 'r7'},
            'Service': {'Service': 'db', 'Address': '10.0.0.9'},
            'Check': {'CheckID': 'up', 'ServiceID': 'db', 'Status': 'passing'}
            """);
    }

    @Test
    void nodeMetaFilterDoesNotProbeHiddenNodes() {
        String secret = acl.secret("service_prefix '' { policy = 'read' }");
        for (String guess : List.of("r7", "r8")) {
            String filter = "'NodeMetaFilters': {'rack': '" + guess + "'}";
            List<QueryMeta> responses = List.of(
                    acl.call(CatalogMethods.LIST_NODES, secret, filter).meta(),
                    acl.call(CatalogMethods.LIST_SERVICES, secret, filter).meta(),
                    acl.call(HealthMethods.CHECKS_IN_STATE, secret, filter + ", 'State': 'any'")
                            .meta(),
                    acl.call(HealthMethods.SERVICE_CHECKS, secret, filter + ", 'ServiceName': 'db'")
                            .meta());
            assertThat(responses).as(guess).allMatch(QueryMeta::resultsFilteredByAcls);
        }
    }

    @Test
    void searchIsFlaggedByPermissionsAlone() {
        String partialAccess = acl.secret("key_prefix 'app/' { policy = 'read' }");
        String fullAccess = acl.secret("key_prefix '' { policy = 'read' }");
        String search = "'Text': 'x', 'In': ['keys'], 'Limit': 9";
        assertThat(acl.call(PraetorMethods.SEARCH, partialAccess, search).meta().resultsFilteredByAcls())
                .isTrue();
        acl.asRoot(KvMethods.APPLY, "'Op': 'set', 'DirEnt': {'Key': 'secret'}");
        assertThat(acl.call(PraetorMethods.SEARCH, partialAccess, search).meta().resultsFilteredByAcls())
                .isTrue();
        assertThat(acl.call(PraetorMethods.SEARCH, fullAccess, search).meta().resultsFilteredByAcls())
                .isFalse();
    }

    @Test
    void readsOfAPeerReturnNoLocalRows() {
        assertOnlyLocal(CatalogMethods.LIST_NODES, "'Datacenter': ''");
        assertOnlyLocal(CatalogMethods.LIST_SERVICES, "'Datacenter': ''");
        assertOnlyLocal(CatalogMethods.SERVICE_NODES, "'ServiceName': 'db'");
        assertOnlyLocal(CatalogMethods.SERVICE_NODES, "'ServiceAddress': '10.0.0.9'");
        assertOnlyLocal(CatalogMethods.NODE_SERVICES, "'Node': 'vault'");
        assertOnlyLocal(CatalogMethods.NODE_SERVICE_LIST, "'Node': 'vault'");
        assertOnlyLocal(HealthMethods.SERVICE_NODES, "'ServiceName': 'db'");
        assertOnlyLocal(HealthMethods.SERVICE_CHECKS, "'ServiceName': 'db'");
        assertOnlyLocal(HealthMethods.NODE_CHECKS, "'Node': 'vault'");
        assertOnlyLocal(HealthMethods.CHECKS_IN_STATE, "'State': 'any'");
        assertOnlyLocal(InternalMethods.NODE_INFO, "'Node': 'vault'");
        assertOnlyLocal(InternalMethods.NODE_DUMP, "'Datacenter': ''");
    }

    private <Q, R> void assertOnlyLocal(Method<Q, R> method, String request) {
        assertThat(json(method, request)).as(method.name()).containsAnyOf("\"vault\"", "\"db\"");
        assertThat(json(method, request + ", 'PeerName': 'other'"))
                .as(method.name())
                .doesNotContain("\"vault\"", "\"db\"");
    }

    private <Q, R> String json(Method<Q, R> method, String request) {
        return new String(JsonWriter.encode(acl.asRoot(method, request), method.replyCodec()), StandardCharsets.UTF_8);
    }
}
