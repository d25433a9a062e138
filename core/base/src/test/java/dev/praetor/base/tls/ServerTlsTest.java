package dev.praetor.base.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslHandler;
import java.math.BigInteger;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A listener reports failed handshakes with Go's messages under every TLS library. */
@ParameterizedClass
@EnumSource(TlsLibrary.class)
@Tag("slow")
class ServerTlsTest {

    private static final List<String> VERSIONS = List.of("TLSv1.2", "TLSv1.3");

    private final TlsLibrary library;
    private final EphemeralCa ca = new EphemeralCa("authority");
    private final Identity server = ca.issue("server", "localhost");

    ServerTlsTest(TlsLibrary library) {
        assumeThat(library).isLessThanOrEqualTo(TlsLibrary.fastest());
        this.library = library;
    }

    private ServerTls listener(List<String> versions, boolean clientCertificates) throws TlsException {
        return ServerTls.of(library, server, List.of(ca.certificate()), versions, List.of(), clientCertificates);
    }

    /** Returns the server's handshake error, or an empty string on success. */
    private String handshake(ServerTls listener, @Nullable Identity clientIdentity, String version)
            throws TlsException {
        return handshake(handler(listener), TlsContexts.of(clientIdentity, List.of(ca.certificate())), version);
    }

    private static String handshake(SslHandler serverHandler, SSLContext context, String version) {
        // The JDK resumes only sessions with a known host and port.
        SSLEngine engine = context.createSSLEngine("localhost", 8501);
        engine.setUseClientMode(true);
        engine.setEnabledProtocols(new String[] {version});
        return handshake(serverHandler, new SslHandler(engine));
    }

    private static String handshake(SslHandler serverHandler, SslHandler clientHandler) {
        EmbeddedChannel client = new EmbeddedChannel(clientHandler);
        EmbeddedChannel accepted = new EmbeddedChannel(serverHandler);
        boolean moved = true;
        while (moved) {
            boolean requested = transfer(client, accepted);
            boolean answered = transfer(accepted, client);
            moved = requested || answered;
        }
        assertThat(serverHandler.handshakeFuture().isDone()).isTrue();
        if (serverHandler.handshakeFuture().isSuccess()) {
            // BoringSSL sends session tickets with its first data.
            accepted.writeOutbound(Unpooled.wrappedBuffer(new byte[1]));
            transfer(accepted, client);
        }
        return outcome(serverHandler);
    }

    private static SslHandler handler(ServerTls listener) {
        return Objects.requireNonNull(listener.handler(ByteBufAllocator.DEFAULT));
    }

    private static String outcome(SslHandler handler) {
        Throwable cause = handler.handshakeFuture().cause();
        return cause == null ? "" : TlsFailure.describe((SSLException) cause);
    }

    private static boolean transfer(EmbeddedChannel from, EmbeddedChannel to) {
        boolean moved = false;
        for (ByteBuf bytes = from.readOutbound(); bytes != null; bytes = from.readOutbound()) {
            moved = true;
            try {
                to.writeInbound(bytes);
            } catch (RuntimeException | AssertionError failed) {
                // The handler's result reports it.
            } catch (Exception failed) {
                // As above: the channel throws what the handler passed on.
            }
        }
        return moved;
    }

    @Test
    void reportsWhyACertificateIsUntrusted() throws TlsException {
        ServerTls listener = listener(VERSIONS, true);
        KeyPair keys = CertificateAuthority.newKeys();
        CertificateContent old = EphemeralCa.content("old", Duration.ofDays(-9), Duration.ofDays(-1))
                .build();
        Identity expired = new Identity(List.of(ca.sign(old, keys.getPublic())), keys.getPrivate());
        for (String version : VERSIONS) {
            assertThat(handshake(listener, ca.issue("client"), version)).isEmpty();
            assertThat(handshake(listener, expired, version))
                    .startsWith("tls: failed to verify certificate: x509: certificate has expired or is not yet valid");
            assertThat(handshake(listener, new EphemeralCa("authority").issue("client"), version))
                    .startsWith("tls: failed to verify certificate: x509: certificate signed by unknown authority"
                            + " (possibly because of");
        }
    }

    @Test
    void reportsAMissingCertificate() throws TlsException {
        for (String version : VERSIONS) {
            assertThat(handshake(listener(VERSIONS, true), null, version))
                    .isEqualTo("tls: client didn't provide a certificate");
        }
    }

    @Test
    void reportsUnsupportedClientVersions() throws TlsException {
        assertThat(handshake(listener(List.of("TLSv1.3"), false), null, "TLSv1.2"))
                .isEqualTo("tls: client offered only unsupported versions");
    }

