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
    private final Matcher number;
    private final @Nullable Layout layout;
    private int position;
    private int depth;

    /** @param layout receives the positions of all members, unless it is null */
    JsonParser(String text, @Nullable Layout layout) {
        this.layout = layout;
        this.text = text;
        this.number = NUMBER.matcher(text);
    }

    @Nullable
    Object parseDocument() {
        Object value = value();
        if (peek() != END) {
            throw unexpected("end of input");
        }
        return value;
    }

    private static final char END = '\uffff';

    /** Skips whitespace and returns the next character without consuming it. */
    private char peek() {
        for (; position < text.length(); position++) {
            char next = text.charAt(position);
            if (next != ' ' && next != '\n' && next != '\r' && next != '\t') {
                return next;
            }
        }
        return END;
    }

    private @Nullable Object value() {
        return switch (peek()) {
            case '{' -> object();
            case '[' -> array();
            case '"' -> string();
            case 't' -> literal("true", true);
            case 'f' -> literal("false", false);
            case 'n' -> literal("null", null);
            default -> number();
        };
    }

    private Map<String, @Nullable Object> object() {
        enter();
        Map<String, @Nullable Object> members = new LinkedHashMap<>();
        while (hasMore(members.isEmpty(), '}')) {
            if (peek() != '"') {
                throw unexpected("a quoted name");
            }
            int start = position;
            String name = string();
            if (peek() != ':') {
                throw unexpected("':'");
            }
            position++;
            members.put(name, member(members, name, start));
        }
        return members;
    }

    private List<@Nullable Object> array() {
        enter();
        List<@Nullable Object> elements = new ArrayList<>();
        while (hasMore(elements.isEmpty(), ']')) {
            peek();
            elements.add(member(elements, "", position));
        }
        return elements;
    }

    private @Nullable Object member(Object container, String name, int start) {
        peek();
        int valueStart = position;
        Object value = value();
        if (layout != null) {
            layout.add(container, Layout.Member.inBrackets(name, value, start, valueStart, position));
        }
        return value;
    }

    private void enter() {
        position++;
        if (++depth > MAX_DEPTH) {
            throw new JsonException("JSON is nested more than " + MAX_DEPTH + " levels deep");
        }
    }

    /** Returns whether another element follows, consuming the comma or the closing bracket. */
    private boolean hasMore(boolean first, char end) {
        char next = peek();
        if (next == end) {
            position++;
            depth--;
            return false;
        }
        if (!first) {
            if (next != ',') {
                throw unexpected("',' or '" + end + "'");
            }
            position++;
        }
        return true;
    }

    private String string() {
        // Most strings have no escapes, and need no builder.
        StringBuilder out = null;
        int from = ++position;
        while (position < text.length()) {
            char next = text.charAt(position);
            if (next == '"') {
                String rest = text.substring(from, position++);
                return out == null ? rest : out.append(rest).toString();
            }
            if (next < ' ') {
                throw unexpected("control characters to be escaped");
            }
            if (next == '\\') {
                out = out == null ? new StringBuilder() : out;
                out.append(text, from, position++);
                out.append(readEscape());
                from = position;
            } else {
                position++;
            }
        }
        throw unexpected("'\"'");
    }

    private char readEscape() {
        char kind = position < text.length() ? text.charAt(position) : END;
        if (kind == 'u') {
            return unicode();
        }
        int index = "\"\\/bfnrt".indexOf(kind);
        if (index < 0) {
            throw unexpected("an escape sequence");
        }
        position++;
        return "\"\\/\b\f\n\r\t".charAt(index);
    }

    private char unicode() {
        int value = 0;
        for (int digits = 0; digits < 4; digits++) {
            position++;
            int digit = position < text.length() && text.charAt(position) < 128
                    ? Character.digit(text.charAt(position), 16)
                    : -1;
            if (digit < 0) {
                throw unexpected("a hexadecimal digit");
            }
            value = value * 16 + digit;
        }
        position++;
        return (char) value;
    }

    private @Nullable Object literal(String word, @Nullable Object value) {
        if (!text.startsWith(word, position)) {
            throw unexpected("a value");
        }
        position += word.length();
        return value;
    }

    private BigDecimal number() {
        if (!number.region(position, text.length()).lookingAt()) {
            throw unexpected("a value");
        }
        position = number.end();
        return new BigDecimal(number.group());
    }

    private JsonException unexpected(String expected) {
        String found = position < text.length() ? "'" + text.charAt(position) + "'" : "end of input";
        return new JsonException(
                "invalid JSON: expected " + expected + " at character " + (position + 1) + ", got " + found);
    }
}
