package dev.praetor.interop.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.tls.CertificateAuthority;
import dev.praetor.base.tls.EphemeralCa;
import dev.praetor.base.tls.Identity;
import dev.praetor.base.tls.PemText;
import dev.praetor.base.tls.TrustAll;
import dev.praetor.build.Ports;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.RealConsul;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code auto_encrypt} and {@code auto_config} between processes. Tests with Consul need {@code CONSUL_BINARY}. */
@Tag("slow")
final class EnrollmentTest {

    private static final String GOSSIP_KEY = "MDEyMzQ1Njc4OWFiY2RlZg==";
    private static final String ROOT_TOKEN = "root";

    private final EphemeralCa ca = new EphemeralCa("agents");
    private final KeyPair issuer = CertificateAuthority.newKeys();
    private final List<Integer> ports = Ports.free(3);
    private final int rpcPort = ports.get(0);
    private final int httpsPort = ports.get(1);
    private final int grpcPort = ports.get(2);

    @TempDir
    private Path directory;

    @Tag("consul")
    @ParameterizedTest
    @CsvSource({"praetor,praetor", "consul,praetor", "praetor,consul"})
    void autoEncryptIssuesACertificateAndReplacesItAfterARootRotation(String serverKind, String clientKind)
            throws Exception {
        String executable = executable(clientKind);
        try (TestAgent server = server(serverKind);
                TestAgent client = client(executable, """
                    encrypt = "%s"
                    retry_join = ["%s"]
                    auto_encrypt { tls = true  dns_san = ["client.localhost"] }
                    """.formatted(GOSSIP_KEY, server.lanAddress()))) {
            client.awaitLeader();
            assertRpcWorks(client, server);
            X509Certificate first = servedCertificate(httpsPort);
            assertThat(first.getSubjectAlternativeNames().toString())
                    .contains("/agent/client/dc/dc1/id/client", "client.localhost", "127.0.0.1");
            assertThat(servedCertificate(grpcPort)).isEqualTo(first);

            String rotation = """
                {"Provider": "consul", "Config": {"PrivateKeyType": "ec", "PrivateKeyBits": 384}}\
                """;
            assertThat(server.put("/v1/connect/ca/configuration?token=" + ROOT_TOKEN, rotation)
                            .statusCode())
                    .isEqualTo(200);
            await().until(() ->
                    !servedCertificate(httpsPort).getIssuerX500Principal().equals(first.getIssuerX500Principal()));
            assertRpcWorks(client, server);
        }
    }

    @Tag("consul")
    @ParameterizedTest
    @CsvSource({"praetor,praetor", "consul,praetor", "praetor,consul"})
    void autoConfigSuppliesEverythingAndSurvivesARestart(String serverKind, String clientKind) throws Exception {
        String executable = executable(clientKind);
        try (TestAgent server = server(serverKind)) {
            try (TestAgent client = client(executable, autoConfig(introToken("client")))) {
                client.awaitLeader();
                assertRpcWorks(client, server);
                assertThat(client.get("/v1/acl/tokens?token=" + ROOT_TOKEN).body())
                        .contains("Auto Config Token for Node \\\"client\\\"");
                client.terminate();
            }
            // Either program continues from the other's file, without a valid intro token.
            String successor = serverKind.equals("consul") ? executable("consul") : executable("praetor");
            try (TestAgent client = client(successor, autoConfig("expired"))) {
                client.awaitLeader();
                assertRpcWorks(client, server);
            }
        }
    }

    @Test
    void autoConfigRejectsATokenForAnotherNode() throws Exception {
        try (TestAgent server = server("praetor");
                TestAgent client = client(executable("praetor"), autoConfig(introToken("other")))) {
            await().until(() -> client.log().contains("Failed JWT claim assertion"));
            assertThat(server.get("/v1/acl/tokens?token=" + ROOT_TOKEN).body())
                    .contains("AccessorID")
                    .doesNotContain("Auto Config");
        }
    }

