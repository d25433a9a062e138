package dev.praetor.client.tls;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads private keys in the three common PEM formats: {@code PRIVATE KEY}, {@code RSA PRIVATE KEY} and {@code EC
 * PRIVATE KEY} (which {@code praetor tls cert create} writes). The JDK reads only the first, so the others are wrapped
 * in PKCS #8 (RFC 5208).
 */
final class PemKey {

    private static final Pattern KEY = Pattern.compile("-----BEGIN (?:RSA |EC )?PRIVATE KEY-----([^-]+)-----END");

    /** The DER-encoded algorithm identifiers for RSA and EC keys. */
    private static final byte[] RSA = HexFormat.of().parseHex("06092a864886f70d0101010500");

    private static final byte[] EC = HexFormat.of().parseHex("06072a8648ce3d0201");

    private static final int SEQUENCE = 0x30;
    private static final int INTEGER = 0x02;
    private static final int OCTETS = 0x04;
    private static final int CURVE = 0xa0;

    private PemKey() {}

    /**
     * @param algorithm the algorithm of the certificate's public key
     */
    static PrivateKey read(Path file, String algorithm) throws IOException, GeneralSecurityException {
        Matcher pem = KEY.matcher(Files.readString(file, StandardCharsets.ISO_8859_1));
        if (!pem.find()) {
            throw new IllegalArgumentException(file + " contains no unencrypted private key.");
        }
        byte[] key = Base64.getMimeDecoder().decode(pem.group(1));
        // Like Go, ignore the label. The type of the field after the one-byte version tells the formats apart.
        int second = key.length < 2 ? 0 : afterVersion(key);
        byte[] pkcs8 = switch (second < key.length ? key[second] : SEQUENCE) {
            case INTEGER -> wrapInPkcs8(RSA, key);
            case OCTETS -> wrapInPkcs8(join(EC, curve(key)), key);
            default -> key;
        };
        return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
    }

    private static int afterVersion(byte[] key) {
        return (key[1] < 0 ? 2 + (key[1] & 0x7f) : 2) + 3;
    }

    private static byte[] wrapInPkcs8(byte[] algorithm, byte[] key) {
        byte[] version = {2, 1, 0};
        return element(SEQUENCE, join(version, element(SEQUENCE, algorithm), element(OCTETS, key)));
    }

    /**
     * Returns the curve identifier, which follows the private value in an EC key: {@code SEQUENCE { 1, OCTETS number,
     * [0] { curve }, … }} (RFC 5915).
     */
    private static byte[] curve(byte[] key) throws GeneralSecurityException {
        try {
            int at = afterVersion(key);
            at += 2 + key[at + 1];
            if ((key[at] & 0xff) != CURVE || key[at + 1] < 0) {
                throw new GeneralSecurityException("the key does not name its curve");
            }
            return Arrays.copyOfRange(key, at + 2, at + 2 + key[at + 1]);
        } catch (IndexOutOfBoundsException truncated) {
            throw new GeneralSecurityException("the key is truncated or does not name its curve", truncated);
        }
    }

    static byte[] element(int tag, byte[] content) {
        // DER requires the shortest encoding of a length (X.690, section 10.1), and Java 17 enforces it.
        int size = content.length;
        byte[] length;
        if (size < 128) {
            length = new byte[] {(byte) size};
        } else if (size < 256) {
            length = new byte[] {(byte) 0x81, (byte) size};
        } else {
            length = new byte[] {(byte) 0x82, (byte) (size >> 8), (byte) size};
        }
        return join(new byte[] {(byte) tag}, length, content);
    }

    private static byte[] join(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            all.writeBytes(part);
        }
        return all.toByteArray();
    }
}
