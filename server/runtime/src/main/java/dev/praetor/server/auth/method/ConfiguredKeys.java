package dev.praetor.server.auth.method;

import dev.praetor.base.pki.PemBlock;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.jspecify.annotations.Nullable;

/** Parses PEM public keys and certificates from a Config. Pure. */
final class ConfiguredKeys {

    private static final List<String> KEY_TYPES = List.of("RSA", "EC", "Ed25519");

    private ConfiguredKeys() {}

    /**
     * Returns the public key from the first PEM block, which may be a certificate.
     *
     * @throws MethodException with Consul's message
     */
    static PublicKey key(String text) throws MethodException {
        List<PemBlock> blocks = PemBlock.all(text);
        PublicKey key = blocks.isEmpty() ? null : key(blocks.getFirst());
        if (key == null) {
            throw new MethodException("data does not contain any valid RSA, ECDSA, or ED25519 public keys");
        }
        return key;
    }

    /**
     * @return {@code null} if the key type is unsupported
     */
    private static @Nullable PublicKey key(PemBlock block) throws MethodException {
        byte[] encoded = block.bytes();
        try {
            SubjectPublicKeyInfo.getInstance(encoded);
        } catch (IllegalArgumentException noKey) {
            encoded = certificate(block).getPublicKey().getEncoded();
        }
        for (String type : KEY_TYPES) {
            try {
                return KeyFactory.getInstance(type).generatePublic(new X509EncodedKeySpec(encoded));
            } catch (InvalidKeySpecException otherType) {
                // Try the next type.
            } catch (GeneralSecurityException missing) {
                throw new IllegalStateException("every JDK supports " + type, missing);
            }
        }
        return null;
    }

    /**
     * Returns all certificates in a PEM string.
     *
     * @throws MethodException with Go's message if one is malformed
     */
    static List<X509Certificate> certificates(String text) throws MethodException {
        List<X509Certificate> certificates = new ArrayList<>();
        for (PemBlock block : PemBlock.all(text)) {
            if (block.isCertificate()) {
                certificates.add(certificate(block));
            }
        }
        return certificates;
    }

    private static X509Certificate certificate(PemBlock block) throws MethodException {
        try {
            return block.certificate();
        } catch (CertificateException malformed) {
            throw new MethodException("x509: malformed " + (isSequence(block.bytes()) ? "tbs " : "") + "certificate");
        }
    }

    private static boolean isSequence(byte[] content) {
        try {
            return ASN1Sequence.getInstance(content).size() > 0;
        } catch (IllegalArgumentException other) {
            return false;
        }
    }
}
