package dev.praetor.base.tls;

import dev.praetor.base.DeferredSetup;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/** Creates JDK TLS contexts from identities and CAs. Stateless. */
public final class TlsContexts {

    static {
        DeferredSetup.complete();
        CertificateProvider.install();
    }

    private TlsContexts() {}

    /**
     * Creates a server or client context.
     *
     * @param identity the identity to present; {@code null} for none
     * @param trusted the trusted CAs
     */
    public static SSLContext of(@Nullable Identity identity, List<X509Certificate> trusted) throws TlsException {
        return with(identity, trust(trusted));
    }

    /** Creates a context with a custom trust manager. */
    public static SSLContext with(@Nullable Identity identity, X509ExtendedTrustManager trust) throws TlsException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    identity == null ? null : new KeyManager[] {new SingleIdentityKeyManager(identity)},
                    new TrustManager[] {trust},
                    null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new TlsException("tls: " + e.getMessage(), e);
        }
    }

    /**
     * Creates a trust manager for the given CAs.
     *
     * @param trusted {@code null} for the JDK's, which only {@link SystemCas} may use
     */
    static X509ExtendedTrustManager trust(@Nullable List<X509Certificate> trusted) throws TlsException {
        try {
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(trusted == null ? null : store(trusted));
            for (TrustManager manager : factory.getTrustManagers()) {
                if (manager instanceof X509ExtendedTrustManager found) {
                    return found;
                }
            }
            throw new IllegalStateException("every JDK has a trust manager for X.509");
        } catch (GeneralSecurityException | IOException e) {
            throw new TlsException("tls: " + e.getMessage(), e);
        }
    }

    /**
     * Loads the classes and algorithms of a client handshake. That can take seconds on a busy machine, so call this before
     * the first connection starts the server's handshake timeout.
     */
    public static void preload(SSLContext context) throws TlsException {
        try {
            SSLEngine engine = context.createSSLEngine();
            engine.setUseClientMode(true);
            engine.wrap(
                    ByteBuffer.allocate(0),
                    ByteBuffer.allocate(engine.getSession().getPacketBufferSize()));
        } catch (SSLException e) {
            throw new TlsException("tls: " + e.getMessage(), e);
        }
    }

    private static KeyStore store(List<X509Certificate> trusted) throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        for (int i = 0; i < trusted.size(); i++) {
            store.setCertificateEntry("authority-" + i, trusted.get(i));
        }
        return store;
    }
}