    private static String executable(String kind) {
        return kind.equals("consul") ? RealConsul.require().executable() : Executable.path();
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofSeconds(90)).pollInterval(Duration.ofMillis(500));
    }

    private static void assertRpcWorks(TestAgent client, TestAgent server) {
        String value = UUID.randomUUID().toString();
        assertThat(client.put("/v1/kv/key", value).body().strip())
                .as(client.log())
                .isEqualTo("true");
        assertThat(server.get("/v1/kv/key?raw").body()).isEqualTo(value);
    }

    private TestAgent server(String kind) throws Exception {
        Identity identity = ca.issue("server.dc1.consul", "server.dc1.consul");
        X509Certificate certificate = identity.chain().getFirst();
        String publicKey = "-----BEGIN PUBLIC KEY-----\\n"
                + Base64.getEncoder().encodeToString(issuer.getPublic().getEncoded()) + "\\n-----END PUBLIC KEY-----";
        String config = """
            node_name = "server"
            encrypt = "%s"
            ports { server = %d }
            acl { enabled = true  tokens { initial_management = "%s" } }
            tls { internal_rpc {
              ca_file = "%s"  cert_file = "%s"  key_file = "%s"
              verify_incoming = true  verify_outgoing = true  verify_server_hostname = true
            } }
            auto_encrypt { allow_tls = true }
            auto_config { authorization { enabled = true  static {
              jwt_validation_pub_keys = ["%s"]
              jwt_supported_algs = ["ES256"]
              claim_mappings { sub = "node" }
              claim_assertions = ["value.node == \\"${node}\\""]
            } } }
            """.formatted(
                GOSSIP_KEY,
                rpcPort,
                ROOT_TOKEN,
                file("ca.pem", PemText.of(ca.certificate())),
                file("server.pem", PemText.of(certificate)),
                file("server-key.pem", PemText.ofPrivate(new KeyPair(certificate.getPublicKey(), identity.key()))),
                publicKey);
        return TestAgent.start(
                executable(kind), directory, List.of("-dev", "-config-file", file("server.hcl", config)));
    }

    private String autoConfig(String introToken) {
        return """
            auto_config { enabled = true  intro_token = "%s"  server_addresses = ["127.0.0.1:%d"] }
            """.formatted(introToken, rpcPort);
    }

    private TestAgent client(String executable, String enrollment) throws IOException {
        String config = enrollment
                + """
                node_name = "client"
                data_dir = "%s"
                ports { server = %d  https = %d  grpc_tls = %d }
                tls { internal_rpc { ca_file = "%s"  verify_outgoing = true }  grpc { use_auto_cert = true } }
                """.formatted(directory.resolve("data"), rpcPort, httpsPort, grpcPort, directory.resolve("ca.pem"));
        return TestAgent.launch(executable, directory, List.of("-config-file", file("client.hcl", config)));
    }

    private String file(String name, String content) throws IOException {
        return Files.writeString(directory.resolve(name), content).toString();
    }

    private String introToken(String node) throws GeneralSecurityException {
        Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
        long now = Instant.now().getEpochSecond();
        String claims = "{\"sub\":\"%s\",\"nbf\":%d,\"exp\":%d}".formatted(node, now, now + 3600);
        String signed = base64.encodeToString("{\"alg\":\"ES256\",\"typ\":\"JWT\"}".getBytes(UTF_8)) + "."
                + base64.encodeToString(claims.getBytes(UTF_8));
        Signature signature = Signature.getInstance("SHA256withECDSAinP1363Format");
        signature.initSign(issuer.getPrivate());
        signature.update(signed.getBytes(UTF_8));
        return signed + "." + base64.encodeToString(signature.sign());
    }

    private static X509Certificate servedCertificate(int port) throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {new TrustAll()}, null);
        try (SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port)) {
            socket.startHandshake();
            return (X509Certificate) socket.getSession().getPeerCertificates()[0];
        }
    }
}
