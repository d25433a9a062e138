package dev.praetor.base.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** A listener reports failed handshakes with Go's messages under every TLS library. */
@ParameterizedClass
@EnumSource(TlsLibrary.class)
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
        SSLContext context = TlsContexts.of(clientIdentity, List.of(ca.certificate()));
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(true);
        engine.setEnabledProtocols(new String[] {version});
        SslHandler serverHandler = handler(listener);
        EmbeddedChannel client = new EmbeddedChannel(new SslHandler(engine));
        EmbeddedChannel accepted = new EmbeddedChannel(serverHandler);
        boolean moved = true;
        while (moved) {
            boolean requested = transfer(client, accepted);
            boolean answered = transfer(accepted, client);
            moved = requested || answered;
        }
        assertThat(serverHandler.handshakeFuture().isDone()).isTrue();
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
