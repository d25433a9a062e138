package dev.praetor.interop.migration;

import static dev.praetor.interop.migration.MigratingDatacenter.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.RealConsul;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Checks the preflight against a real Consul, and migrates the less common setups that it allows. */
@Tag("consul")
final class PreflightWithConsulTest {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    void warnsAndThenRefusesEvenWithForce() {
        try (MigratingDatacenter datacenter = new MigratingDatacenter(directory)) {
            Machine consul = datacenter.startConsul(1).getFirst();
            Machine standby = datacenter.startStandbys(1).getFirst();
            consul.put("/v1/session/create", "{}");
            eventually(() -> consul.call("POST", "/v1/peering/token", "{\"PeerName\": \"other\"}"));
            registerGateway(consul, "{}");
            assertThat(check(consul, 1)).contains("Sessions on dc1-consul1", "servers: other", "Dataplanes on pod");
            if (RealConsul.require().hasJwtProviders()) {
                consul.put("/v1/config", """
                    {"Kind": "jwt-provider", "Name": "idp", "JSONWebKeySet": {"Local": {"JWKS": "e30="}}}
                    """);
                consul.put("/v1/config", """
                    {"Kind": "service-intentions", "Name": "api", "JWT": {"Providers": [{"Name": "idp"}]},
                     "Sources": [{"Name": "web", "Action": "allow"}]}
                    """);
                assertThat(check(consul, 1)).contains("Intentions for api");
            }

            registerGateway(consul, "{\"consul-wan-federation\": \"1\"}");
            eventually(() -> assertThat(check(consul, 2)).contains("fail  federation"));
            HttpResponse<String> refused = standby.send("PUT", "/v1/praetor/migration/run", "{\"Force\": true}");
            assertThat(refused.statusCode()).isEqualTo(409);
            assertThat(refused.body()).contains("through mesh gateways");
            assertThat(consul.isLeader()).isTrue();
        }
    }

    @Test
    void aWeakerStandbyStopsAndADifferentOneIsRefused() {
        try (MigratingDatacenter datacenter = new MigratingDatacenter(directory)) {
            Machine consul = datacenter.startConsul(1).getFirst();
            Machine standby = datacenter.startStandbys(1).getFirst();
            standby.kill();
            standby.configure("acl { default_policy = \"allow\" }").start();
            eventually(() -> assertThat(standby.isRunning()).isFalse());
            assertThat(standby.log()).contains("this standby stops, because acl.default_policy is \"deny\"");

            consul.kill();
            consul.configure("acl { default_policy = \"allow\" } session_ttl_min = \"5s\"")
                    .start();
            standby.start();
            eventually(() -> assertThatThrownBy(() -> datacenter.migrate("run"))
                    .hasMessageContaining("session_ttl_min is \"5s\" on dc1-consul1"));

            standby.kill();
            standby.configure("session_ttl_min = \"5s\"").start();
            eventually(() -> datacenter.migrate("run"));
        }
    }

    @Test
    void migratesWithAPraetorClientAndWithoutAclsOrTls() {
        String plain = """
            acl { enabled = false }
            auto_encrypt { allow_tls = false }
            ports { grpc_tls = -1 }
            tls {
              defaults { ca_file = "", cert_file = "", key_file = "", verify_outgoing = false }
              internal_rpc { verify_incoming = false, verify_server_hostname = false }
            }
            """;
        try (MigratingDatacenter datacenter = new MigratingDatacenter(directory, "dc1", plain)) {
            datacenter.startConsul(1);
            List<Machine> clients = List.of(datacenter.startPraetorClient(plain));
            Machine standby = datacenter.startStandbys(1).getFirst();
            assertThat(standby.get("/v1/agent/members")).doesNotContain("use_tls");
            datacenter.assertReady(clients.getFirst());
            try (KeyWriters writers = new KeyWriters(clients)) {
                for (String direction : List.of("run", "back")) {
                    datacenter.migrate(direction);
                    writers.verify(clients);
                }
            }
        }
    }

    @Test
    void migratesFiveServersWithoutAMesh() {
        try (MigratingDatacenter datacenter = new MigratingDatacenter(
                directory,
                "dc1",
                "connect { enabled = false } peering { enabled = false } auto_encrypt { allow_tls = false }")) {
            List<Machine> consul = datacenter.startConsul(5);
            assertThat(datacenter.assertReady(consul.getFirst())).contains("no CA");
            Machine standby = datacenter.startStandbys(5).getFirst();
            try (KeyWriters writers = new KeyWriters(consul)) {
                datacenter.migrate("run");
                writers.verify(consul);
                awaitFollowers(standby, 5);
                datacenter.migrate("back");
                writers.verify(consul);
            }
        }
    }

    @Test
    void migratesTheVaultCa() throws IOException {
        RealConsul.require();
        try (Applications applications = new Applications(directory);
                MigratingDatacenter datacenter = new MigratingDatacenter(
                        directory, "dc1", """
                            connect {
                              ca_provider = "vault"
                              ca_config {
                                address = "http://127.0.0.1:%d", token = "%s"
                                root_pki_path = "root", intermediate_pki_path = "intermediate"
                              }
                            }
                            """.formatted(applications.startDevVault(), Machine.TOKEN))) {
            datacenter.startConsul(1);
            Machine client = datacenter.startClient();
            assertThat(datacenter.assertReady(client)).contains("CA provider vault");
            applications.startApi(client);
            applications.startCaller(client, "before");
            Machine standby = datacenter.startStandbys(1).getFirst();
            String root = activeRoot(standby);

            for (String direction : List.of("run", "back")) {
                datacenter.migrate(direction);
                applications.startCaller(client, "after-" + direction);
                assertThat(activeRoot(standby)).isEqualTo(root);
            }
        }
    }

    private static String activeRoot(Machine server) {
        return Machine.field(server.get("/v1/connect/ca/roots"), "ActiveRootID");
    }

    private static void awaitFollowers(Machine server, int count) {
        eventually(() -> assertThat(server.get("/v1/praetor/migration").split("\"Following\":true", -1))
                .hasSize(count + 1));
    }

    private static void registerGateway(Machine server, String meta) {
        server.put("/v1/catalog/register", """
            {"Node": "pod", "Address": "127.0.0.1",
             "Service": {"Kind": "mesh-gateway", "Service": "gateway", "Port": 1, "Meta": %s}}
            """.formatted(meta));
    }

    private String check(Machine agent, int exitCode) {
        ExternalProgram.Result result = ExternalProgram.runToExit(
                Duration.ofMinutes(1), directory, agent.environment(), List.of(Executable.path(), "migrate", "check"));
        assertThat(result.status()).as(result.output()).isEqualTo(exitCode);
        return result.output();
    }
}
