package dev.praetor.agent.check.http2;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Decodes HPACK Huffman strings (RFC 7541, appendix B). Pure. */
final class Huffman {

    /**
     * The code length in bits of each byte value and finally of EOS, as base-36 digits. The code is canonical: codes
     * are assigned consecutively, shortest first.
     */
    private static final String LENGTHS = "dnsssssssoussussssssssusssssssss6aacd68baa8b8666555666666678f6ca"
            + "d67777777777777777777777878djde6f56565666577666567655677777fbeds"
            + "kmkkmmmnmnnnnnonoomnonnnnlmnmnnomlkmmnnlnmmolmnnllmlnmnnkmmmnmmn"
            + "qqkjmnmpqqqrrqopjlqrrqrollqqsrrrkoklmllnmmppooqnqrqqrrrrrsrrrrrqu";

    private static final int LONGEST = 30;
    private static final int END = 256;

    /** The number of codes of each length. */
    private static final int[] COUNTS = new int[LONGEST + 1];

    /** The symbols in code order. */
    private static final int[] SYMBOLS = new int[END + 1];

    static {
        int at = 0;
        for (int length = 1; length <= LONGEST; length++) {
            for (int symbol = 0; symbol <= END; symbol++) {
                if (Character.digit(LENGTHS.charAt(symbol), 36) == length) {
                    SYMBOLS[at++] = symbol;
                    COUNTS[length]++;
                }
            }
        }
    }

    private Huffman() {}

    /**
     * @throws IOException if the encoding is invalid
     */
    static String decode(byte[] bytes, int from, int length) throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream(2 * length);
        int code = 0;
        int bits = 0;
        int first = 0;
        int index = 0;
        for (int bit = 0; bit < 8 * length; bit++) {
            code = code << 1 | bytes[from + bit / 8] >> 7 - bit % 8 & 1;
            first <<= 1;
            bits++;
            int count = COUNTS[bits];
            if (code - first < count) {
                int symbol = SYMBOLS[index + code - first];
                if (symbol == END) {
                    throw new IOException("hpack: invalid Huffman-encoded data");
                }
                text.write(symbol);
                code = 0;
                bits = 0;
                first = 0;
                index = 0;
            } else {
                first += count;
                index += count;
            }
        }
        if (bits > 7 || code != (1 << bits) - 1) {
            // Padding must be a prefix of the EOS code, which is all ones.
            throw new IOException("hpack: invalid Huffman-encoded data");
        }
        return text.toString(StandardCharsets.UTF_8);
    }
}
