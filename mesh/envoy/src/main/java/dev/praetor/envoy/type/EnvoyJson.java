package dev.praetor.envoy.type;

import dev.praetor.base.json.JsonText;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Writes a tree as indented JSON. Unlike {@link Message#toString}, it includes any secrets. */
public final class EnvoyJson {
    private static final String INDENT = "  ";

    private EnvoyJson() {}

    public static String write(@Nullable Object tree) {
        StringBuilder out = new StringBuilder();
        write(out, tree, "\n");
        return out.toString();
    }

    /** Renames the fields of a message and of its singular message fields to camel case. */
    public static Message camelCase(Message message) {
        SortedMap<String, Object> fields = new TreeMap<>();
        message.fields()
                .forEach((name, value) ->
                        fields.put(Field.camelCase(name), value instanceof Message child ? camelCase(child) : value));
        return new Message(fields);
    }

    private static void write(StringBuilder out, @Nullable Object value, String newline) {
        switch (value) {
            case Message message -> write(out, message.fields(), newline);
            case Encoded encoded -> write(out, encoded.decode(), newline);
            case Map<?, ?> map -> writeObject(out, map, newline);
            case List<?> list -> writeArray(out, list, newline);
            case String text -> JsonText.quote(out, text);
            case Duration duration -> JsonText.quote(out, seconds(duration));
            case null, default -> out.append(value);
        }
    }

    private static void writeObject(StringBuilder out, Map<?, ?> map, String newline) {
        String inner = newline + INDENT;
        String separator = "";
        out.append('{');
        for (Map.Entry<?, ?> member : new TreeMap<>(map).entrySet()) {
            JsonText.quote(out.append(separator).append(inner), member.getKey().toString());
            write(out.append(": "), member.getValue(), inner);
            separator = ",";
        }
        out.append(map.isEmpty() ? "" : newline).append('}');
    }

    private static void writeArray(StringBuilder out, List<?> list, String newline) {
        String inner = newline + INDENT;
        String separator = "";
        out.append('[');
        for (Object element : list) {
            write(out.append(separator).append(inner), element, inner);
            separator = ",";
        }
        out.append(list.isEmpty() ? "" : newline).append(']');
    }

    private static String seconds(Duration duration) {
        if (duration.getNano() == 0) {
            // Initializing BigDecimal is slow enough to matter to "connect envoy".
            return duration.toSeconds() + "s";
        }
        BigDecimal seconds = BigDecimal.valueOf(duration.getSeconds()).add(BigDecimal.valueOf(duration.getNano(), 9));
        return seconds.stripTrailingZeros().toPlainString() + "s";
    }
}
