package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Ports;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that {@code auto_reload_config} picks up changed service definitions and certificates that are replaced in
 * place.
 */
@Tag("slow")
final class AutoReloadTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    @TempDir
    private Path directory;

    @Test
    void appliesChangedFilesAndCertificates() throws IOException, GeneralSecurityException, InterruptedException {
        ExternalProgram.run(directory, Map.of(), Executable.path(), "tls", "ca", "create");
        ExternalProgram.run(directory, Map.of(), Executable.path(), "tls", "cert", "create", "-server");
        ExternalProgram.run(directory, Map.of(), Executable.path(), "tls", "cert", "create", "-server");
        Path certificate = directory.resolve("dc1-server-consul-0.pem");
        Path key = directory.resolve("dc1-server-consul-0-key.pem");
        Path files = Files.createDirectory(directory.resolve("conf.d"));
        int port = Ports.free(1).getFirst();
        Files.writeString(files.resolve("a.hcl"), """
            auto_reload_config = true
            ports { https = %d }
            tls { https { cert_file = "%s" key_file = "%s" } }
            """.formatted(port, certificate, key));
        try (TestAgent agent = TestAgent.start(directory, List.of("-dev", "-config-dir", files.toString()))) {
            BigInteger before = serial(port);

            Files.writeString(files.resolve("service.hcl"), "service { name = \"late\" port = 1 }");
            Awaitility.await()
                    .atMost(LIMIT)
                    .untilAsserted(() ->
                            assertThat(agent.get("/v1/agent/services").body()).contains("\"late\""));

            move("dc1-server-consul-1-key.pem", key);
            move("dc1-server-consul-1.pem", certificate);
            Awaitility.await()
                    .atMost(LIMIT)
                    .untilAsserted(() -> assertThat(serial(port)).isNotEqualTo(before));

            Files.writeString(files.resolve("service.hcl"), "service {");
            Awaitility.await().atMost(LIMIT).until(() -> agent.log().contains("Reload config failed"));
            assertThat(agent.get("/v1/agent/services").body()).contains("\"late\"");
        }
    }

    private void move(String from, Path to) throws IOException {
        Files.move(directory.resolve(from), to, StandardCopyOption.REPLACE_EXISTING);
    }

    /** Returns the serial number of the certificate served on a port. */
    private static BigInteger serial(int port) throws IOException, GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {new TrustAll()}, null);
        try (SSLSocket socket =
                (SSLSocket) context.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port)) {
            return ((X509Certificate) socket.getSession().getPeerCertificates()[0]).getSerialNumber();
        }
    }

    /** Trusts every certificate, because the test only inspects it and sends no data. */
    private static final class TrustAll extends X509ExtendedTrustManager {

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
