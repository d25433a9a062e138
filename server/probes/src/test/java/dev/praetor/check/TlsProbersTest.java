package dev.praetor.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.base.proxy.ProxySettings;
import dev.praetor.base.socket.AddressFilter;
import dev.praetor.base.time.SleepingTimers;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** semantics.md 5.2 and 5.3, over TLS. */
@Tag("slow")
class TlsProbersTest {

    private static final char[] PASSWORD = "changeit".toCharArray();

    @TempDir
    static Path directory;

    private static SSLContext context;
    private static ServerSocket server;
    private static String base;
    private final SleepingTimers timers = new SleepingTimers("test-timers");

    @BeforeAll
    static void listen() throws Exception {
        context = context("lasting");
        server = context.getServerSocketFactory().createServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
        base = "127.0.0.1:" + server.getLocalPort();
        Thread.ofVirtual().start(() -> serve(server));
    }

    /** Creates a server context with a new self-signed certificate. Extra flags are passed to {@code keytool}. */
    private static SSLContext context(String name, String... flags) throws Exception {
        Path store = directory.resolve(name);
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-genkeypair",
                "-alias",
                "test",
                "-keyalg",
                "EC",
                "-dname",
                "CN=test.example",
                "-storetype",
                "PKCS12",
                "-storepass",
                new String(PASSWORD),
                "-keystore",
                store.toString()));
        command.addAll(List.of(flags));
        int exit = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start()
                .waitFor();
        assertThat(exit).isZero();
        KeyStore keys = keys(name);
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(keys, PASSWORD);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        return context;
    }

    private static KeyStore keys(String name) throws Exception {
        KeyStore keys = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(directory.resolve(name))) {
            keys.load(in, PASSWORD);
        }
        return keys;
    }

    private static void serve(ServerSocket server) {
        while (true) {
            try {
                Socket socket = server.accept();
                Thread.ofVirtual().start(() -> respond(socket));
            } catch (IOException closed) {
                return;
            }
        }
    }

    private static void respond(Socket socket) {
        try (socket) {
            if (socket.getInputStream().read(new byte[1024]) > 0) {
                socket.getOutputStream()
                        .write("HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\nfine".getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException ignored) {
            // the client rejected the certificate
        }
    }

    @AfterAll
    static void close() throws IOException {
        server.close();
    }

    @AfterEach
    void stopTimers() {
        timers.close();
    }

    private CheckResult tcp(String address, String extraFields) {
        String fields = "\"Interval\":\"1s\",\"TCPUseTLS\":true,\"TCP\":\"" + address + "\"" + extraFields;
        return new TcpProber(Definitions.of(fields).probe(), timers, Dialer.PLAIN, new CheckLog("test")).probe();
    }

    private CheckResult http(String extraFields) {
        String fields = "\"Interval\":\"1s\",\"HTTP\":\"https://" + base + "/x\"" + extraFields;
        return new HttpProber(Definitions.of(fields).type(), 4096, timers, Dialer.PLAIN).probe();
    }

    @Test
    void acceptsAnyCertificateWithSkipVerify() {
        assertThat(tcp(base, ",\"TLSSkipVerify\":true"))
                .isEqualTo(CheckResult.passing("TCP+TLS connect " + base + ": Success"));
        assertThat(http(",\"TLSSkipVerify\":true,\"TLSServerName\":\"test.example\""))
                .isEqualTo(CheckResult.passing("HTTP GET https://" + base + "/x: 200 OK Output: fine"));
    }

    @Test
    void verifiesCertificatesByDefault() {
        assertThat(tcp(base, "").output()).startsWith("tls: failed to verify certificate: x509: ");
        assertThat(http("").output())
                .startsWith("Get \"https://" + base + "/x\": tls: failed to verify certificate: x509: ");
    }

    @Test
    void speaksHttp2OverTls() throws IOException {
        byte[] rejection = FakeHttp2Server.frame(1, 5, FakeHttp2Server.headers(":status", "200", "grpc-status", "12"));
        try (FakeHttp2Server http2 = new FakeHttp2Server(context.getServerSocketFactory(), rejection)) {
            String skip = ",\"Interval\":\"1s\",\"TLSSkipVerify\":true";
            assertThat(ping("\"H2PING\":\"" + http2.address() + "\"" + skip).output())
                    .isEqualTo("HTTP2 ping was successful");
            assertThat(ping("\"Interval\":\"1s\",\"H2PING\":\"" + http2.address() + "\"")
                            .output())
                    .startsWith("Failed to dial to " + http2.address() + ": tls: failed to verify certificate: x509: ");
            String grpc = "\"GRPCUseTLS\":true,\"GRPC\":\"" + http2.address() + "\"" + skip;
            assertThat(new GrpcProber(Definitions.of(grpc).probe(), timers, Dialer.PLAIN)
                            .probe()
                            .output())
                    .startsWith("rpc error: code = Unimplemented desc = ");
        }
    }

    private CheckResult ping(String fields) {
        return new H2PingProber(Definitions.of(fields).probe(), timers, Dialer.PLAIN).probe();
    }

    /** A resumed session presents no certificate, so it would keep passing after the certificate expires. */
    @Test
    void detectsCertificateExpiryBetweenProbes() throws Exception {
        // On a busy machine the certificate may expire before the first probe, so retry with a longer lifetime.
        int seconds = 4;
        while (!passesUntilItsCertificateExpires(seconds)) {
            seconds *= 2;
            assertThat(seconds).isLessThan(100);
        }
    }

    /** Returns whether the first probe passed. The last probe must fail. */
    private boolean passesUntilItsCertificateExpires(int seconds) throws Exception {
        String name = "expires" + seconds;
        SSLContext expiring =
                context(name, "-startdate", "-1d+" + seconds + "S", "-validity", "1", "-ext", "san=ip:127.0.0.1");
        X509Certificate certificate = (X509Certificate) keys(name).getCertificate("test");
        CheckTls tls = CheckTls.of(null, List.of(certificate), List.of());
        try (ServerSocket shortLived =
                expiring.getServerSocketFactory().createServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
            Thread.ofVirtual().start(() -> serve(shortLived));
            String fields = "\"Interval\":\"1s\",\"HTTP\":\"https://127.0.0.1:" + shortLived.getLocalPort() + "/x\"";
            HttpProber prober = new HttpProber(
                    Definitions.of(fields).type(), 4096, timers, new Dialer(() -> tls, ProxySettings.NONE));
            boolean passed = prober.probe().output().endsWith("200 OK Output: fine");
            await().pollInterval(Duration.ofSeconds(1))
                    .atMost(Duration.ofSeconds(seconds + 20))
                    .until(() -> prober.probe().output().contains("certificate has expired"));
            return passed;
        }
    }

    @Test
    void connectsThroughAProxyTunnel() throws IOException {
        try (ServerSocket proxy = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
            BlockingQueue<String> requested = new LinkedBlockingQueue<>();
            Thread.ofVirtual().start(() -> tunnel(proxy, requested));
            ProxySettings proxies = ProxySettings.of(Map.of("https_proxy", "127.0.0.1:" + proxy.getLocalPort()));
            String fields = "\"Interval\":\"1s\",\"TLSSkipVerify\":true,\"HTTP\":\"https://web.example/x\"";
            HttpProber prober = new HttpProber(
                    Definitions.of(fields).type(), 4096, timers, new Dialer(Dialer.PLAIN.tls(), proxies));
            assertThat(prober.probe().output()).isEqualTo("HTTP GET https://web.example/x: 200 OK Output: fine");
            assertThat(requested.poll()).startsWith("CONNECT web.example:443 HTTP/1.1\r\nHost: web.example:443\r\n");
            assertThat(prober.probe().output()).isEqualTo("Get \"https://web.example/x\": Forbidden");
        }
    }

    /** Forwards only the first client to a local server. */
    private static void tunnel(ServerSocket proxy, BlockingQueue<String> requested) {
        for (String status : List.of("200 Connection established", "403 Forbidden")) {
            try (Socket client = proxy.accept()) {
                StringBuilder request = new StringBuilder();
                while (!request.toString().endsWith("\r\n\r\n")) {
                    request.append((char) client.getInputStream().read());
                }
                requested.add(request.toString());
                client.getOutputStream().write(("HTTP/1.1 " + status + "\r\n\r\n").getBytes(StandardCharsets.UTF_8));
                if (status.startsWith("200")) {
                    SSLSocket secured = (SSLSocket) context.getSocketFactory().createSocket(client, null, true);
                    respond(secured);
                }
            } catch (IOException closed) {
                return;
            }
        }
    }

    @Test
    void detectsAPlaintextServer() throws IOException {
        try (ServerSocket plaintext = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
            Thread.ofVirtual().start(() -> {
                try (Socket socket = plaintext.accept()) {
                    socket.getOutputStream().write("HTTP/1.1 400 Bad\r\n\r\n".getBytes(StandardCharsets.UTF_8));
                    socket.getInputStream().read(new byte[4096]);
                    socket.getInputStream().read(new byte[4096]);
                } catch (IOException ignored) {
                    // the client hung up
                }
            });
            assertThat(tcp("127.0.0.1:" + plaintext.getLocalPort(), "").output())
                    .isEqualTo("tls: first record does not look like a TLS handshake");
        }
    }

    @Test
    void timesOutOnASilentServer() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
            assertThat(tcp("127.0.0.1:" + silent.getLocalPort(), ",\"Timeout\":\"100ms\""))
                    .isEqualTo(CheckResult.critical("i/o timeout"));
        }
    }

    @Test
    void anUntrustedCaIsARefusalButAWrongNameIsNot() throws Exception {
        SSLContext named = context("named", "-ext", "san=dns:test.example");
        AtomicInteger refusals = new AtomicInteger();
        Dialer dialer = Dialer.restrictedTo(AddressFilter.ALLOW_ALL, refusals::incrementAndGet);
        try (ServerSocket target =
                named.getServerSocketFactory().createServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
            Thread.ofVirtual().start(() -> serve(target));
            String fields = "\"Interval\":\"1s\",\"HTTP\":\"https://127.0.0.1:" + target.getLocalPort() + "\"";

            CheckResult wrongName = new HttpProber(Definitions.of(fields).type(), 100, timers, dialer).probe();
            assertThat(wrongName.status()).isEqualTo("critical");
            assertThat(refusals).hasValue(0);

            CheckType rightName = Definitions.of(fields + ",\"TLSServerName\":\"test.example\"")
                    .type();
            assertThat(new HttpProber(rightName, 100, timers, dialer).probe().output())
                    .contains("unknown authority");
            assertThat(refusals).hasValue(1);
        }
    }
}
