package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.interop.agent.EnrolledCluster;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class CertificateLifetimeTest {

    @TempDir
    private Path directory;

    private int clients;

    @Test
    void leaderUsesTheLifetimeFromAFollowersFiles() throws IOException {
        try (EnrolledCluster cluster = new EnrolledCluster(directory)) {
            cluster.init("");
            cluster.join("s2", true, "enrollment { cert_ttl = \"3h\" }");

            await().atMost(Duration.ofMinutes(2))
                    .untilAsserted(
                            () -> assertThat(newCertificateLifetime(cluster).toHours())
                                    .isEqualTo(3));
        }
    }

    private Duration newCertificateLifetime(EnrolledCluster cluster) throws IOException, CertificateException {
        String node = "c" + ++clients;
        cluster.enroll(node, false, "");
        try (InputStream pem = Files.newInputStream(cluster.file(node, "cluster/agent-key.pem"))) {
            X509Certificate certificate =
                    (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(pem);
            return Duration.between(
                    certificate.getNotBefore().toInstant(),
                    certificate.getNotAfter().toInstant());
        }
    }
}
