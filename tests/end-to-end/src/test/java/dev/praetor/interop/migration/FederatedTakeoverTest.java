package dev.praetor.interop.migration;

import static dev.praetor.interop.migration.MigratingDatacenter.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One of two federated Consul datacenters is taken over. */
@Tag("consul")
@Timeout(600)
final class FederatedTakeoverTest {
    private static final String FEDERATED = "primary_datacenter = \"dc1\"\n";
    private static final String NO_ENROLLMENT = "auto_encrypt { allow_tls = false }\n";

    @TempDir
    private Path directory;

    @Test
    void takesOverThePrimary() throws Exception {
        takeOver(true, true);
    }

    @Test
    void takesOverASecondary() throws Exception {
        takeOver(false, true);
    }

    @Test
    void takesOverASecondaryWithoutTokenReplication() throws Exception {
        takeOver(false, false);
    }

    @Test
    void refusesASecondaryWithAutoEncrypt() {
        try (MigratingDatacenter dc1 = new MigratingDatacenter(directory, "dc1", FEDERATED);
                MigratingDatacenter dc2 =
                        secondaryOf(dc1.startConsul(1).getFirst(), "auto_encrypt { allow_tls = true }")) {
            dc2.startConsul(1);
            dc2.startStandbys(1);
            dc2.assertRefused("auto_encrypt and auto_config certificates");
        }
    }

    private MigratingDatacenter secondaryOf(Machine primary, String config) {
        return new MigratingDatacenter(
                directory,
                "dc2",
                FEDERATED + "retry_join_wan = [\"%s\"]\n%s".formatted(primary.address("serf_wan"), config));
    }

    private void takeOver(boolean primary, boolean replicateTokens) throws Exception {
        try (MigratingDatacenter dc1 = new MigratingDatacenter(directory, "dc1", FEDERATED)) {
            Machine first = dc1.startConsul(1).getFirst();
            try (MigratingDatacenter dc2 =
                    secondaryOf(first, NO_ENROLLMENT + "acl { enable_token_replication = " + replicateTokens + " }")) {
                Machine second = dc2.startConsul(1).getFirst();
                MigratingDatacenter moved = primary ? dc1 : dc2;
                Machine praetor = moved.startStandbys(1).getFirst();
                Machine inPrimary = primary ? praetor : first;
                Machine inSecondary = primary ? second : praetor;
                String root = activeRoot(first);
                moved.checkEachStage((stage, _) -> assertFederated(stage, inPrimary, inSecondary, root));

                inPrimary.put("/v1/connect/ca/configuration", """
                    {"Provider": "consul", "Config": {"PrivateKeyType": "ec", "PrivateKeyBits": 384}}\
                    """);
                assertThat(activeRoot(inPrimary)).isNotEqualTo(root);
                assertFederated("rotated", inPrimary, inSecondary, activeRoot(inPrimary));
            }
        }
    }

    private static String activeRoot(Machine server) {
        return Machine.field(server.get("/v1/connect/ca/roots"), "ActiveRootID");
    }

    private static void assertFederated(String stage, Machine primary, Machine secondary, String root) {
        primary.put("/v1/kv/stage?dc=dc2", stage);
        secondary.put("/v1/kv/stage?dc=dc1", stage);
        secondary.put("/v1/acl/policy", "{\"Name\": \"policy-" + stage + "\"}");
        secondary.put("/v1/acl/token", "{\"Description\": \"token-" + stage + "\"}");
        secondary.put("/v1/config", "{\"Kind\": \"service-defaults\", \"Name\": \"" + stage + "\"}");
        for (Machine server : List.of(primary, secondary)) {
            assertThat(server.get("/v1/kv/stage?raw")).isEqualTo(stage);
            eventually(() -> {
                assertThat(server.get("/v1/acl/policies")).contains("policy-" + stage);
                assertThat(server.get("/v1/acl/tokens")).contains("token-" + stage);
                assertThat(server.get("/v1/config/service-defaults")).contains(stage);
                assertThat(activeRoot(server)).as(stage).isEqualTo(root);
                assertThat(server.get("/v1/agent/connect/ca/leaf/" + stage)).contains("BEGIN CERTIFICATE");
            });
        }
    }
}
