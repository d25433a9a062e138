package dev.praetor.server.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.heartbeat.HeartbeatResponse;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.HeartbeatMethods;
import dev.praetor.server.TestServer;
import dev.praetor.state.catalog.CatalogReads;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HeartbeatPermissionsTest {

    private static final String DB_ID = "00000000-0000-0000-0000-000000000001";
    private static final String OTHER_ID = "00000000-0000-0000-0000-000000000002";

    private final AclServer acls = new AclServer();

    @BeforeEach
    void registerDatabase() {
        acls.asRoot(CatalogMethods.REGISTER, "'Node': 'db', 'Address': '10.0.0.1', 'ID': '" + DB_ID + "'");
    }

    @AfterEach
    void close() {
        acls.close();
    }

    private TestServer.Call<HeartbeatResponse> heartbeat(String rules, String name, String id) {
        TestServer.Call<HeartbeatResponse> call = acls.start(
                HeartbeatMethods.HEARTBEAT,
                acls.secret(rules),
                "'Datacenter': 'dc1', 'ProcessSecret': 'secret', 'AdmittedIndex': 1, 'Agent': {'Name': '" + name
                        + "', 'ID': '" + id + "', 'Address': '10.0.0.2'}");
        acls.server.advance(Duration.ofSeconds(2));
        return call;
    }

    @Test
    void anotherNodesIdNeedsPermissionOnThatNode() {
        assertThat(heartbeat("node 'web' { policy = 'write' }", "web", DB_ID).error())
                .contains("Permission denied");
        assertThat(CatalogReads.nodeById(acls.state(), DB_ID).node()).isEqualTo("db");

        heartbeat("node 'web' { policy = 'write' } node 'db' { policy = 'write' }", "web", DB_ID);
        assertThat(CatalogReads.nodeById(acls.state(), DB_ID).node()).isEqualTo("web");
    }

    @Test
    void anotherSpellingNeedsPermissionOnTheStoredName() {
        assertThat(heartbeat("node 'DB' { policy = 'write' }", "DB", OTHER_ID).error())
                .contains("Permission denied");
        assertThat(CatalogReads.node(acls.state(), "db").id()).isEqualTo(DB_ID);
    }
}
