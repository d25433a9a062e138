package dev.praetor.model.wire;

import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Writes Base64 into a byte buffer. */
final class Base64Digits {

    /** From this size, the JDK's vectorized encoder is faster despite the extra copy. */
    private static final int LARGE = 512;

    private static final byte[] DIGITS =
            "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/".getBytes(StandardCharsets.US_ASCII);

    private Base64Digits() {}

    /** Appends padded Base64 and returns the end offset. Needs four bytes of room per three input bytes, rounded up. */
    static int append(byte[] raw, byte[] buffer, int from) {
        if (raw.length >= LARGE) {
            byte[] digits = Base64.getEncoder().encode(raw);
            System.arraycopy(digits, 0, buffer, from, digits.length);
            return from + digits.length;
        }
        int at = from;
        int fullGroupsEnd = raw.length / 3 * 3;
        for (int index = 0; index < fullGroupsEnd; index += 3) {
            int bits = (raw[index] & 0xff) << 16 | (raw[index + 1] & 0xff) << 8 | (raw[index + 2] & 0xff);
            buffer[at++] = DIGITS[bits >>> 18];
            buffer[at++] = DIGITS[(bits >>> 12) & 63];
            buffer[at++] = DIGITS[(bits >>> 6) & 63];
            buffer[at++] = DIGITS[bits & 63];
        }
        int rest = raw.length - fullGroupsEnd;
        if (rest == 0) {
            return at;
        }
        int bits = (raw[fullGroupsEnd] & 0xff) << 16 | (rest == 2 ? (raw[fullGroupsEnd + 1] & 0xff) << 8 : 0);
        buffer[at++] = DIGITS[bits >>> 18];
        buffer[at++] = DIGITS[(bits >>> 12) & 63];
        buffer[at++] = rest == 2 ? DIGITS[(bits >>> 6) & 63] : (byte) '=';
        buffer[at++] = '=';
        return at;
    }
}
