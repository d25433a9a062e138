package dev.praetor.envoy.extension;

import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoParseException;
import dev.praetor.base.go.GoQuote;
import dev.praetor.envoy.common.EnvoyRanges;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.type.Message;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** One level of an extension's arguments. Keys match in any case, and errors name the full path of the value. */
final class Arguments {
    private final String path;
    private final Map<String, Object> values = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    Arguments(String path, @Nullable Object object) {
        this.path = path;
        if (object instanceof Map<?, ?> map) {
            values.putAll(Message.copyOf(map).fields());
        } else if (object != null) {
            throw UnavailableException.failed("invalid " + path + ": expected an object");
        }
    }

    boolean has(String key) {
        return values.containsKey(key);
    }

    @Nullable
    Object get(String key) {
        return values.get(key);
    }

    Map<String, Object> members() {
        return new TreeMap<>(Message.copyOf(values).fields());
    }

    /** Returns a nested object. HCL writes a block as a list with one element. */
    Arguments object(String key) {
        Object value = values.get(key);
        return new Arguments(
                path + "." + key, value instanceof List<?> list && list.size() == 1 ? list.getFirst() : value);
    }

    List<Arguments> objects(String key) {
        List<?> list = list(key);
        return IntStream.range(0, list.size())
                .mapToObj(i -> new Arguments(path + "." + key + "[" + i + "]", list.get(i)))
                .toList();
    }

    List<String> strings(String key) {
        return list(key).stream().map(value -> text(key, value)).toList();
    }

    /** Returns the empty string for an absent key. */
    String string(String key) {
        return text(key, values.getOrDefault(key, ""));
    }

    String string(String key, String fallback) {
        return string(key).isEmpty() ? fallback : string(key);
    }

    /** Returns a string that becomes part of a header. Errors omit it, because it may be a credential. */
    String headerText(String key) {
        String text = string(key);
        if (!EnvoyRanges.isHeaderText(text)
                || text.getBytes(StandardCharsets.UTF_8).length > EnvoyRanges.MAX_HEADER_BYTES) {
            throw invalid(
                    key,
                    "expected at most " + EnvoyRanges.MAX_HEADER_BYTES
                            + " bytes, without line breaks and null characters");
        }
        return text;
    }

    String required(String key) {
        if (string(key).isEmpty()) {
            throw invalid(key, "a value is required");
        }
        return string(key);
    }

    /**
     * Returns one of several words.
     *
     * @param fallback the default, or empty if the key is required
     */
    String choice(String key, String fallback, String... choices) {
        String value = string(key, fallback);
        if (!List.of(choices).contains(value)) {
            throw invalid(key, GoQuote.quote(value) + " is not one of " + String.join(", ", choices));
        }
        return value;
    }

    boolean flag(String key) {
        if (values.getOrDefault(key, false) instanceof Boolean flag) {
            return flag;
        }
        throw invalid(key, "expected true or false");
    }

    @Nullable
    Long number(String key) {
        Object value = values.get(key);
        try {
            return value == null ? null : new BigDecimal(value.toString()).longValueExact();
        } catch (NumberFormatException | ArithmeticException e) {
            throw invalid(key, "expected an integer");
        }
    }

    /** Returns null if the key is absent. */
    @Nullable
    Duration duration(String key) {
        Duration duration = signedDuration(key);
        if (duration != null && duration.isNegative()) {
            throw invalid(key, "expected a duration that is not negative");
        }
        return duration == null ? null : EnvoyRanges.capped(duration);
    }

    private @Nullable Duration signedDuration(String key) {
        if (values.get(key) instanceof Number) {
            return Duration.ofNanos(Objects.requireNonNull(number(key)));
        }
        try {
            return string(key).isEmpty() ? null : GoDuration.parse(string(key));
        } catch (GoParseException e) {
            throw invalid(key, String.valueOf(e.getMessage()));
        }
    }

    /** Returns the one of two keys that is present. */
    String either(String first, String second) {
        boolean hasFirst = !object(first).values.isEmpty();
        if (hasFirst == !object(second).values.isEmpty()) {
            throw invalid(first, "set exactly one of " + first + " and " + second);
        }
        return hasFirst ? first : second;
    }

    UnavailableException invalid(String key, String problem) {
        return UnavailableException.failed("invalid " + path + "." + key + ": " + problem);
    }

    private List<?> list(String key) {
        Object value = values.getOrDefault(key, List.of());
        return value instanceof List<?> list ? list : List.of(value);
    }

    private String text(String key, @Nullable Object value) {
        if (value instanceof String text) {
            return text;
        }
        throw invalid(key, "expected a string");
    }
}
