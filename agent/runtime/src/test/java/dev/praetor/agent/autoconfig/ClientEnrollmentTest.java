package dev.praetor.agent.autoconfig;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.config.ConfigFixture;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.tls.AgentTls;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.pki.Issuer;
import dev.praetor.base.pki.KeySpec;
import dev.praetor.base.pki.SigningKey;
import dev.praetor.base.time.ManualClock;
import dev.praetor.grpc.proto.ProtoJson;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClientEnrollmentTest {

    private final ManualClock clock = new ManualClock();

    @TempDir
    private Path directory;

    private void storeCertificate() throws IOException {
        Instant start = Instant.ofEpochMilli(clock.wallMillis());
        Instant end = start.plus(Duration.ofDays(3));
        SigningKey key = SigningKey.generate(KeySpec.DEFAULT);
        String pem = Issuer.root(key, "n", "spiffe://n", new Issuer.Terms(BigInteger.ONE, start, end))
                .pem();
        Files.writeString(directory.resolve("ca.pem"), pem);
        Map<String, String> certificate = Map.of(
                "CertPEM",
                pem,
                "PrivateKeyPEM",
                key.pem(),
                "ValidAfter",
                start.toString(),
                "ValidBefore",
                end.toString());
        new AutoConfigFile(directory)
                .write(ProtoJson.fromTree(
                        AutoConfigProto.RESPONSE,
                        Map.of("Config", Map.of("PrimaryDatacenter", "stored"), "Certificate", certificate)));
    }

    @Test
    void triesToReplaceAPostdatedCertificateUntilTheClockIsCorrected() throws Exception {
        storeCertificate();
        clock.stepWall(Duration.ofDays(-60));
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            server.setSoTimeout(60_000);
            RuntimeConfig config = ConfigFixture.dev(
                    "server = false",
                    "data_dir = " + GoQuote.quote(directory.toString()),
                    "tls { defaults { verify_outgoing = true ca_file = "
                            + GoQuote.quote(directory.resolve("ca.pem").toString()) + " } }",
                    "auto_config { enabled = true intro_token = \"old\" server_addresses = [\"127.0.0.1:"
                            + server.getLocalPort() + "\"] }");
            try (ClientEnrollment enrollment = new ClientEnrollment(config, AgentTls.load(config), clock)) {
                FutureTask<byte[]> settings = new FutureTask<>(() -> {
                    enrollment.enroll();
                    return enrollment.configFile();
                });
                Thread.startVirtualThread(settings);
                try (Socket _ = server.accept()) {
                    clock.stepWall(Duration.ofDays(60));
                }
                assertThat(new String(settings.get(2, TimeUnit.MINUTES), StandardCharsets.UTF_8))
                        .contains("\"primary_datacenter\":\"stored\"");
            }
        }
    }
}
