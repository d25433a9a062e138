package dev.praetor.base.text;

import dev.praetor.base.go.GoUtf8;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Decodes text as editors and shells save it: UTF-8, or UTF-16 with a byte order mark, which Windows PowerShell writes.
 * All methods return UTF-8 without a mark, as the parsers expect. Other encodings, such as Windows-1252, are rejected
 * because guessing could silently change names. Stateless.
 */
public final class TextDecoder {

    /** The maximum file size for {@link #read(Path)}, in bytes. */
    public static final int MAX_LENGTH = 16 * 1024 * 1024;

    private TextDecoder() {}

    /**
     * Reads a file of at most {@link #MAX_LENGTH} bytes.
     *
     * @throws TextException if it is too large or not valid text
     * @throws IOException if it cannot be read
     */
    public static byte[] read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] raw = in.readNBytes(MAX_LENGTH + 1);
            if (raw.length > MAX_LENGTH) {
                throw new TextException("longer than " + MAX_LENGTH + " bytes");
            }
            return utf8(raw);
        }
    }

    /**
     * Converts saved text to UTF-8. May return the given array.
     *
     * @throws TextException with the position of the first invalid byte
     */
    public static byte[] utf8(byte[] raw) throws TextException {
        ByteOrderMark mark = ByteOrderMark.of(raw);
        if (!mark.charset().equals(StandardCharsets.UTF_8)) {
            return utf8(raw, mark.length(), mark.charset());
        }
        byte[] text = withoutMark(raw);
        int invalid = GoUtf8.firstInvalid(text, 0, text.length);
        if (invalid < text.length) {
            throw new TextException(TextPosition.of(text, invalid) + ": " + notUtf8(text[invalid]));
        }
        return text;
    }

    /**
     * Like {@link #utf8(byte[])}, but never fails. Invalid UTF-8 is left for the parser to report, and invalid UTF-16
     * becomes U+FFFD.
     */
    public static byte[] withoutMark(byte[] raw) {
        ByteOrderMark mark = ByteOrderMark.of(raw);
        if (mark == ByteOrderMark.NONE) {
            return raw;
        }
        if (mark == ByteOrderMark.UTF_8) {
            return Arrays.copyOfRange(raw, mark.length(), raw.length);
        }
        return new String(raw, mark.length(), raw.length - mark.length(), mark.charset())
                .getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] utf8(byte[] raw, int from, Charset charset) throws TextException {
        CharsetDecoder decoder = charset.newDecoder();
        CharBuffer characters = CharBuffer.allocate((raw.length - from) / 2 + 1);
        CoderResult result = decoder.decode(ByteBuffer.wrap(raw, from, raw.length - from), characters, true);
        byte[] text = characters.flip().toString().getBytes(StandardCharsets.UTF_8);
        if (result.isError()) {
            throw new TextException(TextPosition.of(text, text.length) + ": invalid " + charset
                    + ", the encoding declared by the byte-order mark; save the text as UTF-8");
        }
        return text;
    }

    private static String notUtf8(byte invalid) {
        String windows1252 = new String(new byte[] {invalid}, Charset.forName("windows-1252"));
        String hint = windows1252.equals("\ufffd") ? "" : " (in Windows-1252 it is " + windows1252 + ")";
        return "the byte 0x" + Integer.toHexString(invalid & 0xff) + " is not UTF-8" + hint
                + "; save the text as UTF-8";
    }
}
