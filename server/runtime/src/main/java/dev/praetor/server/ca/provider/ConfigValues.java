package dev.praetor.server.ca.provider;

import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoParseException;
import dev.praetor.protocol.RpcException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads a provider's free-form settings. As in Consul, keys are case-insensitive and scalar types are converted. A
 * method throws {@link RpcException} if a value has the wrong type; the message never contains a string setting.
 */
public final class ConfigValues {

    private final Map<String, @Nullable Object> values = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    public ConfigValues(@Nullable Map<?, ?> config) {
        if (config != null) {
            // Sorted, so that keys that differ only in case resolve the same way before and after they are stored.
            config.keySet().stream()
                    .sorted(Comparator.comparing(String::valueOf))
                    .forEach(key -> values.put(String.valueOf(key), config.get(key)));
        }
    }

    public String text(String key, String otherwise) {
        return switch (values.get(key)) {
            case null -> otherwise;
            case String text -> text;
            case Number number -> number.toString();
            default -> throw invalid("'" + key + "' expected type 'string'");
        };
    }

    public boolean flag(String key) {
        return switch (values.get(key)) {
            case null -> false;
            case Boolean flag -> flag;
            case Number number -> number.doubleValue() != 0;
            case String text when text.matches("(?i)1|t|true") -> true;
            case String text when text.matches("(?i)|0|f|false") -> false;
            default -> throw invalid("cannot parse '" + key + "' as bool");
        };
    }

    public double number(String key, double otherwise) {
        return switch (values.get(key)) {
            case null -> otherwise;
            case Number number -> number.doubleValue();
            case String text when text.isEmpty() -> 0;
            case String text when text.matches("[-+]?\\d{1,18}(\\.\\d{1,18})?") -> Double.parseDouble(text);
            default -> throw invalid("cannot parse '" + key + "' as a number");
        };
    }

    /** Reads a Go duration, or a number of nanoseconds. */
    public Duration duration(String key, Duration otherwise) {
        try {
            return switch (values.get(key)) {
                case null -> otherwise;
                case String text -> GoDuration.parse(text);
                case Number nanos -> Duration.ofNanos(nanos.longValue());
                default -> throw invalid("'" + key + "' expected type 'time.Duration'");
            };
        } catch (GoParseException malformed) {
            throw invalid("error decoding '" + key + "': " + malformed.getMessage());
        }
    }

    /** Reads a nested object, which HCL wraps in a list. */
    public @Nullable Map<?, ?> object(String key) {
        return switch (values.get(key)) {
            case null -> null;
            case Map<?, ?> map -> map;
            case List<?> list when list.size() == 1 && list.getFirst() instanceof Map<?, ?> map -> map;
            default -> throw invalid("'" + key + "' expected a map");
        };
    }

    private static RpcException invalid(String reason) {
        return new RpcException("error decoding config: 1 error(s) decoding:\n\n* " + reason);
    }
}
