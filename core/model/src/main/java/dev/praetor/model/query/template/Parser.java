package dev.praetor.model.query.template;

import dev.praetor.base.go.GoNumbers;
import dev.praetor.base.go.GoParseException;
import java.util.ArrayList;
import java.util.List;

/** Parses a template string. Not thread-safe. */
final class Parser {

    /** The operators, from lowest to highest precedence. */
    private static final List<List<String>> OPERATORS = List.of(
            List.of("||"),
            List.of("&&"),
            List.of("==", "!="),
            List.of(">", ">=", "<", "<="),
            List.of("+", "-"),
            List.of("*", "/", "%"));

    /** The maximum nesting depth, which bounds stack usage. Consul has no limit. */
    private static final int MAX_DEPTH = 100;

    /** The maximum number of operations per string, for the same reason. */
    private static final int MAX_OPERATIONS = 500;

    private final Scanner tokens;
    private int depth;
    private int operationCount;

    private Parser(String text) {
        tokens = new Scanner(text);
    }

    /** @throws TemplateException {@code parse error at 1:6: …} */
    static Expression parse(String text) {
        return new Parser(text).joined(TokenKind.LITERAL, TokenKind.END_OF_TEXT);
    }

    /** Text with expressions, up to the end or a closing quote. */
    private Expression joined(TokenKind text, TokenKind end) {
        Position start = tokens.peek().position();
        if (end == TokenKind.CLOSING_QUOTE) {
            tokens.read();
        }
        List<Expression> parts = new ArrayList<>();
        for (Token token = tokens.read(); token.kind() != end; token = tokens.read()) {
            if (token.kind() == text) {
                parts.add(new Expression.Constant(Type.STRING, unescaped(token), token.position()));
            } else if (token.kind() == TokenKind.BEGIN) {
                parts.add(expression());
                require(TokenKind.END, "\"}\"");
            } else {
                throw unexpected("\"${\"", token);
            }
        }
        if (parts.isEmpty()) {
            return new Expression.Constant(Type.STRING, "", start);
        }
        boolean isLiteral = parts.size() == 1
                && parts.getFirst() instanceof Expression.Constant constant
                && constant.type() == Type.STRING;
        return isLiteral ? parts.getFirst() : new Expression.Interpolation(List.copyOf(parts), start);
    }

    /** Resolves {@code $$} and, inside quotes, backslash escapes. */
    private static String unescaped(Token token) {
        String raw = token.content();
        StringBuilder text = new StringBuilder(raw.length());
        for (int at = 0; at < raw.length(); at++) {
            char next = raw.charAt(at);
            if (next == '$' && raw.startsWith("$$", at)) {
                at++;
            } else if (next == '\\' && token.kind() == TokenKind.STRING) {
                next = escaped(token, at);
                at++;
            }
            text.append(next);
        }
        return text.toString();
    }

    private static char escaped(Token token, int at) {
        String raw = token.content();
        Position start = token.position();
        Position place = new Position(start.line(), start.column() + raw.codePointCount(0, at));
        if (at + 1 == raw.length()) {
            throw error(place, "unfinished backslash escape sequence");
        }
        return switch (raw.charAt(at + 1)) {
            case '\\' -> '\\';
            case 'n' -> '\n';
            case '"' -> '"';
            default -> throw error(place, "invalid backslash escape sequence");
        };
    }

    private Expression expression() {
        if (depth == MAX_DEPTH) {
            throw error(tokens.peek().position(), "expressions nest too deeply");
        }
        depth++;
        Expression parsed = conditional();
        depth--;
        return parsed;
    }

    private Expression conditional() {
        Position start = tokens.peek().position();
        Expression condition = operations(0);
        if (!tokens.peek().isOperator("?")) {
            return condition;
        }
        tokens.read();
        Expression whenTrue = expression();
        requireOperator(":", ":");
        return new Expression.Conditional(condition, whenTrue, expression(), start);
    }

