package dev.praetor.server.auth.method;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemReader;
import org.jspecify.annotations.Nullable;

/** Parses PEM public keys and certificates from a Config. Pure. */
final class Pem {

    private static final List<String> KEY_TYPES = List.of("RSA", "EC", "Ed25519");

    private Pem() {}

    /**
     * Returns the public key from the first PEM block, which may be a certificate.
     *
     * @throws MethodException with Consul's message
     */
    static PublicKey key(String text) throws MethodException {
        List<PemObject> blocks = blocks(text);
        PublicKey key = blocks.isEmpty() ? null : key(blocks.getFirst().getContent());
        if (key == null) {
            throw new MethodException("data does not contain any valid RSA, ECDSA, or ED25519 public keys");
        }
        return key;
    }

    /**
     * @return {@code null} if the key type is unsupported
     */
    private static @Nullable PublicKey key(byte[] content) throws MethodException {
        byte[] encoded = content;
        try {
            SubjectPublicKeyInfo.getInstance(content);
        } catch (IllegalArgumentException noKey) {
            encoded = certificate(content).getPublicKey().getEncoded();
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
        for (PemObject block : blocks(text)) {
            if (block.getType().equals("CERTIFICATE")) {
                certificates.add(certificate(block.getContent()));
            }
        }
        return certificates;
    }

    private static X509Certificate certificate(byte[] content) throws MethodException {
        try {
            return (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(content));
        } catch (CertificateException malformed) {
            throw new MethodException("x509: malformed " + (isSequence(content) ? "tbs " : "") + "certificate");
        }
    }

    private static boolean isSequence(byte[] content) {
        try {
            return ASN1Sequence.getInstance(content).size() > 0;
        } catch (IllegalArgumentException other) {
            return false;
        }
    }

    /** Like Go, stops at the first malformed block. */
    private static List<PemObject> blocks(String text) {
        List<PemObject> blocks = new ArrayList<>();
        try (PemReader reader = new PemReader(new StringReader(text))) {
            for (PemObject block = reader.readPemObject(); block != null; block = reader.readPemObject()) {
                blocks.add(block);
            }
        } catch (IOException | RuntimeException malformed) {
            return blocks;
        }
        return blocks;
    }
}
