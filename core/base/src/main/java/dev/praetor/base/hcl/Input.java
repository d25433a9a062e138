package dev.praetor.base.hcl;

import dev.praetor.base.go.GoUtf8;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * A character reader that tracks positions. Error positions must match Consul's, so it copies Consul's behavior: a
 * character is read and then unread if it belongs to the next token, and reading at the end of the input advances the
 * column irreversibly. Not thread-safe.
 */
final class Input {

    /** Returned by {@link #next} at the end of the input. */
    static final int END = -1;

    /** A lexical error. */
    record LexicalError(Position position, String message) {}

    private static final int REPLACEMENT = 0xfffd;

    private final byte[] text;
    private int cursor;
    private int line = 1;
    private int column;
    private int lengthOfLastLine;
    private int previousOffset;
    private int previousLine = 1;
    private int previousColumn;
    private @Nullable LexicalError error;

    Input(byte[] text) {
        this.text = text;
    }

    /** Skips spaces, tabs and line breaks, and reads the next character. */
    int nextNonWhitespace() {
        int character = next();
        while (character == ' ' || character == '\t' || character == '\n' || character == '\r') {
            character = next();
        }
        return character;
    }

    /** Reads a character. A zero byte reads as the end and invalid UTF-8 as U+FFFD; both record an error. */
    int next() {
        if (cursor >= text.length) {
            column++;
            return END;
        }
        previousOffset = cursor;
        previousLine = line;
        previousColumn = column;
        column++;
        int size = GoUtf8.characterLength(text, cursor, text.length);
        if (size == 0) {
            cursor++;
            error("illegal UTF-8 encoding");
            return REPLACEMENT;
        }
        int character =
                size == 1 ? text[cursor] : new String(text, cursor, size, StandardCharsets.UTF_8).codePointAt(0);
        cursor += size;
        if (character == '\n') {
            line++;
            lengthOfLastLine = column;
            column = 0;
        }
        if (character == 0) {
            error("unexpected null character (0x00)");
            return END;
        }
        return character;
    }

    /** Unreads the last character, which must not be {@link #END}. */
    void unread() {
        cursor = previousOffset;
        line = previousLine;
        column = previousColumn;
    }

    /** Unreads a character unless it is {@link #END}. */
    void unreadUnlessEnd(int character) {
        if (character != END) {
            unread();
        }
    }

    /** Returns the next byte without consuming it, or {@link #END}. Sufficient for ASCII lookahead. */
    int peek() {
        return cursor < text.length ? text[cursor] & 0xff : END;
    }

    /** Returns the position of the last character. */
    Position position() {
        if (column > 0) {
            return new Position(line, column);
        }
        return lengthOfLastLine > 0 ? new Position(line - 1, lengthOfLastLine) : new Position(1, 1);
    }

    /** The number of bytes read. */
    int offset() {
        return cursor;
    }

    /** The number of bytes read before the last character. */
    int offsetBefore() {
        return previousOffset;
    }

    String text(int from, int to) {
        return GoUtf8.decode(text, from, to);
    }

    /** Records an error at the last character, replacing any earlier one. */
    void error(String message) {
        error = new LexicalError(position(), message);
    }

    @Nullable
    LexicalError error() {
        return error;
    }
}
