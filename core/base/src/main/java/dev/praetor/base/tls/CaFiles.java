package dev.praetor.base.tls;

import dev.praetor.base.pki.PemBlock;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A CA loaded from two PEM files, with Consul's error messages.
 *
 * @param certificate the CA certificate
 * @param authority the signer
 */
public record CaFiles(X509Certificate certificate, CertificateAuthority authority) {

    private static final String MISMATCH =
            "failed to create certificate: x509: provided PrivateKey doesn't match parent's PublicKey";

    /**
     * The content of a file.
     *
     * @throws TlsException when it cannot be read: {@code open x: no such file or directory}
     */
    public static byte[] read(String file) throws TlsException {
        return PemFiles.read(file);
    }

    /** Creates a CA from the contents of both files. */
    public static CaFiles of(byte[] certificateFile, byte[] keyFile) throws TlsException {
        PemBlock key = firstBlock(keyFile, "");
        if (!List.of("PRIVATE KEY", "EC PRIVATE KEY", "RSA PRIVATE KEY").contains(key.type())) {
            throw new TlsException("unknown PEM block type for signing key: " + key.type());
        }
        PemBlock block = firstBlock(certificateFile, "failed to parse CA: ");
        if (!block.isCertificate()) {
            throw new TlsException("failed to parse CA: first PEM-block should be CERTIFICATE type");
        }
        X509Certificate certificate;
        try {
            certificate = block.certificate();
        } catch (CertificateException e) {
            throw new TlsException("failed to parse CA: x509: malformed certificate", e);
        }
        return new CaFiles(certificate, CertificateAuthority.of(certificate, matchingKey(key, certificate)));
    }

    private static PemBlock firstBlock(byte[] file, String context) throws TlsException {
        List<PemBlock> blocks = PemBlock.all(file);
        if (blocks.isEmpty()) {
            throw new TlsException(context + "no PEM-encoded data found");
        }
        return blocks.getFirst();
    }

    private static PrivateKey matchingKey(PemBlock block, X509Certificate certificate) throws TlsException {
        PrivateKey key = Identity.parse(block, certificate.getPublicKey());
        try {
            if (Identity.isKeyPair(key, certificate.getPublicKey())) {
                return key;
            }
        } catch (TlsException otherKind) {
            throw new TlsException(MISMATCH, otherKind);
        }
        throw new TlsException(MISMATCH);
    }

    /**
     * Returns why clients that trust this CA would reject a certificate that it signed, or {@code null} if they would
     * accept it.
     */
    public @Nullable String rejection(X509Certificate signed) {
        X509Certificate[] trusted = {certificate};
        String rejection =
                ChainValidator.of(new X509Certificate[] {signed}, trusted, CertificateUsage.SERVER, Instant.now());
        return rejection == null ? null : "x509: " + rejection;
    }
}