    /** Parses left-associative operations of this precedence level or higher. */
    private Expression operations(int level) {
        if (level == OPERATORS.size()) {
            return operand();
        }
        Position start = tokens.peek().position();
        Expression left = operations(level + 1);
        for (Token next = tokens.peek(); isOneOf(OPERATORS.get(level), next); next = tokens.peek()) {
            operationCount++;
            if (operationCount > MAX_OPERATIONS) {
                throw error(next.position(), "too many operations");
            }
            tokens.read();
            left = new Expression.Operation(next.content(), left, operations(level + 1), start);
        }
        return left;
    }

    private static boolean isOneOf(List<String> operators, Token token) {
        return token.kind() == TokenKind.OPERATOR && operators.contains(token.content());
    }

    private Expression operand() {
        Token next = tokens.peek();
        return switch (next.kind()) {
            case OPENING_QUOTE -> quoted();
            case INTEGER, FLOAT, BOOL -> constant(tokens.read());
            case IDENTIFIER -> name(tokens.read());
            case OPERATOR ->
                switch (next.content()) {
                    case "(" -> parenthesized();
                    case "-" -> negated(new Expression.Constant(Type.INT, 0L, next.position()), "-");
                    case "!" -> negated(new Expression.Constant(Type.BOOL, false, next.position()), "==");
                    default -> throw unexpected("expression", next);
                };
            default -> throw unexpected("expression", next);
        };
    }

    private Expression quoted() {
        if (depth == MAX_DEPTH) {
            throw error(tokens.peek().position(), "expressions nest too deeply");
        }
        return joined(TokenKind.STRING, TokenKind.CLOSING_QUOTE);
    }

    private Expression parenthesized() {
        tokens.read();
        Expression inner = expression();
        requireOperator(")", "\")\"");
        return inner;
    }

    /** {@code -x} is {@code 0 - x}, {@code !x} is {@code false == x}. */
    private Expression negated(Expression.Constant left, String operator) {
        tokens.read();
        if (depth == MAX_DEPTH) {
            throw error(left.position(), "expressions nest too deeply");
        }
        depth++;
        Expression operand = operand();
        depth--;
        return new Expression.Operation(operator, left, operand, left.position());
    }

    private static Expression constant(Token token) {
        String source = token.content();
        return switch (token.kind()) {
            case INTEGER -> new Expression.Constant(Type.INT, number(token), token.position());
            case FLOAT -> new Expression.Constant(Type.FLOAT, Double.valueOf(source), token.position());
            default -> new Expression.Constant(Type.BOOL, source.equals("true"), token.position());
        };
    }

    private static Long number(Token token) {
        try {
            return GoNumbers.atoi(token.content());
        } catch (GoParseException invalid) {
            throw error(token.position(), "invalid integer: " + invalid.getMessage());
        }
    }

    /** A variable, or the call of a function. */
    private Expression name(Token name) {
        Expression.Variable variable = new Expression.Variable(name.content(), name.position());
        Token next = tokens.peek();
        if (next.isOperator("(")) {
            tokens.read();
            return new Expression.Call(name.content(), arguments(), name.position());
        }
        if (next.isOperator("[")) {
            tokens.read();
            Expression key = expression();
            requireOperator("]", "\"]\"");
            return new Expression.Element(variable, key, next.position());
        }
        return variable;
    }

    private List<Expression> arguments() {
        List<Expression> arguments = new ArrayList<>();
        while (!tokens.peek().isOperator(")")) {
            arguments.add(expression());
            if (!tokens.peek().isOperator(",")) {
                break;
            }
            tokens.read();
        }
        requireOperator(")", "\")\"");
        return List.copyOf(arguments);
    }

    private void require(TokenKind kind, String expected) {
        Token token = tokens.read();
        if (token.kind() != kind) {
            throw unexpected(expected, token);
        }
    }

    private void requireOperator(String operator, String expected) {
        Token token = tokens.read();
        if (!token.isOperator(operator)) {
            throw unexpected(expected, token);
        }
    }

    private static TemplateException unexpected(String expected, Token found) {
        return error(found.position(), "expected " + expected + " but found " + found.description());
    }

    private static TemplateException error(Position position, String message) {
        return new TemplateException("parse error at " + position + ": " + message);
    }
}
