package dev.praetor.base.tls;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateParsingException;
import java.util.Arrays;

/**
 * Reads DER elements in order, and rejects the other encodings that BER allows. The JDK has no public reader.
 * BouncyCastle's accepts BER, and every command that uses TLS would have to load it. Not thread-safe.
 */
final class DerReader {

    static final int BOOLEAN = 0x01;
    static final int INTEGER = 0x02;
    static final int BIT_STRING = 0x03;
    static final int OCTET_STRING = 0x04;
    static final int SEQUENCE = 0x30;

    /** The tag of field 0 with a simple value. Add the field's number. */
    static final int PRIMITIVE = 0x80;

    /** The tag of field 0 with nested elements. Add the field's number. */
    static final int CONSTRUCTED = 0xa0;

    private static final int OID = 0x06;

    private final byte[] bytes;
    private final int end;
    private int at;

    DerReader(byte[] bytes) {
        this(bytes, 0, bytes.length);
    }

    private DerReader(byte[] bytes, int at, int end) {
        this.bytes = bytes;
        this.at = at;
        this.end = end;
    }

    static void require(boolean condition) throws CertificateParsingException {
        if (!condition) {
            throw new CertificateParsingException("malformed extension");
        }
    }

    boolean hasNext() {
        return at < end;
    }

    /** Returns the next element's tag, or -1 at the end. */
    int tag() {
        return hasNext() ? bytes[at] & 0xff : -1;
    }

    /** Returns a reader for the contents of the next element, which must have this tag. */
    DerReader read(int tag) throws CertificateParsingException {
        require(end - at >= 2 && tag() == tag && (tag & 0x1f) != 0x1f);
        int length = bytes[at + 1] & 0xff;
        at += 2;
        if (length >= 0x80) {
            int digits = length - 0x80;
            require(digits >= 1 && digits <= 3 && digits <= end - at && bytes[at] != 0);
            length = new BigInteger(1, bytes, at, digits).intValue();
            at += digits;
            require(length >= 0x80);
        }
        require(length <= end - at);
        at += length;
        return new DerReader(bytes, at - length, at);
    }

    byte[] rest() {
        return Arrays.copyOfRange(bytes, at, end);
    }

    /** Returns the rest as a string with one character for each byte. */
    String text() {
        return new String(bytes, at, end - at, StandardCharsets.ISO_8859_1);
    }

    /** Reads an integer from 0 to {@link Integer#MAX_VALUE}. */
    void readCount(int tag) throws CertificateParsingException {
        byte[] digits = read(tag).rest();
        require(digits.length >= 1 && digits.length <= Integer.BYTES && digits[0] >= 0);
        require(digits.length == new BigInteger(digits).toByteArray().length);
    }

    /** Reads an object identifier, and returns its encoding as {@link #text}. */
    String readOid() throws CertificateParsingException {
        DerReader oid = read(OID);
        require(oid.hasNext() && bytes[oid.end - 1] >= 0);
        for (int i = oid.at; i < oid.end; i++) {
            boolean startsArc = i == oid.at || bytes[i - 1] >= 0;
            require(!startsArc || bytes[i] != (byte) 0x80);
        }
        return oid.text();
    }
}
