package dev.praetor.client.json;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses one JSON document (RFC 8259). Not thread-safe. */
final class JsonParser {

    /** Prevents deeply nested input from overflowing the stack. */
    private static final int MAX_DEPTH = 500;

    private static final Pattern NUMBER =
            Pattern.compile("-?(?:0|[1-9][0-9]{0,999})(?:\\.[0-9]{1,999})?(?:[eE][+-]?[0-9]{1,9})?");

    private final String text;
    private int at;
    private int depth;

    JsonParser(String text) {
        this.text = text;
    }

    @Nullable
    Object whole() {
        Object value = value();
        if (next() != END) {
            throw unexpected("end of input");
        }
        return value;
    }

    private static final char END = '\uffff';

    /** Skips whitespace and returns the next character without consuming it. */
    private char next() {
        while (at < text.length() && " \t\r\n".indexOf(text.charAt(at)) >= 0) {
            at++;
        }
        return at < text.length() ? text.charAt(at) : END;
    }

    private @Nullable Object value() {
        return switch (next()) {
            case '{' -> object();
            case '[' -> array();
            case '"' -> string();
            case 't' -> word("true", true);
            case 'f' -> word("false", false);
            case 'n' -> word("null", null);
            default -> number();
        };
    }

    private Map<String, @Nullable Object> object() {
        enter();
        Map<String, @Nullable Object> members = new LinkedHashMap<>();
        while (more(members.isEmpty(), '}')) {
            if (next() != '"') {
                throw unexpected("a quoted name");
            }
            String name = string();
            if (next() != ':') {
                throw unexpected("':'");
            }
            at++;
            members.put(name, value());
        }
        return members;
    }

    private List<@Nullable Object> array() {
        enter();
        List<@Nullable Object> elements = new ArrayList<>();
        while (more(elements.isEmpty(), ']')) {
            elements.add(value());
        }
        return elements;
    }

    private void enter() {
        at++;
        if (++depth > MAX_DEPTH) {
            throw new JsonException("JSON is nested more than " + MAX_DEPTH + " levels deep");
        }
    }

    /** Returns whether another element follows, consuming the comma or the closing bracket. */
    private boolean more(boolean first, char end) {
        char next = next();
        if (next == end) {
            at++;
            depth--;
            return false;
        }
        if (!first) {
            if (next != ',') {
                throw unexpected("',' or '" + end + "'");
            }
            at++;
        }
        return true;
    }

    private String string() {
        StringBuilder out = new StringBuilder();
        int from = ++at;
        while (at < text.length()) {
            char next = text.charAt(at);
            if (next == '"') {
                out.append(text, from, at++);
                return out.toString();
            }
            if (next < ' ') {
                throw unexpected("control characters to be escaped");
            }
            if (next == '\\') {
                out.append(text, from, at++);
                out.append(escaped());
                from = at;
            } else {
                at++;
            }
        }
        throw unexpected("'\"'");
    }

    private char escaped() {
        char kind = at < text.length() ? text.charAt(at) : END;
        if (kind == 'u') {
            return unicode();
        }
        int place = "\"\\/bfnrt".indexOf(kind);
        if (place < 0) {
            throw unexpected("an escape sequence");
        }
        at++;
        return "\"\\/\b\f\n\r\t".charAt(place);
    }

    private char unicode() {
        int value = 0;
        for (int digits = 0; digits < 4; digits++) {
            at++;
            int digit = at < text.length() && text.charAt(at) < 128 ? Character.digit(text.charAt(at), 16) : -1;
            if (digit < 0) {
                throw unexpected("a hexadecimal digit");
            }
            value = value * 16 + digit;
        }
        at++;
        return (char) value;
    }

    private @Nullable Object word(String word, @Nullable Object value) {
        if (!text.startsWith(word, at)) {
            throw unexpected("a value");
        }
        at += word.length();
        return value;
    }

    private BigDecimal number() {
        Matcher number = NUMBER.matcher(text).region(at, text.length());
        if (!number.lookingAt()) {
            throw unexpected("a value");
        }
        at = number.end();
        return new BigDecimal(number.group());
    }

    private JsonException unexpected(String expected) {
        String found = at < text.length() ? "'" + text.charAt(at) + "'" : "end of input";
        return new JsonException("invalid JSON: expected " + expected + " at character " + (at + 1) + ", got " + found);
    }
}
