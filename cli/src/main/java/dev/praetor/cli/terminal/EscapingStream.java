package dev.praetor.cli.terminal;

import dev.praetor.base.go.GoQuote;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/**
 * Output to a terminal. Names and errors come from other users of the cluster, so control characters are shown as
 * escapes ({@code \x1b}) and cannot move the cursor, retitle the window or write to the clipboard. Newlines and tabs
 * pass. Thread-safe.
 */
public final class EscapingStream extends PrintStream {

    private final PrintStream raw;

    public EscapingStream(OutputStream tty) {
        super(new Escaping(tty), false, StandardCharsets.UTF_8);
        raw = new PrintStream(tty, false, StandardCharsets.UTF_8);
    }

    /** The same terminal without escaping. Writes to both streams keep their order. */
    PrintStream raw() {
        return raw;
    }

    /** Whether a terminal acts on a character: C0 and C1 controls, and the characters that reorder text. */
    static boolean isControl(int character) {
        return Character.isISOControl(character)
                || (character >= 0x202a && character <= 0x202e)
                || (character >= 0x2066 && character <= 0x2069);
    }

    /** Returns the text as this stream would show it. */
    public static String escape(String text) {
        StringBuilder escaped = new StringBuilder(text.length());
        for (int at = 0; at < text.length(); at++) {
            char character = text.charAt(at);
            if (!isControl(character) || character == '\n' || character == '\t' || text.startsWith("\r\n", at)) {
                escaped.append(character);
            } else {
                String quoted = GoQuote.quote(String.valueOf(character));
                escaped.append(quoted, 1, quoted.length() - 1);
            }
        }
        return escaped.toString();
    }

    /** Returns the text escaped and on one line, so that it cannot pose as further output, even in a pipe. */
    public static String oneLine(String text) {
        return escape(text.replaceAll("[\\t\\v]\\s*", " "));
    }

    /** Each write is decoded by itself; bytes that are not UTF-8 become U+FFFD. */
    private static final class Escaping extends OutputStream {

        private final OutputStream tty;

        Escaping(OutputStream tty) {
            this.tty = tty;
        }

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            String text = new String(bytes, offset, length, StandardCharsets.UTF_8);
            tty.write(escape(text).getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public void flush() throws IOException {
            tty.flush();
        }
    }
}
