package dev.praetor.client.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Collection;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/** Creates TLS contexts from PEM files. */
public final class PemFiles {

    private static final char[] NO_PASSWORD = {};

    private PemFiles() {}

    /**
     * Returns a context that trusts only the given CAs.
     *
     * @throws IllegalArgumentException if the file is unusable
     */
    public static SSLContext context(Path authorities) {
        return context(authorities, new KeyManager[0]);
    }

    /** Returns a context that trusts no certificate. */
    public static SSLContext trustingNobody() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[0], new TrustManager[0], null);
            return context;
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("a JVM without TLS", impossible);
        }
    }

    /**
     * Returns a context that trusts only the given CAs and presents a client certificate.
     *
     * @throws IllegalArgumentException if a file is unusable; the message names it
     */
    public static SSLContext context(Path authorities, Path certificate, Path key) {
        try {
            KeyStore store = empty();
            Certificate[] chain = certificates(certificate).toArray(Certificate[]::new);
            store.setKeyEntry("own", PemKey.read(key, chain[0].getPublicKey().getAlgorithm()), NO_PASSWORD, chain);
            KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            managers.init(store, NO_PASSWORD);
            return context(authorities, managers.getKeyManagers());
        } catch (IOException | GeneralSecurityException failure) {
            throw new IllegalArgumentException(
                    certificate + " and " + key + " cannot be used: " + failure.getMessage(), failure);
        }
    }

    private static SSLContext context(Path authorities, KeyManager[] own) {
        try {
            KeyStore store = empty();
            int number = 0;
            for (Certificate each : certificates(authorities)) {
                store.setCertificateEntry("authority-" + number++, each);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(own, trust.getTrustManagers(), null);
            return context;
        } catch (IOException | GeneralSecurityException failure) {
            throw new IllegalArgumentException(authorities + " cannot be used: " + failure.getMessage(), failure);
        }
    }

    private static KeyStore empty() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, NO_PASSWORD);
        return store;
    }

    private static Collection<? extends Certificate> certificates(Path file)
            throws IOException, GeneralSecurityException {
        Collection<? extends Certificate> all = CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(Files.readAllBytes(file)));
        if (all.isEmpty()) {
            throw new IllegalArgumentException(file + " contains no certificate.");
        }
        return all;
    }
}
