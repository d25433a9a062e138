package dev.praetor.base.syntax;

import dev.praetor.base.text.TextPosition;

/**
 * The first error in a value.
 *
 * @param line 1-based
 * @param column 1-based, in characters, without a byte order mark
 * @param reason contains no part of the value
 */
public record SyntaxError(Syntax syntax, int line, int column, String reason) {

    SyntaxError(Syntax syntax, TextPosition position, String reason) {
        this(syntax, position.line(), position.column(), reason);
    }

    /** For example, {@code invalid YAML at line 3, column 7: a quoted string is not closed}. */
    public String message() {
        return "invalid " + syntax.label() + " at line " + line + ", column " + column + ": " + reason;
    }
}
