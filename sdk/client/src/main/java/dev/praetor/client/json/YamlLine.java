package dev.praetor.client.json;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses the scalars and flow collections ({@code [a, b]}, <code>{a: 1}</code>) on one line of YAML. */
final class YamlLine {
    private static final Pattern NULL = Pattern.compile("|~|null|Null|NULL");

    private final String text;
    private final int number;
    private final int offset;
    private final Layout layout;
    private int at;

    /** @param offset where the line starts in its document */
    YamlLine(String text, int number, int offset, Layout layout) {
        this.text = text;
        this.number = number;
        this.offset = offset;
        this.layout = layout;
    }

    /** Returns the document offset of the next unread token. */
    int nextOffset() {
        peek();
        return offset + at;
    }

    /** Returns the document offset just after the last token that was read. */
    int endOffset() {
        int end = at;
        while (end > 0 && isSeparated(end - 1)) {
            end--;
        }
        return offset + end;
    }

    /** Consumes {@code key:} and returns the key. Consumes nothing and returns null if the line has no key. */
    @Nullable
    String key() {
        if ("[{".indexOf(peek()) < 0) {
            String key = scalar(false);
            if (peek() == ':' && isSeparated(at + 1)) {
                at++;
                return key;
            }
        }
        at = 0;
        return null;
    }

    /** Returns the unread text without a comment, for values that contain no quotes. */
    String rest() {
        return peek() == '\n' ? "" : text.substring(at).split("[ \t]#", 2)[0].strip();
    }

    /** Reads the rest of the line as a value. */
    @Nullable
    Object value() {
        Object value = value(0);
        if (peek() != '\n') {
            throw error("unexpected text after the value; quote values that contain ': '");
        }
        return value;
    }

    private @Nullable Object value(int depth) {
        if (depth > YamlParser.MAX_DEPTH) {
            throw error("nested more than " + YamlParser.MAX_DEPTH + " levels deep");
        }
        char first = peek();
        if (first == '[') {
            List<@Nullable Object> elements = new ArrayList<>();
            flow(']', () -> elements.add(member(elements, "", nextOffset(), depth)));
            return elements;
        }
        if (first == '{') {
            Map<String, @Nullable Object> members = new LinkedHashMap<>();
            flow('}', () -> {
                int start = nextOffset();
                String key = scalar(true);
                expect(':');
                put(members, key, member(members, key, start, depth));
            });
            return members;
        }
        String scalar = scalar(depth > 0);
        return first != '"' && first != '\'' && NULL.matcher(scalar).matches() ? null : scalar;
    }

    private @Nullable Object member(Object container, String name, int start, int depth) {
        int valueStart = nextOffset();
        Object value = value(depth + 1);
        layout.add(
                container, Layout.Member.inBrackets(name, value, start, valueStart, Math.max(valueStart, endOffset())));
        return value;
    }

    void put(Map<String, @Nullable Object> members, String key, @Nullable Object value) {
        if (members.containsKey(key)) {
            throw error("duplicate key " + key);
        }
        members.put(key, value);
    }

    private void flow(char end, Runnable element) {
        at++;
        while (peek() != end) {
            element.run();
            if (peek() != end) {
                expect(',');
            }
        }
        at++;
    }

    private void expect(char expected) {
        if (peek() != expected) {
            throw error("expected '" + expected + "'; brackets must close on the same line");
        }
        at++;
    }

    private String scalar(boolean inFlow) {
        char first = peek();
        if (first == '"' || first == '\'') {
            return quoted(first);
        }
        if ("&*!%@`|>".indexOf(first) >= 0 || "?-".indexOf(first) >= 0 && isSeparated(at + 1)) {
            throw error("a value that starts with '" + first + "' must be quoted; anchors and tags are not supported");
        }
        int from = at;
        while (at < text.length() && !endsPlainScalar(inFlow)) {
            at++;
        }
        return text.substring(from, at).strip();
    }

    private boolean endsPlainScalar(boolean inFlow) {
        char next = text.charAt(at);
        return isComment() || next == ':' && isSeparated(at + 1) || inFlow && ",[]{}".indexOf(next) >= 0;
    }

    private String quoted(char quote) {
        int from = at++;
        while (at < text.length()) {
            char next = text.charAt(at++);
            if (quote == '"' ? next == '\\' : next == quote && text.startsWith("'", at)) {
                at++;
            } else if (next == quote) {
                return quote == '"'
                        ? unescape(text.substring(from, at))
                        : text.substring(from + 1, at - 1).replace("''", "'");
            }
        }
        throw error("quotes must close on the same line");
    }

    private String unescape(String quoted) {
        try {
            return String.valueOf(JsonText.read(quoted.replace("\t", "\\t")));
        } catch (JsonException invalid) {
            throw error("only the escape sequences of JSON are supported");
        }
    }

    /** Skips spaces and returns the next character, or a line feed at a comment or the end of the line. */
    private char peek() {
        while (at < text.length() && isSeparated(at)) {
            at++;
        }
        return at == text.length() || isComment() ? '\n' : text.charAt(at);
    }

    private boolean isComment() {
        return text.charAt(at) == '#' && (at == 0 || isSeparated(at - 1));
    }

    private boolean isSeparated(int index) {
        return index >= text.length() || text.charAt(index) == ' ' || text.charAt(index) == '\t';
    }

    /** The message omits the line's text, which may contain a password. */
    JsonException error(String reason) {
        return new JsonException("invalid YAML at line " + number + ": " + reason);
    }
}
