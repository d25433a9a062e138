package dev.praetor.server.auth.method;

import dev.praetor.base.go.GoNumbers;
import dev.praetor.base.go.GoParseException;
import dev.praetor.base.json.JsonNumber;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Reads an auth method's Config as leniently as Consul does: names are case-insensitive, scalars convert to and from
 * strings, and a single value counts as a list. Collects errors for {@link #finish} to throw. Not thread-safe.
 */
final class ConfigReader {

    private final Map<String, @Nullable Object> unread;
    private final List<String> errors = new ArrayList<>();

    ConfigReader(Map<String, @Nullable Object> config) {
        unread = new TreeMap<>(config);
    }

    /**
     * @throws MethodException if a value was invalid or a key was never read
     */
    void finish() throws MethodException {
        if (!unread.isEmpty()) {
            errors.add("'' has invalid keys: " + String.join(", ", new TreeSet<>(unread.keySet())));
        }
        if (!errors.isEmpty()) {
            errors.sort(null);
            throw new MethodException("error decoding config: " + errors.size() + " error(s) decoding:\n\n* "
                    + String.join("\n* ", errors));
        }
    }

    /** Returns whether a key that has not been read yet has a value other than null, zero or empty. */
    boolean isSet(String name) {
        return switch (peek(name)) {
            case null -> false;
            case String text -> !text.isEmpty();
            case List<?> list -> !list.isEmpty();
            case Number number -> number.doubleValue() != 0;
            case JsonNumber number -> number.doubleValue() != 0;
            default -> true;
        };
    }

    void skip(String name) {
        consume(name);
    }

    /** Returns an empty string if absent. */
    String string(String name) {
        return string(name, consume(name));
    }

    /** Returns an empty list if absent. */
    List<String> strings(String name) {
        Object value = consume(name);
        if (value == null || value instanceof Map<?, ?> map && map.isEmpty()) {
            return List.of();
        }
        List<?> values = value instanceof List<?> list ? list : List.of(value);
        List<String> strings = new ArrayList<>();
        for (Object each : values) {
            strings.add(string(name + "[" + strings.size() + "]", each));
        }
        return List.copyOf(strings);
    }

    /** Returns a map sorted by key, empty if absent. */
    Map<String, String> stringMap(String name) {
        Map<String, String> strings = new TreeMap<>();
        Object value = consume(name);
        if (value instanceof List<?> maps) {
            for (int index = 0; index < maps.size(); index++) {
                addAll(strings, name + "[" + index + "]", maps.get(index));
            }
        } else {
            addAll(strings, name, value);
        }
        return strings;
    }

    private void addAll(Map<String, String> strings, String name, @Nullable Object value) {
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, each) -> strings.put(String.valueOf(key), string(name + "[" + key + "]", each)));
        } else if (value != null) {
            errors.add("'" + name + "' expected a map, got '" + kind(value) + "'");
        }
    }

    /**
     * Returns an integer, or 0 if absent.
     *
     * @param type the Go type name, for error messages
     */
    long integer(String name, String type) {
        Object value = consume(name);
        return switch (value) {
            case null -> 0;
            case Boolean flag -> flag ? 1 : 0;
            case Long number -> number;
            case Number number -> GoIntegers.of(number.doubleValue());
            case JsonNumber number -> GoIntegers.of(number.doubleValue());
            case String text -> {
                try {
                    yield text.isEmpty() ? 0 : GoNumbers.parseIntAnyBase(text, Long.SIZE);
                } catch (GoParseException e) {
                    errors.add("cannot parse '" + name + "' as int: " + e.getMessage());
                    yield 0;
                }
            }
            default -> {
                addTypeError(name, type, value);
                yield 0;
            }
        };
    }

    /** Returns {@code false} if absent. */
    boolean flag(String name) {
        return flag(name, false);
    }

    boolean flag(String name, boolean ifAbsent) {
        Object value = consume(name);
        return switch (value) {
            case null -> ifAbsent;
            case Boolean flag -> flag;
            case Number number -> number.doubleValue() != 0;
            case JsonNumber number -> number.doubleValue() != 0;
            case String text -> {
                try {
                    yield !text.isEmpty() && GoNumbers.parseBool(text);
                } catch (GoParseException e) {
                    errors.add("cannot parse '" + name + "' as bool: " + e.getMessage());
                    yield false;
                }
            }
            default -> {
                addTypeError(name, "bool", value);
                yield false;
            }
        };
    }

    private @Nullable Object consume(String name) {
        return unread.remove(spelling(name));
    }

    private @Nullable Object peek(String name) {
        return unread.get(spelling(name));
    }

    /** Returns the key as the Config spells it. An exact match wins. */
    private String spelling(String name) {
        return unread.containsKey(name)
                ? name
                : unread.keySet().stream()
                        .filter(name::equalsIgnoreCase)
                        .findFirst()
                        .orElse(name);
    }

    private String string(String name, @Nullable Object value) {
        return switch (value) {
            case null -> "";
            case String text -> text;
            case Boolean flag -> flag ? "1" : "0";
            case Double number -> formatDecimal(number);
            case Number number -> number.toString();
            case JsonNumber number -> formatDecimal(number.doubleValue());
            default -> {
                addTypeError(name, "string", value);
                yield "";
            }
        };
    }

    /** Formats a number without an exponent. */
    private static String formatDecimal(double number) {
        if (number == 0 || Double.isInfinite(number)) {
            return GoNumbers.general(number);
        }
        return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
    }

    private void addTypeError(String name, String expected, Object value) {
        errors.add("'" + name + "' expected type '" + expected + "', got unconvertible type '" + GoText.type(value)
                + "', value: '" + GoText.of(value) + "'");
    }

    private static String kind(Object value) {
        return value instanceof List<?> ? "slice" : GoText.type(value);
    }
}
