package dev.praetor.server.auth.method;

import dev.praetor.base.go.GoQuote;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Substitutes {@code ${name}} variables in a string, lowercasing their values as Consul does. A doubled dollar sign
 * before the brace escapes it. No other expression of Consul's template language is supported. Single-use and not
 * thread-safe.
 */
final class Interpolation {

    private static final String OPEN = "${";

    private final String text;
    private final Function<String, @Nullable String> values;
    private int at;

    private Interpolation(String text, Function<String, @Nullable String> values) {
        this.text = text;
        this.values = values;
    }

    /**
     * @throws MethodException with the position of a syntax error or unknown variable
     */
    static String of(String text, Map<String, String> values) throws MethodException {
        return text.contains(OPEN) ? new Interpolation(text, values::get).run() : text;
    }

    /** Throws unless each expression is the name of a variable, which need not exist. */
    static void checkSyntax(String text) throws MethodException {
        var _ = new Interpolation(text, name -> isLiteral(name) ? null : "").run();
    }

    private static boolean isLiteral(String name) {
        return name.equals("true")
                || name.equals("false")
                || name.charAt(0) == '-'
                || Character.isDigit(name.charAt(0));
    }

    private String run() throws MethodException {
        StringBuilder result = new StringBuilder();
        while (at < text.length()) {
            if (text.startsWith("$" + OPEN, at)) {
                result.append(OPEN);
                at += 3;
            } else if (text.startsWith(OPEN, at)) {
                at += 2;
                result.append(value().toLowerCase(Locale.ROOT));
            } else {
                result.append(text.charAt(at++));
            }
        }
        return result.toString();
    }

    private String value() throws MethodException {
        skipWhitespace();
        int start = at;
        while (at < text.length() && isPartOfName(text.charAt(at))) {
            at++;
        }
        String name = text.substring(start, at);
        if (name.isEmpty()) {
            throw unexpected("expression");
        }
        skipWhitespace();
        if (!text.startsWith("}", at)) {
            throw unexpected("\"}\"");
        }
        at++;
        String value = values.apply(name);
        if (value == null) {
            throw new MethodException(position(start) + ": unknown variable accessed: " + name);
        }
        return value;
    }

    private void skipWhitespace() {
        while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
            at++;
        }
    }

    private static boolean isPartOfName(char character) {
        return character >= 'a' && character <= 'z'
                || character >= 'A' && character <= 'Z'
                || character >= '0' && character <= '9'
                || character == '.'
                || character == '_'
                || character == '-';
    }

    private MethodException unexpected(String expected) {
        String found = at == text.length()
                ? "end of string"
                : GoQuote.quote(text.substring(at, text.offsetByCodePoints(at, 1)));
        return new MethodException("parse error at " + position(at) + ": expected " + expected + " but found " + found);
    }

    /** Returns the 1-based line and column. */
    private String position(int offset) {
        String before = text.substring(0, offset);
        long line = before.chars().filter(character -> character == '\n').count() + 1;
        int column = before.codePointCount(before.lastIndexOf('\n') + 1, offset) + 1;
        return line + ":" + column;
    }
}
