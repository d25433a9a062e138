package dev.praetor.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.proxy.ProxySettings;
import dev.praetor.base.time.SleepingTimers;
import dev.praetor.base.tls.EphemeralCa;
import dev.praetor.base.tls.Identity;
import dev.praetor.base.tls.TlsContexts;
import dev.praetor.model.catalog.HealthCheck;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** config.md section 5, {@code enable_agent_tls_for_checks}, with the messages of Consul 1.21.4. */
class CheckTlsTest {

    private static final List<String> VERSIONS = List.of("TLSv1.2", "TLSv1.3");

    private final EphemeralCa ca = new EphemeralCa("authority");
    private final EphemeralCa otherCa = new EphemeralCa("authority");
    private final Identity agentIdentity = ca.issue("agent", "127.0.0.1");
    private final SleepingTimers timers = new SleepingTimers("test-timers");
    private SSLServerSocket server;
    private String base;

    @BeforeEach
    void listen() throws Exception {
        listen(VERSIONS);
    }

    private void listen(List<String> versions) throws Exception {
        server = (SSLServerSocket) TlsContexts.of(ca.issue("service", "127.0.0.1"), List.of(ca.certificate()))
                .getServerSocketFactory()
                .createServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
        server.setNeedClientAuth(true);
        server.setEnabledProtocols(versions.toArray(new String[0]));
        base = "127.0.0.1:" + server.getLocalPort();
        Thread.ofVirtual().start(this::serve);
    }

    private void serve() {
        while (true) {
            try {
                SSLSocket socket = (SSLSocket) server.accept();
                Thread.ofVirtual().start(() -> respond(socket));
            } catch (IOException closed) {
                return;
            }
        }
    }

    private static void respond(SSLSocket socket) {
        try (socket) {
            if (socket.getInputStream().read(new byte[1024]) > 0) {
                socket.getOutputStream()
                        .write("HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\nfine".getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException ignored) {
            // the client has no certificate or rejects this one
        }
    }

    @AfterEach
    void close() throws IOException {
        server.close();
        timers.close();
    }

    private CheckResult http(CheckTls tls, String extraFields) {
        String fields = "\"Interval\":\"1s\",\"HTTP\":\"https://" + base + "/\"" + extraFields;
        return new HttpProber(Definitions.of(fields).type(), 4096, timers, new Dialer(() -> tls, ProxySettings.NONE))
                .probe();
    }

    private CheckResult tcp(CheckTls tls, String extraFields) {
        String fields = "\"Interval\":\"1s\",\"TCPUseTLS\":true,\"TCP\":\"" + base + "\"" + extraFields;
        return new TcpProber(
                        Definitions.of(fields).probe(),
                        timers,
                        new Dialer(() -> tls, ProxySettings.NONE),
                        new CheckLog("test"))
                .probe();
    }

    @Test
    void presentsTheAgentCertificateAndTrustsItsCas() {
        CheckTls tls = CheckTls.of(agentIdentity, List.of(ca.certificate()), VERSIONS);
        assertThat(http(tls, "")).isEqualTo(CheckResult.passing("HTTP GET https://" + base + "/: 200 OK Output: fine"));
        assertThat(tcp(tls, "")).isEqualTo(CheckResult.passing("TCP+TLS connect " + base + ": Success"));
    }

    @Test
    void presentsTheCertificateWithSkipVerify() {
        CheckTls tls = CheckTls.of(agentIdentity, List.of(otherCa.certificate()), VERSIONS);
        assertThat(http(tls, ",\"TLSSkipVerify\":true").status()).isEqualTo(HealthCheck.PASSING);
        String unknown = "tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly"
                + " because of \"x509: ECDSA verification failure\" while trying to verify candidate authority"
                + " certificate \"authority\")";
        assertThat(http(tls, "").output()).isEqualTo("Get \"https://" + base + "/\": " + unknown);
        assertThat(tcp(tls, "").output()).isEqualTo(unknown);
    }

    @Test
    void failsWithoutARequiredClientCertificate() {
        CheckTls anonymous = CheckTls.of(null, List.of(ca.certificate()), VERSIONS);
        assertThat(http(anonymous, "").status()).isEqualTo(HealthCheck.CRITICAL);
    }

    @Test
    void verifiesTheConfiguredServerName() {
        CheckTls tls = CheckTls.of(agentIdentity, List.of(ca.certificate()), VERSIONS);
        assertThat(http(tls, ",\"TLSServerName\":\"elsewhere\"").output())
                .isEqualTo("Get \"https://" + base + "/\": tls: failed to verify certificate: x509: "
                        + "certificate is not valid for any names, but wanted to match elsewhere");
    }

    @Test
    void enforcesTheMinimumTlsVersion() throws Exception {
        server.close();
        listen(List.of("TLSv1.2"));
        CheckTls tls = CheckTls.of(agentIdentity, List.of(ca.certificate()), List.of("TLSv1.3"));
        assertThat(http(tls, ""))
                .isEqualTo(CheckResult.critical(
                        "Get \"https://" + base + "/\": remote error: tls: protocol version not supported"));
        assertThat(http(CheckTls.of(agentIdentity, List.of(ca.certificate()), VERSIONS), "")
                        .status())
                .isEqualTo(HealthCheck.PASSING);
    }
}
