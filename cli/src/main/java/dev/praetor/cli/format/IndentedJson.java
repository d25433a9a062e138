package dev.praetor.cli.format;

import dev.praetor.base.json.JsonNumber;
import dev.praetor.base.json.JsonText;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes JSON trees, indented or compact, preserving the order of fields. */
public final class IndentedJson {

    private final @Nullable String indentation;
    private final StringBuilder out = new StringBuilder();

    private IndentedJson(@Nullable String indentation) {
        this.indentation = indentation;
    }

    /**
     * Returns indented JSON without a trailing newline.
     *
     * @param indentation the indent for each level
     */
    public static byte[] write(@Nullable Object tree, String indentation) {
        return text(tree, indentation).getBytes(StandardCharsets.UTF_8);
    }

    /** Like {@link #write}, as a string. */
    public static String text(@Nullable Object tree, String indentation) {
        return new IndentedJson(indentation).render(tree);
    }

    /** Returns compact JSON on one line. */
    public static byte[] compact(@Nullable Object tree) {
        return new IndentedJson(null).render(tree).getBytes(StandardCharsets.UTF_8);
    }

    private String render(@Nullable Object tree) {
        value(tree, 0);
        return out.toString();
    }

    private void value(@Nullable Object value, int depth) {
        switch (value) {
            case Map<?, ?> map -> {
                Iterator<? extends Map.Entry<?, ?>> entries = map.entrySet().iterator();
                out.append('{');
                while (entries.hasNext()) {
                    Map.Entry<?, ?> entry = entries.next();
                    line(depth + 1);
                    JsonText.quote(out, String.valueOf(entry.getKey()));
                    out.append(indentation == null ? ":" : ": ");
                    value(entry.getValue(), depth + 1);
                    out.append(entries.hasNext() ? "," : "");
                }
                close(map.isEmpty(), depth).append('}');
            }
            case List<?> list -> {
                Iterator<?> items = list.iterator();
                out.append('[');
                while (items.hasNext()) {
                    line(depth + 1);
                    value(items.next(), depth + 1);
                    out.append(items.hasNext() ? "," : "");
                }
                close(list.isEmpty(), depth).append(']');
            }
            case String text -> JsonText.quote(out, text);
            case JsonNumber number -> out.append(number.text());
            case null, default -> out.append(value);
        }
    }

    private void line(int depth) {
        if (indentation != null) {
            out.append('\n').append(indentation.repeat(depth));
        }
    }

    private StringBuilder close(boolean empty, int depth) {
        if (!empty) {
            line(depth);
        }
        return out;
    }
}
