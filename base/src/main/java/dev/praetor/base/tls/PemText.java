package dev.praetor.base.tls;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.util.stream.Collectors;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.util.io.pem.PemObject;

/** Encodes certificates and keys as PEM (RFC 7468). Pure. */
public final class PemText {

    private PemText() {}

    public static String of(X509Certificate certificate) {
        return write(certificate);
    }

    /**
     * Encodes an EC private key ({@code EC PRIVATE KEY}, RFC 5915) with its curve and public key, which Go requires.
     */
    public static String ofPrivate(KeyPair keys) {
        if (!(keys.getPrivate() instanceof ECPrivateKey key)) {
            throw new IllegalArgumentException(
                    "not an EC key: " + keys.getPrivate().getAlgorithm());
        }
        SubjectPublicKeyInfo publicKeyInfo =
                SubjectPublicKeyInfo.getInstance(keys.getPublic().getEncoded());
        org.bouncycastle.asn1.sec.ECPrivateKey sec1 = new org.bouncycastle.asn1.sec.ECPrivateKey(
                key.getParams().getOrder().bitLength(),
                key.getS(),
                publicKeyInfo.getPublicKeyData(),
                publicKeyInfo.getAlgorithm().getParameters());
        try {
            return write(new PemObject("EC PRIVATE KEY", sec1.getEncoded()));
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot PEM-encode " + key, e);
        }
    }

    /** Encodes the blocks of a text again, for readers that allow no indentation or byte order mark. */
    public static String normalize(String text) {
        return PemBlock.all(text.getBytes(StandardCharsets.UTF_8)).stream()
                .map(block -> write(new PemObject(block.type(), block.bytes())))
                .collect(Collectors.joining());
    }

    /** Whether the text contains a PEM block. */
    public static boolean isPem(String text) {
        return !PemBlock.all(text.getBytes(StandardCharsets.UTF_8)).isEmpty();
    }

    private static String write(Object object) {
        StringWriter text = new StringWriter();
        try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
            writer.writeObject(object);
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot PEM-encode " + object.getClass(), e);
        }
        return text.toString();
    }
}
