package dev.praetor.model.query.template;

/** The kind of a token. Operators are distinguished by their content. */
enum TokenKind {
    /** Text outside of expressions. */
    LITERAL,
    /** Text between quotes within an expression. */
    STRING,
    /** The beginning of an expression. */
    BEGIN,
    /** The end of an expression. */
    END,
    OPENING_QUOTE,
    CLOSING_QUOTE,
    INTEGER,
    FLOAT,
    BOOL,
    IDENTIFIER,
    OPERATOR,
    /** The end of the whole text. */
    END_OF_TEXT,
    /** Unrecognized input. */
    INVALID
}
