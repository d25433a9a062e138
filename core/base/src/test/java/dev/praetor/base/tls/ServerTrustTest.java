package dev.praetor.base.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.security.KeyPair;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The messages that Consul 1.21.4's commands printed for servers with the same chains. */
class ServerTrustTest {

    private static final CertificateUsage USAGE = CertificateUsage.SERVER;

    @SuppressWarnings("TimeInStaticInitializer") // handshakes ask the clock
    private static final Instant NOW = Instant.now();

    /** A CA and its certificate. */
    private record Party(CertificateAuthority authority, X509Certificate certificate) {}

    private static CertificateContentBuilder content(String name) {
        return content(name, Duration.ofHours(-1), Duration.ofDays(1));
    }

    private static CertificateContentBuilder content(String name, Duration begin, Duration end) {
        return new CertificateContentBuilder(new X500Principal("CN=" + name), NOW.plus(begin), NOW.plus(end));
    }

    private static Party root(CertificateContentBuilder content) throws TlsException {
        KeyPair keys = CertificateAuthority.newKeys();
        CertificateContent built = content.build();
        CertificateAuthority authority = CertificateAuthority.of(built.subject(), keys);
        return new Party(authority, authority.sign(built, CertificateAuthority.newSerial(), keys.getPublic()));
    }

    private static Party root(String name) throws TlsException {
        return root(content(name).authority());
    }

    private static Party issue(Party issuer, CertificateContentBuilder content) throws TlsException {
        KeyPair keys = CertificateAuthority.newKeys();
        X509Certificate certificate =
                issuer.authority().sign(content.build(), CertificateAuthority.newSerial(), keys.getPublic());
        return new Party(CertificateAuthority.of(certificate, keys.getPrivate()), certificate);
    }

    private static Party server(Party issuer, String... hosts) throws TlsException {
        return issue(issuer, content("server").hosts(hosts).usage(CertificateUsage.SERVER));
    }

    private static @Nullable String rejection(X509Certificate trusted, Party... chain) {
        X509Certificate[] presented = new X509Certificate[chain.length];
        for (int i = 0; i < chain.length; i++) {
            presented[i] = chain[i].certificate();
        }
        return ChainValidator.of(presented, new X509Certificate[] {trusted}, USAGE, NOW);
    }

    @Test
    void acceptsIntermediatesAndDirectlyTrustedCertificates() throws TlsException {
        Party root = root("root");
        Party intermediate = issue(root, content("middle").authority());
        Party server = server(intermediate, "localhost");
        assertThat(rejection(root.certificate(), server, intermediate)).isNull();
        assertThat(rejection(intermediate.certificate(), server)).isNull();
        assertThat(rejection(server.certificate(), server)).isNull();
        assertThat(rejection(root.certificate(), server)).isEqualTo("certificate signed by unknown authority");
        assertThat(rejection(root("other").certificate(), server, intermediate))
                .isEqualTo("certificate signed by unknown authority");
    }

    @Test
    void reportsACaWithTheRightNameButWrongKey() throws TlsException {
        Party root = root("ca");
        assertThat(rejection(root("ca").certificate(), server(root, "localhost")))
                .isEqualTo("certificate signed by unknown authority (possibly because of \"x509: ECDSA verification"
                        + " failure\" while trying to verify candidate authority certificate \"ca\")");
        Party notCa = root(content("notca"));
        assertThat(rejection(notCa.certificate(), server(notCa, "localhost")))
                .isEqualTo("certificate signed by unknown authority (possibly because of \"x509: invalid signature:"
                        + " parent certificate cannot sign this kind of certificate\" while trying to verify candidate"
                        + " authority certificate \"notca\")");
    }

    @Test
    void enforcesCaValidityNameConstraintsAndUsages() throws TlsException {
        Party expired =
                root(content("old", Duration.ofDays(-9), Duration.ofDays(-1)).authority());
        assertThat(rejection(expired.certificate(), server(expired, "localhost")))
                .startsWith("certificate has expired or is not yet valid: current time ")
                .contains(" is after ");
        Party root = root("root");
        Party notYetValid = issue(
                root, content("later", Duration.ofDays(1), Duration.ofDays(2)).authority());
        assertThat(rejection(root.certificate(), server(notYetValid, "localhost"), notYetValid))
                .contains(" is before ");
        Party constrained =
                root(content("narrow").authority().permittedDomain("consul").permittedDomain("localhost"));
        assertThat(rejection(constrained.certificate(), server(constrained, "localhost", "a.consul", "10.0.0.1")))
                .isNull();
        assertThat(rejection(constrained.certificate(), server(constrained, "localhost", "web.example")))
                .isEqualTo("a root or intermediate certificate is not authorized to sign for this name: DNS name"
                        + " \"web.example\" is not permitted by any constraint");
        Party clients = root(content("clients").authority().usage(CertificateUsage.CLIENT));
        assertThat(rejection(clients.certificate(), server(clients, "localhost")))
                .isEqualTo("certificate specifies an incompatible key usage");
        assertThat(rejection(
                        root.certificate(),
                        issue(root, content("client").hosts("localhost").usage(CertificateUsage.CLIENT))))
                .isEqualTo("certificate specifies an incompatible key usage");
    }

