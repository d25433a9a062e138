package dev.praetor.base.pki;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.concurrent.Callable;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.asn1.ASN1Object;

/** Helpers for DER-encoded values. Pure. */
final class Der {

    private Der() {}

    static byte[] encode(ASN1Object value) {
        try {
            return value.getEncoded(ASN1Encoding.DER);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static byte[] digest(String algorithm, byte[] bytes) {
        try {
            return MessageDigest.getInstance(algorithm).digest(bytes);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has " + algorithm, e);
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
