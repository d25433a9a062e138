package dev.praetor.model.query.template;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Tokenizes a template string. Not thread-safe. */
final class Scanner {

    private static final List<String> LONG_OPERATORS = List.of("!=", "<=", ">=", "==", "&&", "||");
    private static final String OPERATORS = "()[],.+-*/%?:!<>";

    private final String text;
    private final Deque<Token> ready = new ArrayDeque<>();
    private int at;
    private int line = 1;
    private int column = 1;

    /** The number of enclosing interpolations. Inside one, literal text is quoted. */
    private int depth;

    private boolean inExpression;

    Scanner(String text) {
        this.text = text;
    }

    /** Returns the next token without consuming it. At the end of the input, always returns the end token. */
    Token peek() {
        if (ready.isEmpty()) {
            if (inExpression) {
                scanExpressionToken();
            } else {
                text();
            }
        }
        return ready.element();
    }

    /** Takes the next token. */
    Token read() {
        Token token = peek();
        if (token.kind() != TokenKind.END_OF_TEXT) {
            ready.remove();
        }
        return token;
    }

    private Position position() {
        return new Position(line, column);
    }

    /** Consumes a token of ASCII characters on one line. */
    private Token consume(TokenKind kind, int length) {
        Token token = new Token(kind, text.substring(at, at + length), position());
        at += length;
        column += length;
        return token;
    }

    private void add(Token token) {
        ready.add(token);
        if (token.kind() == TokenKind.INVALID) {
            // Stop at the first invalid token.
            ready.add(new Token(TokenKind.END_OF_TEXT, "", position()));
        }
    }

    /** Scans literal text and its terminator: an interpolation, a closing quote or the end. */
    private void text() {
        int start = at;
        Position from = position();
        boolean quoted = depth > 0;
        while (at < text.length() && !text.startsWith("${", at) && !(quoted && text.charAt(at) == '"')) {
            boolean escaped =
                    text.startsWith("$$", at) || quoted && (text.startsWith("\\\"", at) || text.startsWith("\\\\", at));
            if (escaped) {
                at += 2;
                column += 2;
            } else {
                character();
            }
        }
        if (at == text.length() && quoted) {
            add(new Token(TokenKind.INVALID, text.substring(start), from));
            return;
        }
        if (at > start) {
            add(new Token(quoted ? TokenKind.STRING : TokenKind.LITERAL, text.substring(start, at), from));
        }
        if (at == text.length()) {
            add(consume(TokenKind.END_OF_TEXT, 0));
            return;
        }
        boolean begins = text.charAt(at) == '$';
        add(begins ? consume(TokenKind.BEGIN, 2) : consume(TokenKind.CLOSING_QUOTE, 1));
        depth += begins ? 1 : 0;
        inExpression = true;
    }

    private void character() {
        if (text.charAt(at) == '\n') {
            line++;
            column = 1;
            at++;
            return;
        }
        column++;
        at += Character.charCount(text.codePointAt(at));
    }

    /** A token within an expression. */
    private void scanExpressionToken() {
        while (at < text.length() && " \t\r\n".indexOf(text.charAt(at)) >= 0) {
            character();
        }
        if (at == text.length()) {
            add(consume(TokenKind.END_OF_TEXT, 0));
            return;
        }
        char next = text.charAt(at);
        if (next == '}') {
            depth--;
            inExpression = false;
            add(consume(TokenKind.END, 1));
        } else if (next == '"') {
            inExpression = false;
            add(consume(TokenKind.OPENING_QUOTE, 1));
        } else if (LONG_OPERATORS.stream().anyMatch(operator -> text.startsWith(operator, at))) {
            add(consume(TokenKind.OPERATOR, 2));
        } else if (OPERATORS.indexOf(next) >= 0) {
            add(consume(TokenKind.OPERATOR, 1));
        } else if (isDigit(next)) {
            number();
        } else {
            word();
        }
    }

    private static boolean isDigit(char character) {
        return character >= '0' && character <= '9';
    }

    /** Digits with at most one point, which does not come last. */
    private void number() {
        int end = at;
        int point = -1;
        while (end < text.length() && (isDigit(text.charAt(end)) || text.charAt(end) == '.' && point < 0)) {
            point = text.charAt(end) == '.' ? end : point;
            end++;
        }
        boolean isInteger = point < 0 || point == end - 1 && end < text.length() && text.charAt(end) != '.';
        add(consume(isInteger ? TokenKind.INTEGER : TokenKind.FLOAT, (isInteger && point >= 0 ? point : end) - at));
    }

    private void word() {
        int start = at;
        Position from = position();
        int first = text.codePointAt(at);
        if (first != '_' && !Character.isLetter(first)) {
            character();
            add(new Token(TokenKind.INVALID, text.substring(start, at), from));
            return;
        }
        while (at < text.length() && isPartOfName(text.codePointAt(at))) {
            character();
        }
        String name = text.substring(start, at);
        boolean isBool = name.equals("true") || name.equals("false");
        add(new Token(isBool ? TokenKind.BOOL : TokenKind.IDENTIFIER, name, from));
    }

    private static boolean isPartOfName(int character) {
        return switch (Character.getType(character)) {
            case Character.UPPERCASE_LETTER,
                    Character.LOWERCASE_LETTER,
                    Character.TITLECASE_LETTER,
                    Character.MODIFIER_LETTER,
                    Character.OTHER_LETTER,
                    Character.NON_SPACING_MARK,
                    Character.ENCLOSING_MARK,
                    Character.COMBINING_SPACING_MARK,
                    Character.DECIMAL_DIGIT_NUMBER,
                    Character.LETTER_NUMBER,
                    Character.OTHER_NUMBER -> true;
            default -> character == '_' || character == '-' || character == '.';
        };
    }
}
