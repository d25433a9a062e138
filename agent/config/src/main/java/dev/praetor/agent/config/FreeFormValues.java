package dev.praetor.agent.config;

import dev.praetor.base.go.GoNumbers;
import dev.praetor.base.hcl.HclBlocks;
import dev.praetor.base.json.JsonNumber;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Normalizes free-form config values and formats values for error messages. JSON numbers are floats; HCL numbers keep
 * their type. Pure.
 */
final class FreeFormValues {

    private FreeFormValues() {}

    /** Returns the value as a number, or {@code null} if it is not numeric. */
    static @Nullable Number number(Object raw) {
        return raw instanceof JsonNumber number
                ? (Number) number.doubleValue()
                : raw instanceof Number number ? number : null;
    }

    /**
     * Normalizes a free-form object as Consul does: drops nulls and converts numbers to {@link JsonNumber}.
     * Single-element lists are unwrapped recursively, except inside longer lists and JSON objects.
     */
    static Map<String, Object> map(Map<?, ?> fields) {
        Map<String, Object> out = new LinkedHashMap<>();
        fields.forEach((key, value) -> {
            if (value != null) {
                out.put(String.valueOf(key), value instanceof List<?> list ? unwrap(list) : normalize(value));
            }
        });
        return out;
    }

    private static Object unwrap(List<?> list) {
        if (list.size() != 1 || list.getFirst() == null) {
            return normalize(list);
        }
        return list.getFirst() instanceof Map<?, ?> only ? unwrapFields(only) : normalize(list.getFirst());
    }

    private static Map<String, Object> unwrapFields(Map<?, ?> fields) {
        Map<String, Object> out = new LinkedHashMap<>();
        fields.forEach((key, value) -> {
            if (value instanceof Map<?, ?> map) {
                out.put(String.valueOf(key), unwrapFields(map));
            } else if (value != null) {
                out.put(String.valueOf(key), value instanceof List<?> list ? unwrap(list) : normalize(value));
            }
        });
        return out;
    }

    private static Object normalize(@Nullable Object raw) {
        return switch (raw) {
            case null -> "";
            case Map<?, ?> map -> {
                Map<String, Object> out = new LinkedHashMap<>();
                map.forEach((key, value) -> {
                    if (value != null) {
                        out.put(String.valueOf(key), normalize(value));
                    }
                });
                yield out;
            }
            case List<?> list -> list.stream().map(FreeFormValues::normalize).toList();
            case Long number -> new JsonNumber(number.toString());
            case Double number -> new JsonNumber(GoNumbers.general(number));
            default -> raw;
        };
    }

    /** Returns the Go type of a value. */
    static String type(Object raw) {
        return switch (raw) {
            case HclBlocks blocks -> "[]map[string]interface {}";
            case List<?> list -> "[]interface {}";
            case Map<?, ?> map -> "map[string]interface {}";
            default -> kind(raw);
        };
    }

    /** Returns the Go reflection kind of a value. */
    static String kind(Object raw) {
        return switch (raw) {
            case String text -> "string";
            case Boolean flag -> "bool";
            case Long number -> "int";
            case JsonNumber number -> "float64";
            case Double number -> "float64";
            case List<?> list -> "slice";
            default -> "map";
        };
    }

    /** Formats a value like Go's {@code %v}. */
    static String format(@Nullable Object raw) {
        return switch (raw) {
            case null -> "<nil>";
            case JsonNumber number -> GoNumbers.general(number.doubleValue());
            case Double number -> GoNumbers.general(number);
            case List<?> list -> {
                StringBuilder out = new StringBuilder("[");
                list.forEach(each -> out.append(out.length() > 1 ? " " : "").append(format(each)));
                yield out.append(']').toString();
            }
            case Map<?, ?> map -> {
                StringBuilder out = new StringBuilder("map[");
                map.entrySet().stream()
                        .map(each -> each.getKey() + ":" + format(each.getValue()))
                        .sorted()
                        .forEach(each -> out.append(out.length() > 4 ? " " : "").append(each));
                yield out.append(']').toString();
            }
            default -> raw.toString();
        };
    }
}
