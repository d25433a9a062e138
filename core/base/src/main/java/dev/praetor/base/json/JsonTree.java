package dev.praetor.base.json;

import dev.praetor.base.text.RepeatedKey;
import dev.praetor.base.text.TextPosition;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Parses JSON into maps, lists, strings, booleans, {@link JsonNumber} and {@code null}. Maps keep insertion order, and
 * the last duplicate key wins. Strictness and error messages match Go's decoder. Nesting is limited to 1,000 levels.
 * Used by one thread.
 */
public final class JsonTree {

    private static final int MAX_DEPTH = 1_000;

    private final byte[] text;
    private final @Nullable List<RepeatedKey> repeated;

    private final List<String> path = new ArrayList<>();
    private int position;
    private int depth;

    private JsonTree(byte[] text, @Nullable List<RepeatedKey> repeated) {
        this.text = text;
        this.repeated = repeated;
    }

    /**
     * Parses a whole text.
     *
     * @throws JsonSyntaxException with Go's message
     */
    public static @Nullable Object parse(byte[] text) {
        return parse(text, null);
    }

    /**
     * Parses a whole text and reports the keys that it repeats.
     *
     * @param repeated receives them, up to {@link RepeatedKey#MAX_REPORTED}; {@code null} to ignore them
     * @throws JsonSyntaxException with Go's message
     */
    public static @Nullable Object parse(byte[] text, @Nullable List<RepeatedKey> repeated) {
        return new JsonTree(text, repeated).document();
    }

    private @Nullable Object document() {
        Object value = value("looking for beginning of value");
        skipWhitespace();
        if (position < text.length) {
            throw unexpected("after top-level value");
        }
        return value;
    }

    private void skipWhitespace() {
        while (position < text.length
                && (text[position] == ' '
                        || text[position] == '\t'
                        || text[position] == '\r'
                        || text[position] == '\n')) {
            position++;
        }
    }

    private JsonSyntaxException unexpected(String context) {
        if (position >= text.length) {
            return error("unexpected end of JSON input");
        }
        int c = text[position] & 0xff;
        String quoted = switch (c) {
            case '\'' -> "'\\''";
            case '\\' -> "'\\\\'";
            case '\n' -> "'\\n'";
            case '\r' -> "'\\r'";
            case '\t' -> "'\\t'";
            default -> c < 0x20 || c == 0x7f || (c >= 0x80 && c < 0xa0) ? escaped(c) : "'" + (char) c + "'";
        };
        return error("invalid character " + quoted + " " + context);
    }

    private JsonSyntaxException error(String message) {
        return new JsonSyntaxException(message, TextPosition.of(text, Math.min(position, text.length)));
    }

    private static String escaped(int c) {
        String hex = Integer.toHexString(c);
        if (c >= 0x80) {
            return "'\\u00" + hex + "'";
        }
        return "'\\x" + (hex.length() < 2 ? "0" : "") + hex + "'";
    }

    private @Nullable Object value(String context) {
        skipWhitespace();
        if (position >= text.length) {
            throw unexpected(context);
        }
        return switch (text[position]) {
            case '{' -> nested(true);
            case '[' -> nested(false);
            case '"' -> string();
            case 't' -> literal("true", true);
            case 'f' -> literal("false", false);
            case 'n' -> literal("null", null);
            case '-', '0', '1', '2', '3', '4', '5', '6', '7', '8', '9' -> number();
            default -> throw unexpected(context);
        };
    }

    private Object nested(boolean object) {
        depth++;
        if (depth > MAX_DEPTH) {
            throw error("exceeded max depth");
        }
        position++;
        Object result = object ? object() : array();
        depth--;
        return result;
    }

    private void member(Map<String, @Nullable Object> fields, String key) {
        int start = position;
        path.add(key);
        Object value = value("looking for beginning of value");
        if (repeated != null && repeated.size() < RepeatedKey.MAX_REPORTED && fields.containsKey(key)) {
            repeated.add(
                    new RepeatedKey(path, TextPosition.of(text, start).line(), Objects.equals(fields.get(key), value)));
        }
        path.removeLast();
        fields.put(key, value);
    }

    private Map<String, @Nullable Object> object() {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        skipWhitespace();
        if (position < text.length && text[position] == '}') {
            position++;
            return fields;
        }
        while (true) {
            skipWhitespace();
            if (position >= text.length || text[position] != '"') {
                throw unexpected("looking for beginning of object key string");
            }
            String key = string();
            skipWhitespace();
            if (position >= text.length || text[position] != ':') {
                throw unexpected("after object key");
            }
            position++;
            member(fields, key);
            skipWhitespace();
            if (position < text.length && text[position] == '}') {
                position++;
                return fields;
            }
            if (position >= text.length || text[position] != ',') {
                throw unexpected("after object key:value pair");
            }
            position++;
        }
    }

