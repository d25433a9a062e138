package dev.praetor.agent.config;

import dev.praetor.base.go.GoDuration;
import dev.praetor.base.json.JsonNumber;
import dev.praetor.base.json.JsonText;
import dev.praetor.base.json.JsonTree;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A mutable JSON object that is written with sorted keys and redacted secrets. Not thread-safe. */
final class DebugTree {

    /** Go's largest float64, which means "no limit". */
    private static final String UNLIMITED = "1.7976931348623157e+308";

    private final Map<String, @Nullable Object> fields;

    private DebugTree(Map<String, @Nullable Object> fields) {
        this.fields = fields;
    }

    /** Loads a tree from a resource in this package. */
    static DebugTree load(String resource) {
        try (InputStream in = DebugTree.class.getResourceAsStream(resource)) {
            if (in == null) {
                throw new IllegalStateException(resource + " is not packaged");
            }
            return new DebugTree(objectOf(JsonTree.parse(in.readAllBytes())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a mutable copy of an object, or an empty map for any other value. */
    static Map<String, @Nullable Object> objectOf(@Nullable Object tree) {
        Map<String, @Nullable Object> copy = new LinkedHashMap<>();
        if (tree instanceof Map<?, ?> map) {
            map.forEach((key, value) ->
                    copy.put(String.valueOf(key), value instanceof Map<?, ?> ? objectOf(value) : value));
        }
        return copy;
    }

    /** The value of a top-level field. */
    @Nullable
    Object get(String name) {
        return fields.get(name);
    }

    /** Sets a field. Use {@code Section.Field} for a nested field. */
    void put(String path, @Nullable Object value) {
        owner(path).put(path.substring(path.lastIndexOf('.') + 1), convert(value));
    }

    boolean has(String path) {
        return owner(path).containsKey(path.substring(path.lastIndexOf('.') + 1));
    }

    private Map<String, @Nullable Object> owner(String path) {
        Map<String, @Nullable Object> owner = fields;
        String[] names = path.split("\\.", -1);
        for (int i = 0; i < names.length - 1; i++) {
            owner = child(owner, names[i], path);
        }
        return owner;
    }

    @SuppressWarnings("unchecked") // objectOf creates only maps with string keys
    private static Map<String, @Nullable Object> child(Map<String, @Nullable Object> owner, String name, String path) {
        if (owner.get(name) instanceof Map<?, ?> map) {
            return (Map<String, @Nullable Object>) map;
        }
        throw new IllegalArgumentException("DebugConfig has no object for " + path);
    }

    /** Converts a value as Consul does: durations to strings, and an unlimited rate to Go's largest float64. */
    static @Nullable Object convert(@Nullable Object value) {
        return switch (value) {
            case Duration duration -> GoDuration.format(duration);
            case Double rate when rate < 0 || rate.isInfinite() -> new JsonNumber(UNLIMITED);
            case Double number when number == Math.rint(number) && number < 1e15 -> number.longValue();
            case null, default -> value;
        };
    }

    byte[] json() {
        StringBuilder out = new StringBuilder(8 * 1024);
        write(out, Secrets.hide(fields));
        return out.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static void write(StringBuilder out, @Nullable Object value) {
        switch (value) {
            case null -> out.append("null");
            case String text -> JsonText.quote(out, text);
            case JsonNumber number -> out.append(number.text());
            case Map<?, ?> map -> {
                char separator = '{';
                out.append(map.isEmpty() ? "{" : "");
                for (Map.Entry<?, ?> field : new TreeMap<>(map).entrySet()) {
                    JsonText.quote(out.append(separator), String.valueOf(field.getKey()));
                    write(out.append(':'), field.getValue());
                    separator = ',';
                }
                out.append('}');
            }
            case List<?> list -> {
                char separator = '[';
                out.append(list.isEmpty() ? "[" : "");
                for (Object each : list) {
                    write(out.append(separator), each);
                    separator = ',';
                }
                out.append(']');
            }
            default -> out.append(value);
        }
    }
}
