package dev.praetor.client.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** Creates TLS contexts from PEM files. */
public final class PemFiles {

    private static final char[] NO_PASSWORD = {};
    private static final Pattern CERTIFICATE =
            Pattern.compile("-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----");

    private PemFiles() {}

    /** Returns a context that trusts no certificate. */
    public static SSLContext emptyTrustContext() {
        return context(new KeyManager[0]);
    }

    static SSLContext context(KeyManager[] identity, TrustManager... trust) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(identity, trust, null);
            return context;
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("the JVM does not support TLS", impossible);
        }
    }

    /** Loads a client certificate and its key, which may be in the same file. */
    static KeyManager[] identity(Path certificate, Path key) {
        Certificate[] chain = certificates(certificate).toArray(Certificate[]::new);
        try {
            PrivateKey privateKey = PemKey.read(key, chain[0].getPublicKey().getAlgorithm());
            requirePair(chain[0], privateKey);
            KeyStore store = emptyKeyStore();
            store.setKeyEntry("client", privateKey, NO_PASSWORD, chain);
            KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            managers.init(store, NO_PASSWORD);
            return managers.getKeyManagers();
        } catch (IOException | GeneralSecurityException failure) {
            throw new IllegalArgumentException(certificate + " and " + key + " cannot be used: " + failure, failure);
        }
    }

    /** The JDK would notice a mismatch only as an obscure handshake failure. */
    private static void requirePair(Certificate certificate, PrivateKey key) throws GeneralSecurityException {
        String algorithm =
                Map.of("RSA", "SHA256withRSA", "EC", "SHA256withECDSA").get(key.getAlgorithm());
        if (algorithm == null) {
            return;
        }
        Signature signature = Signature.getInstance(algorithm);
        signature.initSign(key);
        byte[] signed = signature.sign();
        signature.initVerify(certificate.getPublicKey());
        if (!signature.verify(signed)) {
            throw new GeneralSecurityException("the private key does not match the certificate");
        }
    }

    /** Trusts the CAs in the given files, or the JVM's CAs if there are no files. */
    static X509TrustManager trust(List<Path> cas) {
        try {
            KeyStore store = emptyKeyStore();
            for (Path file : cas) {
                for (Certificate each : certificates(file)) {
                    store.setCertificateEntry("ca-" + store.size(), each);
                }
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(cas.isEmpty() ? null : store);
            return (X509TrustManager) trust.getTrustManagers()[0];
        } catch (IOException | GeneralSecurityException failure) {
            throw new IllegalArgumentException(cas + " cannot be used: " + failure, failure);
        }
    }

    private static KeyStore emptyKeyStore() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, NO_PASSWORD);
        return store;
    }

    /** Skips other PEM blocks, such as a key, and the text between them. A file without PEM blocks is read as DER. */
    private static Collection<? extends Certificate> certificates(Path file) {
        try {
            String text = Files.readString(file, StandardCharsets.ISO_8859_1);
            String blocks = text.contains("-----BEGIN")
                    ? CERTIFICATE
                            .matcher(text)
                            .results()
                            .map(block -> block.group() + "\n")
                            .collect(Collectors.joining())
                    : text;
            Collection<? extends Certificate> all = CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(blocks.getBytes(StandardCharsets.ISO_8859_1)));
            if (all.isEmpty()) {
                throw new IllegalArgumentException(file + " contains no certificate.");
            }
            return all;
        } catch (IOException | GeneralSecurityException failure) {
            throw new IllegalArgumentException(file + " cannot be used: " + failure, failure);
        }
    }
}
