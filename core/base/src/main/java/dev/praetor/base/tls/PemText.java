package dev.praetor.base.tls;

import dev.praetor.base.pki.PemBlock;
import dev.praetor.base.pki.SigningKey;
import java.security.KeyPair;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.stream.Collectors;

/** Encodes certificates and keys as PEM (RFC 7468). Pure. */
public final class PemText {

    private PemText() {}

    public static String of(X509Certificate certificate) {
        try {
            return PemBlock.encode("CERTIFICATE", certificate.getEncoded());
        } catch (CertificateEncodingException e) {
            throw new IllegalArgumentException("cannot PEM-encode the certificate", e);
        }
    }

    /**
     * Encodes an EC private key ({@code EC PRIVATE KEY}, RFC 5915) with its curve and public key, which Go requires.
     */
    public static String ofPrivate(KeyPair keys) {
        return SigningKey.parse(PemBlock.encode("PRIVATE KEY", keys.getPrivate().getEncoded()))
                .pem();
    }

    /** Encodes the blocks of a text again, for readers that allow no indentation or byte order mark. */
    public static String normalize(String text) {
        return PemBlock.all(text).stream()
                .map(block -> PemBlock.encode(block.type(), block.bytes()))
                .collect(Collectors.joining());
    }

    /** Whether the text contains a PEM block. */
    public static boolean isPem(String text) {
        return !PemBlock.all(text).isEmpty();
    }
}
