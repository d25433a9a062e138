package dev.praetor.base.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.proxy.ProxySettings;
import dev.praetor.base.socket.Deadline;
import dev.praetor.base.tls.CertificateAuthority;
import dev.praetor.base.tls.CertificateContentBuilder;
import dev.praetor.base.tls.CertificateUsage;
import dev.praetor.base.tls.Identity;
import dev.praetor.base.tls.SystemCas;
import dev.praetor.base.tls.TlsContexts;
import dev.praetor.base.tls.TlsException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class ConnectorTest {

    /** The metrics proxy cancels requests on an event loop. */
    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void closingDoesNotWaitForASilentTlsServer() throws Exception {
        KeyPair keys = CertificateAuthority.newKeys();
        List<X509Certificate> chain = List.of(selfSigned(keys));
        Connector connector = new Connector(
                ProxySettings.NONE,
                SharedTls.trusting(chain, SystemCas.of(Map.of())),
                Duration.ZERO,
                Duration.ofDays(1));
        try (ServerSocket listener = TlsContexts.of(new Identity(chain, keys.getPrivate()), List.of())
                .getServerSocketFactory()
                .createServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            FutureTask<Socket> server = new FutureTask<>(() -> {
                Socket accepted = listener.accept();
                accepted.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                return accepted;
            });
            Thread.startVirtualThread(server);
            Url url = Url.parse("https://127.0.0.1:" + listener.getLocalPort());

            try (Deadline deadline = Deadline.none()) {
                OpenResponse response =
                        connector.open(url, deadline).send(WebRequest.get(url, Map.of()), ResponseLimits.DEFAULT);
                assertThat(response.head().code()).isEqualTo(200);
            }
            server.get().close();
        }
    }

    private static X509Certificate selfSigned(KeyPair keys) throws TlsException {
        X500Principal name = new X500Principal("CN=server");
        Instant now = Instant.now();
        CertificateContentBuilder content = new CertificateContentBuilder(
                        name, now.minusSeconds(3600), now.plusSeconds(3600))
                .hosts("127.0.0.1")
                .usage(CertificateUsage.SERVER);
        return CertificateAuthority.of(name, keys)
                .sign(content.build(), CertificateAuthority.newSerial(), keys.getPublic());
    }
}
