package dev.praetor.interop.golden;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A strict JSON parser (RFC 8259) and a canonical writer. Values are maps, lists, strings, {@link BigDecimal}s without
 * trailing zeros, booleans and null. Shares no code with the implementation under test.
 */
final class Json {

    /** Reports invalid JSON and the offset of the error. */
    static final class Malformed extends Exception {
        private static final long serialVersionUID = 1;

        Malformed(String message) {
            super(message);
        }
    }

    private final String text;
    private int position;

    private Json(String text) {
        this.text = text;
    }

    /** Parses a single JSON value. */
    static @Nullable Object parse(String text) throws Malformed {
        Json reader = new Json(text);
        Object value = reader.value();
        reader.skipWhitespace();
        if (reader.position < text.length()) {
            throw reader.malformed("extra data");
        }
        return value;
    }

    /** Writes JSON with sorted keys, a space after each comma and colon, and non-ASCII characters escaped. */
    static String write(@Nullable Object value) {
        return switch (value) {
            case null -> "null";
            case String string -> quoted(string);
            case BigDecimal number -> number.toPlainString();
            case List<?> list -> list.stream().map(Json::write).collect(Collectors.joining(", ", "[", "]"));
            case Map<?, ?> map ->
                new TreeMap<>(map)
                        .entrySet().stream()
                                .map(entry -> quoted((String) entry.getKey()) + ": " + write(entry.getValue()))
                                .collect(Collectors.joining(", ", "{", "}"));
            default -> value.toString();
        };
    }

    private static String quoted(String string) {
        StringBuilder out = new StringBuilder("\"");
        for (int at = 0; at < string.length(); at++) {
            char c = string.charAt(at);
            switch (c) {
                case '"', '\\' -> out.append('\\').append(c);
                case '\n' -> out.append("\\n");
                case '\r' -> out.append("\\r");
                case '\t' -> out.append("\\t");
                case '\b' -> out.append("\\b");
                case '\f' -> out.append("\\f");
                default -> out.append(c < 0x20 || c > 0x7e ? String.format("\\u%04x", (int) c) : String.valueOf(c));
            }
        }
        return out.append('"').toString();
    }

    private @Nullable Object value() throws Malformed {
        skipWhitespace();
        char c = peek();
        return switch (c) {
            case '{' -> object();
            case '[' -> list();
            case '"' -> string();
            case 't' -> literal("true", true);
            case 'f' -> literal("false", false);
            case 'n' -> literal("null", null);
            default -> number();
        };
    }

    private Map<String, @Nullable Object> object() throws Malformed {
        Map<String, @Nullable Object> map = new LinkedHashMap<>();
        position++;
        skipWhitespace();
        if (peek() == '}') {
            position++;
            return map;
        }
        while (true) {
            skipWhitespace();
            if (peek() != '"') {
                throw malformed("a name is expected");
            }
            String name = string();
            skipWhitespace();
            if (peek() != ':') {
                throw malformed("a colon is expected");
            }
            position++;
            map.put(name, value());
            if (ends('}')) {
                return map;
            }
        }
    }

    private List<@Nullable Object> list() throws Malformed {
        List<@Nullable Object> list = new ArrayList<>();
        position++;
        skipWhitespace();
        if (peek() == ']') {
            position++;
            return list;
        }
        while (true) {
            list.add(value());
            if (ends(']')) {
                return list;
            }
        }
    }

    private boolean ends(char close) throws Malformed {
        skipWhitespace();
        char c = peek();
        position++;
        if (c != close && c != ',') {
            throw malformed("a comma or " + close + " is expected");
        }
        return c == close;
    }

    private String string() throws Malformed {
        StringBuilder out = new StringBuilder();
        position++;
        while (true) {
            char c = peek();
            position++;
            if (c == '"') {
                return out.toString();
            }
            if (c < 0x20) {
                throw malformed("a control character in a string");
            }
            out.append(c == '\\' ? escape() : c);
        }
    }

    private char escape() throws Malformed {
        char c = peek();
        position++;
        return switch (c) {
            case '"', '\\', '/' -> c;
            case 'n' -> '\n';
            case 'r' -> '\r';
            case 't' -> '\t';
            case 'b' -> '\b';
            case 'f' -> '\f';
            case 'u' -> {
                if (position + 4 > text.length()
                        || !text.substring(position, position + 4).matches("[0-9a-fA-F]{4}")) {
                    throw malformed("four hexadecimal digits are expected");
                }
                position += 4;
                yield (char) Integer.parseInt(text.substring(position - 4, position), 16);
            }
            default -> throw malformed("no such escape");
        };
    }

    private BigDecimal number() throws Malformed {
        int start = position;
        while (position < text.length() && "+-.eE0123456789".indexOf(text.charAt(position)) >= 0) {
            position++;
        }
        String token = text.substring(start, position);
        if (!token.matches("-?(0|[1-9][0-9]*)(\\.[0-9]+)?([eE][+-]?[0-9]+)?")) {
            throw malformed("a value is expected");
        }
        BigDecimal number =
                token.matches("-?[0-9]+") ? new BigDecimal(token) : BigDecimal.valueOf(Double.parseDouble(token));
        return number.stripTrailingZeros();
    }

    private @Nullable Object literal(String word, @Nullable Object value) throws Malformed {
        if (!text.startsWith(word, position)) {
            throw malformed("a value is expected");
        }
        position += word.length();
        return value;
    }

    private char peek() throws Malformed {
        if (position >= text.length()) {
            throw malformed("the text ends early");
        }
        return text.charAt(position);
    }

    private void skipWhitespace() {
        while (position < text.length() && " \t\r\n".indexOf(text.charAt(position)) >= 0) {
            position++;
        }
    }

    private Malformed malformed(String what) {
        return new Malformed(what + " at " + position);
    }
}
