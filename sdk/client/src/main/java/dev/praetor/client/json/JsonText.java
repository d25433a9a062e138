package dev.praetor.client.json;

import java.math.BigDecimal;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts between JSON strings and trees of {@link Map} (with string keys), {@link Collection}, {@link String},
 * {@link Number}, {@link Boolean} and null.
 */
public final class JsonText {

    private JsonText() {}

    /**
     * Parses a JSON document. Numbers are returned as {@link java.math.BigDecimal}.
     *
     * @throws JsonException if the JSON is invalid; the message gives the position and the character
     */
    public static @Nullable Object read(String text) {
        return new JsonParser(text, null).parseDocument();
    }

    /** Serializes a tree as compact JSON. */
    public static String write(@Nullable Object tree) {
        StringBuilder out = new StringBuilder();
        write(tree, out);
        return out.toString();
    }

    private static void write(@Nullable Object tree, StringBuilder out) {
        if (tree instanceof Map<?, ?> map) {
            String separator = "{";
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                out.append(separator);
                quote(String.valueOf(entry.getKey()), out);
                out.append(':');
                write(entry.getValue(), out);
                separator = ",";
            }
            out.append(map.isEmpty() ? "{}" : "}");
        } else if (tree instanceof Collection<?> list) {
            String separator = "[";
            for (Object element : list) {
                out.append(separator);
                write(element, out);
                separator = ",";
            }
            out.append(list.isEmpty() ? "[]" : "]");
        } else if (tree instanceof String text) {
            quote(text, out);
        } else if (tree instanceof Number number
                && !Double.isFinite(number.doubleValue())
                && !(number instanceof BigDecimal)) {
            throw new JsonException("JSON cannot represent " + number);
        } else if (tree != null && !(tree instanceof Number) && !(tree instanceof Boolean)) {
            throw new IllegalArgumentException("Cannot write a "
                    + tree.getClass().getName() + " as JSON. Use maps, collections, strings, numbers and booleans.");
        } else {
            out.append(tree);
        }
    }

    private static void quote(String text, StringBuilder out) {
        out.append('"');
        for (int at = 0; at < text.length(); at++) {
            char next = text.charAt(at);
            if (next == '"' || next == '\\') {
                out.append('\\').append(next);
            } else if (next == '\n') {
                out.append("\\n");
            } else if (next < ' ') {
                out.append(String.format("\\u%04x", (int) next));
            } else {
                out.append(next);
            }
        }
        out.append('"');
    }
}