    @Test
    void boundsThePathSearch() throws TlsException {
        KeyPair keys = CertificateAuthority.newKeys();
        CertificateAuthority same = CertificateAuthority.of(new X500Principal("CN=same"), keys);
        X509Certificate[] chain = new X509Certificate[10];
        for (int i = 0; i < chain.length; i++) {
            chain[i] =
                    same.sign(content("same").authority().build(), CertificateAuthority.newSerial(), keys.getPublic());
        }
        X509Certificate[] noRoots = {};
        assertThat(ChainValidator.of(chain, noRoots, USAGE, NOW))
                .isEqualTo("signature check attempts limit reached while verifying certificate chain");
    }

    /** Returns the error of a client that connects to the given name, or an empty string on success. */
    private static String handshake(Party server, ServerTrust trust, String name, boolean jdkVerifiesName)
            throws Exception {
        Identity identity =
                new Identity(List.of(server.certificate()), server.authority().key());
        InetAddress local = InetAddress.getByName("127.0.0.1");
        try (SSLServerSocket listener = (SSLServerSocket)
                TlsContexts.of(identity, List.of()).getServerSocketFactory().createServerSocket(0, 1, local)) {
            Thread serverThread = Thread.ofVirtual().start(() -> {
                try (SSLSocket accepted = (SSLSocket) listener.accept()) {
                    accepted.startHandshake();
                    accepted.getInputStream().read();
                } catch (IOException ignored) {
                    // the client reports it
                }
            });
            SSLContext context = TlsContexts.with(null, trust);
            try (Socket plain = new Socket(local, listener.getLocalPort());
                    SSLSocket socket = (SSLSocket)
                            context.getSocketFactory().createSocket(plain, name, listener.getLocalPort(), true)) {
                SSLParameters parameters = socket.getSSLParameters();
                if (jdkVerifiesName) {
                    ServerName.configureIfValid(parameters, name, true);
                }
                socket.setSSLParameters(parameters);
                socket.startHandshake();
                return "";
            } catch (SSLException e) {
                return TlsFailure.describe(e);
            } finally {
                serverThread.join();
            }
        }
    }

    @Test
    void checksValidityThenNameThenCa() throws Exception {
        String failed = "tls: failed to verify certificate: x509: ";
        Party root = root("root");
        Party server = server(root, "localhost", "127.0.0.1", "my_service");
        ServerTrust trust = ServerTrust.of(List.of(root.certificate()));
        for (String name : List.of("localhost", "127.0.0.1", "LOCALHOST", "localhost.", "my_service")) {
            assertThat(handshake(server, trust, name, true)).as(name).isEmpty();
            assertThat(handshake(server, trust, name, false)).as(name).isEmpty();
        }
        String wrongName = failed + "certificate is valid for localhost, my_service, not other";
        assertThat(handshake(server, trust, "other", false)).isEqualTo(wrongName);
        assertThat(handshake(server, ServerTrust.of(List.of()), "other", false)).isEqualTo(wrongName);
        assertThat(handshake(server, ServerTrust.of(List.of()), "localhost", false))
                .isEqualTo(failed + "certificate signed by unknown authority");
        assertThat(handshake(server, ServerTrust.of(List.of(root("other").certificate())), "localhost", true))
                .isEqualTo(failed + "certificate signed by unknown authority");
        Party expired = issue(
                root, content("old", Duration.ofDays(-9), Duration.ofDays(-1)).hosts("localhost"));
        assertThat(handshake(expired, ServerTrust.of(List.of()), "other", false))
                .contains(failed + "certificate has expired");
    }

    @Test
    void skipsTheNameCheckWhenDisabled() throws Exception {
        Party root = root("root");
        ServerTrust trust = ServerTrust.ofAnyName(List.of(root.certificate()));
        assertThat(handshake(server(root), trust, "other", false)).isEmpty();
        assertThat(handshake(server(root("other")), trust, "other", false)).contains("unknown authority");
    }

    @Test
    void verifiesOnlyServersWithAKnownPeerHost() throws Exception {
        Party root = root("root");
        ServerTrust trust = ServerTrust.of(List.of(root.certificate()));
        X509Certificate[] chain = {server(root, "localhost").certificate()};
        SSLEngine engine = SSLContext.getDefault().createSSLEngine();
        assertThatThrownBy(() -> trust.checkServerTrusted(chain, "EC", engine))
                .isInstanceOf(CertificateRejectedException.class)
                .hasMessageContaining("certificate is valid for localhost, not ");
        assertThatThrownBy(() -> trust.checkServerTrusted(chain, "EC", new Socket()))
                .isInstanceOf(CertificateRejectedException.class);
        assertThatThrownBy(() -> trust.checkServerTrusted(chain, "EC")).isInstanceOf(CertificateException.class);
        assertThatThrownBy(() -> trust.checkClientTrusted(chain, "EC")).isInstanceOf(CertificateException.class);
        assertThatThrownBy(() -> trust.checkClientTrusted(chain, "EC", engine))
                .isInstanceOf(CertificateException.class);
        assertThatThrownBy(() -> trust.checkClientTrusted(chain, "EC", new Socket()))
                .isInstanceOf(CertificateException.class);
    }
}