    private List<@Nullable Object> array() {
        List<@Nullable Object> items = new ArrayList<>();
        skipWhitespace();
        if (position < text.length && text[position] == ']') {
            position++;
            return items;
        }
        while (true) {
            items.add(value("looking for beginning of value"));
            skipWhitespace();
            if (position < text.length && text[position] == ']') {
                position++;
                return items;
            }
            if (position >= text.length || text[position] != ',') {
                throw unexpected("after array element");
            }
            position++;
        }
    }

    private @Nullable Object literal(String word, @Nullable Object value) {
        for (int i = 1; i < word.length(); i++) {
            position++;
            if (position >= text.length || text[position] != word.charAt(i)) {
                throw unexpected("in literal " + word + " (expecting '" + word.charAt(i) + "')");
            }
        }
        position++;
        return value;
    }

    private JsonNumber number() {
        int start = position;
        if (text[position] == '-') {
            position++;
            if (!atDigit()) {
                throw unexpected("in numeric literal");
            }
        }
        if (text[position] == '0') {
            position++;
        } else {
            skipDigits();
        }
        if (position < text.length && text[position] == '.') {
            position++;
            if (!atDigit()) {
                throw unexpected("after decimal point in numeric literal");
            }
            skipDigits();
        }
        if (position < text.length && (text[position] == 'e' || text[position] == 'E')) {
            position++;
            if (position < text.length && (text[position] == '+' || text[position] == '-')) {
                position++;
            }
            if (!atDigit()) {
                throw unexpected("in exponent of numeric literal");
            }
            skipDigits();
        }
        return new JsonNumber(new String(text, start, position - start, StandardCharsets.US_ASCII));
    }

    private boolean atDigit() {
        return position < text.length && text[position] >= '0' && text[position] <= '9';
    }

    private void skipDigits() {
        while (atDigit()) {
            position++;
        }
    }

    private String string() {
        position++;
        int start = position;
        while (position < text.length
                && text[position] != '"'
                && text[position] != '\\'
                && (text[position] & 0xff) >= 0x20) {
            position++;
        }
        if (position < text.length && text[position] == '"') {
            return new String(text, start, position++ - start, StandardCharsets.UTF_8);
        }
        StringBuilder out = new StringBuilder();
        while (true) {
            out.append(new String(text, start, position - start, StandardCharsets.UTF_8));
            if (position >= text.length || (text[position] != '"' && text[position] != '\\')) {
                throw unexpected("in string literal");
            }
            if (text[position] == '"') {
                position++;
                return out.toString();
            }
            position++;
            escape(out);
            start = position;
            while (position < text.length
                    && text[position] != '"'
                    && text[position] != '\\'
                    && (text[position] & 0xff) >= 0x20) {
                position++;
            }
        }
    }

    private void escape(StringBuilder out) {
        if (position >= text.length) {
            throw unexpected("in string escape code");
        }
        switch (text[position]) {
            case 'b' -> out.append('\b');
            case 'f' -> out.append('\f');
            case 'n' -> out.append('\n');
            case 'r' -> out.append('\r');
            case 't' -> out.append('\t');
            case '\\', '/', '"' -> out.append((char) text[position]);
            case 'u' -> {
                unicode(out);
                return;
            }
            default -> throw unexpected("in string escape code");
        }
        position++;
    }

    /** A lone surrogate becomes U+FFFD, as in Go. */
    private void unicode(StringBuilder out) {
        position++;
        char unit = fourDigits();
        if (!Character.isSurrogate(unit)) {
            out.append(unit);
            return;
        }
        int saved = position;
        if (Character.isHighSurrogate(unit)
                && position + 1 < text.length
                && text[position] == '\\'
                && text[position + 1] == 'u') {
            position += 2;
            char low = fourDigits();
            if (Character.isLowSurrogate(low)) {
                out.append(unit).append(low);
                return;
            }
            position = saved;
        }
        out.append('\ufffd');
    }

    private char fourDigits() {
        int unit = 0;
        for (int i = 0; i < 4; i++) {
            int digit = position < text.length ? Character.digit((char) (text[position] & 0x7f), 16) : -1;
            if (digit < 0 || text[position] < 0) {
                throw unexpected("in \\u hexadecimal character escape");
            }
            unit = unit * 16 + digit;
            position++;
        }
        return (char) unit;
    }
}
