package dev.praetor.model.query.template;

import dev.praetor.base.go.GoQuote;

/** A token with its source text. */
record Token(TokenKind kind, String content, Position position) {

    boolean isOperator(String operator) {
        return kind == TokenKind.OPERATOR && content.equals(operator);
    }

    /** How errors name it. */
    String description() {
        return switch (kind) {
            case END_OF_TEXT -> "end of string";
            case INVALID -> "invalid sequence " + GoQuote.quote(content);
            case INTEGER -> "integer " + content;
            case FLOAT -> "float " + content;
            case STRING -> "string " + GoQuote.quote(content);
            case LITERAL -> "literal " + GoQuote.quote(content);
            case OPENING_QUOTE -> "opening quote";
            case CLOSING_QUOTE -> "closing quote";
            case OPERATOR ->
                switch (content) {
                    case "&&", "||", "!=", ">=", "<=" -> content;
                    default -> GoQuote.quote(content);
                };
            case BEGIN, END, BOOL, IDENTIFIER -> GoQuote.quote(content);
        };
    }
}
