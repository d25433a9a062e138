package dev.praetor.rpc.support;

import dev.praetor.base.tls.TlsFailure;
import dev.praetor.base.tls.TlsLibrary;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.TransportSecurity;
import io.netty.channel.Channel;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.Objects;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * TLS with the OpenSSL-generated certificates in src/test/resources/tls: a CA, {@code server.dc1.consul} and
 * {@code client.dc1.consul}.
 *
 * @param incoming the server's context
 * @param outgoing the client's context; without a key it presents no certificate
 * @param isRequired whether clients must present a certificate
 * @param protocol {@code TLSv1.2} or {@code TLSv1.3}
 */
public record TestTls(SSLContext incoming, SSLContext outgoing, boolean isRequired, String protocol)
        implements TransportSecurity {

    /**
     * Returns a server that requires client certificates and a client with the named certificate, or with none if
     * {@code client} is null.
     */
    public static TestTls of(@Nullable String client, String protocol) {
        return new TestTls(context("server"), context(client), true, protocol);
    }

    /** Returns a context with the named certificate, or with none if the name is null. */
    public static SSLContext context(@Nullable String name) {
        return context(name, null);
    }

    /** Returns a context that verifies its peers with the given manager, or against the CA if that is null. */
    public static SSLContext context(@Nullable String name, @Nullable TrustManager verifier) {
        try {
            KeyManager[] keys = null;
            if (name != null) {
                KeyStore store = KeyStore.getInstance("PKCS12");
                store.load(null, null);
                store.setKeyEntry("key", key(name), new char[0], new X509Certificate[] {certificate(name)});
                KeyManagerFactory factory = KeyManagerFactory.getInstance("PKIX");
                factory.init(store, new char[0]);
                keys = factory.getKeyManagers();
            }
            KeyStore trusted = KeyStore.getInstance("PKCS12");
            trusted.load(null, null);
            trusted.setCertificateEntry("ca", certificate("ca"));
            TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(trusted);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys, verifier == null ? trust.getTrustManagers() : new TrustManager[] {verifier}, null);
            return context;
        } catch (GeneralSecurityException | IOException cause) {
            throw new IllegalStateException(cause);
        }
    }

    private static X509Certificate certificate(String name) throws GeneralSecurityException, IOException {
        try (InputStream in = resource(name + ".pem")) {
            return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
        }
    }

    private static PrivateKey key(String name) throws GeneralSecurityException {
        try (InputStream in = resource(name + ".key")) {
            String text = new String(in.readAllBytes(), StandardCharsets.US_ASCII);
            byte[] der = Base64.getMimeDecoder().decode(text.replaceAll("-----[A-Z ]+-----", ""));
            return KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(der));
        } catch (IOException cause) {
            throw new UncheckedIOException(cause);
        }
    }

    private static InputStream resource(String name) {
        return Objects.requireNonNull(TestTls.class.getResourceAsStream("/tls/" + name));
    }

    @Override
    public boolean acceptsNativeTls() {
        return true;
    }

    @Override
    public boolean isRequired() {
        return isRequired;
    }

    @Override
    public SSLEngine newServerEngine(Start start) {
        SSLEngine engine = incoming.createSSLEngine();
        engine.setUseClientMode(false);
        engine.setNeedClientAuth(isRequired && start != Start.INSECURE);
        engine.setEnabledProtocols(new String[] {protocol});
        return engine;
    }

    @Override
    public boolean usesTls(ServerAddress server) {
        return true;
    }

    @Override
    public SSLEngine newClientEngine(ServerAddress server, TlsLibrary preferred) {
        SSLEngine engine =
                outgoing.createSSLEngine("server.dc1.consul", server.address().getPort());
        engine.setUseClientMode(true);
        engine.setEnabledProtocols(new String[] {protocol});
        return engine;
    }

    @Override
    public SSLEngine newGatewayEngine(ServerAddress server, String alpn, TlsLibrary preferred) throws SSLException {
        throw new SSLException("these tests have no mesh gateways");
    }

    @Override
    public String reason(SSLException failure) {
        return TlsFailure.describe(failure);
    }

    @Override
    public @Nullable String admit(Channel channel, SSLSession session) {
        return null;
    }

    @Override
    public @Nullable String enrolledNode(SSLSession session) {
        return null;
    }

    @Override
    public @Nullable String serverRejection(@Nullable SSLSession session) {
        try {
            if (session == null) {
                return "no TLS";
            }
            X509Certificate peerCertificate = (X509Certificate) session.getPeerCertificates()[0];
            return peerCertificate.getSubjectX500Principal().getName().equals("CN=server.dc1.consul")
                    ? null
                    : "not a server";
        } catch (SSLPeerUnverifiedException cause) {
            return "no certificate";
        }
    }
}