    @Test
    void acceptsEveryKeyTypeOnBothSides() throws Exception {
        for (String algorithm : List.of("EC", "Ed25519")) {
            KeyPair keys = KeyPairGenerator.getInstance(algorithm).generateKeyPair();
            CertificateContent content = EphemeralCa.content("n").build();
            Identity identity = new Identity(List.of(ca.sign(content, keys.getPublic())), keys.getPrivate());
            for (boolean clientCertificates : List.of(true, false)) {
                ServerTls listener = ServerTls.of(
                        library, identity, List.of(ca.certificate()), VERSIONS, List.of(), clientCertificates);
                assertThat(handshake(listener, identity, "TLSv1.3"))
                        .as(algorithm)
                        .isEmpty();
            }
        }
    }

    @Test
    void usesThePreferredLibraryUnlessItVerifiesClients() throws TlsException {
        assertThat(handler(listener(VERSIONS, true)).engine()).isNotInstanceOf(ReferenceCountedOpenSslEngine.class);
        assertThat(handler(listener(VERSIONS, false)).engine() instanceof ReferenceCountedOpenSslEngine)
                .isEqualTo(library == TlsLibrary.BORINGSSL);
    }

    @ParameterizedTest
    @CsvSource({
        "Ed25519,   secp256r1, SHA256withECDSA,   true",
        "secp384r1, secp384r1, SHA384withECDSA,   true",
        "secp521r1, secp521r1, SHA512withECDSA,   true",
        "2048,      secp256r1, SHA256withECDSA,   true",
        "secp256r1, secp256r1, SHA1withECDSA,     false",
        "secp256r1, Ed25519,   Ed25519,           true",
        "secp256r1, 1024,      SHA256withRSA,     true",
        "secp256r1, 1024,      MD5withRSA,        false",
        "secp256r1, secp256r1, SHA3-256withECDSA, false",
        "secp256r1, 768,       SHA256withRSA,     false",
        "768,       secp256r1, SHA256withECDSA,   false",
    })
    void acceptsOnlyStrongClientChains(String clientKey, String caKey, String signature, boolean accepted)
            throws Exception {
        KeyPair caKeys = keys(caKey);
        CertificateContent root = EphemeralCa.content("root").authority().build();
        X509Certificate trusted =
                CertificateAuthority.of(root.subject(), caKeys).sign(root, BigInteger.ONE, caKeys.getPublic());
        KeyPair keys = keys(clientKey);
        JcaX509v3CertificateBuilder leaf = new JcaX509v3CertificateBuilder(
                trusted,
                BigInteger.TWO,
                trusted.getNotBefore(),
                trusted.getNotAfter(),
                new X500Principal("CN=client"),
                keys.getPublic());
        X509Certificate signed = new JcaX509CertificateConverter()
                .getCertificate(leaf.build(new JcaContentSignerBuilder(signature).build(caKeys.getPrivate())));
        ServerTls listener = ServerTls.of(library, server, List.of(trusted), VERSIONS, List.of(), true);
        for (String version : VERSIONS) {
            String error = handshake(listener, new Identity(List.of(signed), keys.getPrivate()), version);
            assertThat(error.isEmpty()).as("%s: %s", version, error).isEqualTo(accepted);
        }
    }

    /** Generates keys of a type: Ed25519, a curve, or an RSA key size. */
    private static KeyPair keys(String type) throws Exception {
        if (type.equals("Ed25519")) {
            return KeyPairGenerator.getInstance(type).generateKeyPair();
        }
        boolean curve = type.startsWith("secp");
        KeyPairGenerator generator = KeyPairGenerator.getInstance(curve ? "EC" : "RSA");
        if (curve) {
            generator.initialize(new ECGenParameterSpec(type));
        } else {
            generator.initialize(Integer.parseInt(type));
        }
        return generator.generateKeyPair();
    }

    @Test
    void rejectsACertificateWithoutItsKey() throws Exception {
        for (String type : List.of("secp256r1", "Ed25519")) {
            X509Certificate certificate =
                    ca.sign(EphemeralCa.content("n").build(), keys(type).getPublic());
            Identity mismatched = new Identity(List.of(certificate), keys(type).getPrivate());
            for (String version : VERSIONS) {
                assertThat(handshake(listener(VERSIONS, true), mismatched, version))
                        .containsIgnoringCase("signature");
            }
        }
    }

    @Test
    void neverResumesAVerifiedSession() throws TlsException {
        assertThat(fullHandshakes(false, "TLSv1.3"))
                .as("the client does resume")
                .isEqualTo(1);
        for (String version : VERSIONS) {
            assertThat(fullHandshakes(true, version)).as(version).isEqualTo(3);
        }
    }

    /** Connects three times and returns how often the server presented its certificate. */
    private int fullHandshakes(boolean clientCertificates, String version) throws TlsException {
        ServerTls listener = listener(VERSIONS, clientCertificates);
        CountingTrust trust = new CountingTrust();
        SSLContext client = TlsContexts.with(ca.issue("client"), trust);
        for (int i = 0; i < 3; i++) {
            assertThat(handshake(handler(listener), client, version)).isEmpty();
        }
        return trust.servers;
    }

