package dev.praetor.base.hcl;

import dev.praetor.base.go.GoUtf8;
import java.nio.charset.StandardCharsets;

/**
 * Scans a heredoc from after its first {@code <} to the line that holds only the anchor, optionally indented. As in
 * Consul, a line shorter than the anchor plus its dash does not end the heredoc, so the closing {@code EOF} of
 * {@code <<-EOF} needs a leading space. Unlike in Consul, the closing line needs no newline. Not thread-safe.
 */
final class HeredocScanner {

    private final Input input;

    HeredocScanner(Input input) {
        this.input = input;
    }

    TokenKind scan() {
        if (input.next() != '<') {
            input.error("heredoc expected second '<', didn't see it");
            return TokenKind.HEREDOC;
        }
        int start = input.offset();
        int character = input.next();
        boolean indented = character == '-';
        if (indented) {
            character = input.next();
        }
        while (HclScanner.isLetter(character) || HclScanner.isDigit(character)) {
            character = input.next();
        }
        if (character == Input.END) {
            input.error("heredoc not terminated");
            return TokenKind.HEREDOC;
        }
        if (character != '\n') {
            input.error("invalid characters in heredoc anchor");
            return TokenKind.HEREDOC;
        }
        int length = input.offsetBefore() - start;
        String anchor = input.text(indented ? start + 1 : start, input.offsetBefore());
        if (anchor.isEmpty()) {
            input.error("zero-length heredoc anchor");
            return TokenKind.HEREDOC;
        }
        body(anchor, length);
        return TokenKind.HEREDOC;
    }

    private void body(String anchor, int minLength) {
        int lineStart = input.offset();
        while (true) {
            int character = input.next();
            if (character != '\n' && character != Input.END) {
                continue;
            }
            int end = character == Input.END ? input.offset() : input.offsetBefore();
            if (end - lineStart >= minLength && isAnchor(input.text(lineStart, end), anchor)) {
                return;
            }
            if (character == Input.END) {
                input.error("heredoc not terminated");
                return;
            }
            lineStart = input.offset();
        }
    }

    private static boolean isAnchor(String line, String anchor) {
        int start = 0;
        while (start < line.length() && isSpace(line.charAt(start))) {
            start++;
        }
        int end = line.length();
        while (end > start && line.charAt(end - 1) == '\r') {
            end--;
        }
        return line.substring(start, end).equals(anchor);
    }

    private static boolean isSpace(char c) {
        return c == ' ' || (c >= '\t' && c <= '\r');
    }

    /** Returns the value of a heredoc from its source text. */
    static String value(String heredoc) {
        byte[] text =
                (heredoc.endsWith("\n") ? heredoc : heredoc.stripTrailing() + "\n").getBytes(StandardCharsets.UTF_8);
        int firstLine = 0;
        while (text[firstLine] != '\n') {
            firstLine++;
        }
        int from = firstLine + 1;
        if (text[2] != '-') {
            return GoUtf8.decode(text, from, text.length - firstLine + 1);
        }
        String body = GoUtf8.decode(text, from, text.length - firstLine + 2);
        int lastLine = body.lastIndexOf('\n') + 1;
        String margin = body.substring(lastLine);
        StringBuilder shifted = new StringBuilder(body.length());
        int start = 0;
        while (start < lastLine) {
            if (!body.startsWith(margin, start)) {
                return trimAnchorIndent(text, from, text.length - firstLine + 1);
            }
            int end = body.indexOf('\n', start) + 1;
            shifted.append(body, start + margin.length(), end);
            start = end;
        }
        return shifted.toString();
    }

    /** Handles a heredoc with a line indented less than the anchor: only the anchor's indentation is removed. */
    private static String trimAnchorIndent(byte[] text, int from, int to) {
        int end = to;
        while (end > from && (text[end - 1] == ' ' || text[end - 1] == '\t')) {
            end--;
        }
        return GoUtf8.decode(text, from, end);
    }
}
