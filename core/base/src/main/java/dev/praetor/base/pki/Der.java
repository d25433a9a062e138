package dev.praetor.base.pki;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.PublicKey;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1Object;
import org.bouncycastle.asn1.ASN1Primitive;
import org.bouncycastle.asn1.BERTags;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.Time;

/** Helpers for DER-encoded values. Pure. */
public final class Der {

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuuMMddHHmmss'Z'", Locale.ROOT);

    private Der() {}

    /** Converts a PKCS #1 or SEC 1 private key to PKCS #8, with the algorithm of its public key. */
    public static byte[] pkcs8(PublicKey publicKey, byte[] key) {
        return encode(new DERSequence(new ASN1Encodable[] {
            new ASN1Integer(0),
            SubjectPublicKeyInfo.getInstance(publicKey.getEncoded()).getAlgorithm(),
            new DEROctetString(key)
        }));
    }

    static byte[] encode(ASN1Object value) {
        try {
            return value.getEncoded(ASN1Encoding.DER);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Encodes a time as RFC 5280, section 4.1.2.5 requires. BouncyCastle would create a date format for each call. */
    static Time time(Instant instant) {
        OffsetDateTime utc = instant.atOffset(ZoneOffset.UTC);
        boolean twoDigitYear = utc.getYear() >= 1950 && utc.getYear() < 2050;
        byte[] text = TIME.format(utc).substring(twoDigitYear ? 2 : 0).getBytes(StandardCharsets.US_ASCII);
        byte[] der = ByteBuffer.allocate(2 + text.length)
                .put((byte) (twoDigitYear ? BERTags.UTC_TIME : BERTags.GENERALIZED_TIME))
                .put((byte) text.length)
                .put(text)
                .array();
        try {
            return Time.getInstance(ASN1Primitive.fromByteArray(der));
        } catch (IOException e) {
            throw new PkiException("cannot encode the time " + instant, e);
        }
    }

    /** Formats bytes as Consul formats IDs and serial numbers: {@code 0a:1b}. */
    static String hex(byte[] bytes) {
        return HexFormat.ofDelimiter(":").formatHex(bytes);
    }

    /**
     * Runs a parser on untrusted input. BouncyCastle reports malformed input with many exception types, whose messages
     * may quote the input, so the error has only the given message.
     */
    static <T> T parse(String error, Callable<T> parser) {
        try {
            return parser.call();
        } catch (PkiException specific) {
            throw specific;
        } catch (Exception | StackOverflowError malformed) {
            throw new PkiException(error);
        }
    }
}