    @Test
    void rejectsAReturningClientAfterItsCaIsRemoved() throws TlsException {
        List<X509Certificate> replaced = List.of(new EphemeralCa("authority").certificate());
        for (String version : VERSIONS) {
            SSLContext client = TlsContexts.of(ca.issue("client"), List.of(ca.certificate()));
            assertThat(handshake(handler(listener(VERSIONS, true)), client, version))
                    .isEmpty();
            ServerTls reloaded = ServerTls.of(library, server, replaced, VERSIONS, List.of(), true);
            assertThat(handshake(handler(reloaded), client, version)).contains("unknown authority");
        }
    }

    @Test
    void namesItsCasSoThatClientsCanChooseACertificate() throws TlsException {
        for (String version : VERSIONS) {
            assertThat(handshake(listener(VERSIONS, true), new EphemeralCa("other").issue("client"), version))
                    .isEqualTo(TlsFailure.NO_CERTIFICATE);
        }
    }

    @Test
    void tellsTheClientThatItsCertificateWasRejected() throws TlsException {
        Identity untrusted = new EphemeralCa("authority").issue("client");
        SSLEngine engine = TlsContexts.of(untrusted, List.of(ca.certificate())).createSSLEngine();
        engine.setUseClientMode(true);
        SslHandler client = new SslHandler(engine);
        assertThat(handshake(handler(listener(List.of("TLSv1.2"), true)), client))
                .contains("unknown authority");
        assertThat(outcome(client)).matches("remote error: tls: (bad|unknown) certificate");
    }

    @Test
    void limitsTheLengthOfAChain() throws TlsException {
        Identity client = ca.issue("client");
        List<X509Certificate> chain = new ArrayList<>(client.chain());
        while (chain.size() < 9) {
            chain.add(ca.certificate());
        }
        for (String version : VERSIONS) {
            assertThat(handshake(listener(VERSIONS, true), new Identity(chain.subList(0, 8), client.key()), version))
                    .isEmpty();
            assertThat(handshake(listener(VERSIONS, true), new Identity(chain, client.key()), version))
                    .contains("maximum");
        }
    }

    private static final class CountingTrust extends X509ExtendedTrustManager {
        private int servers;

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {
            servers++;
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }

    @Test
    void usesOnlyTheConfiguredCurves() throws TlsException {
        for (String version : VERSIONS) {
            // TLS 1.2 also needs the curve of the certificate.
            TlsOptions options = new TlsOptions(
                    List.of(version), List.of(), List.of(TlsCurve.X25519_MLKEM768, TlsCurve.P_384, TlsCurve.P_256));
            ServerTls listener = ServerTls.of(library, server, List.of(), options, false, List.of(ServerTls.HTTP_1));
            assertThat(handshake(handler(listener), clientWith(TlsCurve.P_256)))
                    .as(version)
                    .isEmpty();
            assertThat(handshake(handler(listener), clientWith(TlsCurve.X25519)))
                    .as(version)
                    .isNotEmpty();
        }
        assertThat(handshake(handler(listener(VERSIONS, false)), clientWith(TlsCurve.X25519)))
                .isEmpty();
    }

    private SslHandler clientWith(TlsCurve curve) throws TlsException {
        TlsOptions options = new TlsOptions(VERSIONS, List.of(), List.of(curve));
        return new SslHandler(TlsEngines.verifyingWith(null, new TrustAll(), options)
                .client(TlsLibrary.JDK, "localhost", 8501, false));
    }

    @Test
    void reportsNoCommonCipherSuite() throws TlsException {
        ServerTls listener = ServerTls.of(
                library,
                server,
                List.of(),
                List.of("TLSv1.2"),
                List.of("TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256"),
                false);
        assertThat(handshake(listener, null, "TLSv1.2"))
                .isEqualTo("tls: no cipher suite supported by both client and server");
    }

    @Test
    void reportsThatTheClientRejectedTheCertificate() throws TlsException {
        ServerTls listener =
                ServerTls.of(library, new EphemeralCa("other").issue("server"), List.of(), VERSIONS, List.of(), false);
        for (String version : VERSIONS) {
            assertThat(handshake(listener, null, version)).isEqualTo("remote error: tls: unknown certificate");
        }
    }

    @Test
    void detectsNonTlsInput() throws TlsException {
        SslHandler handler = handler(listener(VERSIONS, false));
        EmbeddedChannel accepted = new EmbeddedChannel(handler);
        transfer(new EmbeddedChannel(), accepted);
        try {
            accepted.writeInbound(Unpooled.copiedBuffer("GET / HTTP/1.1\r\n\r\n", StandardCharsets.UTF_8));
        } catch (Exception failed) {
            // The handler's result reports it.
        }
        assertThat(outcome(handler)).isEqualTo("tls: first record does not look like a TLS handshake");
    }
}
