package dev.praetor.interop.migration;

import static dev.praetor.interop.migration.MigratingDatacenter.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Ports;
import dev.praetor.interop.agent.Prerequisites;
import dev.praetor.interop.agent.RealConsul;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Consul's client agents have their certificates from the mesh CA of a datacenter that is taken over. */
@Tag("consul")
@Timeout(600)
final class EnrolledTakeoverTest {
    @TempDir
    private Path directory;

    @Test
    void keepsAutoEncryptWorking() throws Exception {
        try (MigratingDatacenter datacenter = new MigratingDatacenter(directory)) {
            takeOver(datacenter, 5, datacenter::startAutoEncryptClient);
        }
    }

    @Test
    void keepsAutoEncryptWorkingWithAVaultCa() throws Exception {
        RealConsul.require();
        String binary = System.getenv().getOrDefault("VAULT_BINARY", "");
        Prerequisites.assume(!binary.isEmpty(), "VAULT_BINARY is not set");
        String address = "127.0.0.1:" + Ports.free(2).getFirst();
        Path log = directory.resolve("vault.log");
        Process vault = new ProcessBuilder(
                        binary,
                        "server",
                        "-dev",
                        "-dev-no-store-token",
                        "-dev-root-token-id=root",
                        "-dev-listen-address=" + address)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try (MigratingDatacenter datacenter = new MigratingDatacenter(directory, "dc1", """
            connect {
              ca_provider = "vault"
              ca_config { address = "http://%s", token = "root", root_pki_path = "root", intermediate_pki_path = "leaves" }
            }
            """.formatted(address))) {
            eventually(() -> assertThat(log).content().contains("Root Token"));
            takeOver(datacenter, 1, datacenter::startAutoEncryptClient);
        } finally {
            vault.destroyForcibly().waitFor();
        }
    }

    @Test
    void keepsAutoConfigWorking() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2048);
        KeyPair issuer = generator.generateKeyPair();
        String token = introToken(issuer);
        try (MigratingDatacenter datacenter = new MigratingDatacenter(directory, "dc1", """
            auto_config { authorization { enabled = true, static {
              jwt_validation_pub_keys = ["-----BEGIN PUBLIC KEY-----\\n%s\\n-----END PUBLIC KEY-----"]
            } } }
            """.formatted(
                        Base64.getEncoder().encodeToString(issuer.getPublic().getEncoded())))) {
            takeOver(datacenter, 1, server -> datacenter.startClient("""
                auto_config { enabled = true, intro_token = "%s", server_addresses = ["%s"] }
                """.formatted(token, server.address("server"))));
        }
    }

    private static String introToken(KeyPair issuer) throws GeneralSecurityException {
        Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
        long now = Instant.now().getEpochSecond();
        String signed = base64.encodeToString("{\"alg\":\"RS256\"}".getBytes(UTF_8)) + "."
                + base64.encodeToString(
                        "{\"nbf\":%d,\"exp\":%d}".formatted(now, now + 3600).getBytes(UTF_8));
        Signature signature = Signature.getInstance("SHA256withRSA");
        signature.initSign(issuer.getPrivate());
        signature.update(signed.getBytes(UTF_8));
        return signed + "." + base64.encodeToString(signature.sign());
    }

    /** Enrolls a client at each stage, through the cluster that is not in charge, and keeps using all of them. */
    private static void takeOver(MigratingDatacenter datacenter, int servers, UnaryOperator<Machine> enrollAt)
            throws Exception {
        Machine consul = datacenter.startConsul(servers).getFirst();
        Machine praetor = datacenter.startStandbys(1).getFirst();
        String root = Machine.field(consul.get("/v1/connect/ca/roots"), "ActiveRootID");
        List<Machine> clients = new ArrayList<>();
        datacenter.checkEachStage((stage, server) -> {
            clients.add(enrollAt.apply(stage.equals("active") ? consul : praetor));
            for (Machine client : clients) {
                client.put("/v1/kv/stage", stage + client.name());
                assertThat(server.get("/v1/kv/stage?raw")).isEqualTo(stage + client.name());
                client.put("/v1/agent/service/register", "{\"Name\": \"web\", \"Tags\": [\"stage-" + stage + "\"]}");
                // A cached read uses a gRPC stream.
                eventually(() ->
                        assertThat(client.get("/v1/health/service/web?cached")).contains("stage-" + stage));
            }
            assertThat(Machine.field(server.get("/v1/connect/ca/roots"), "ActiveRootID"))
                    .isEqualTo(root);
        });
        assertThat(praetor.log()).doesNotContain("failed to verify certificate");
    }
}
