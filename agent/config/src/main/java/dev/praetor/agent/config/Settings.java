package dev.praetor.agent.config;

import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoParseException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The merged configuration, accessed by dotted path. Each getter takes the default for an absent setting. Types were
 * validated during decoding. Immutable.
 */
public final class Settings {

    private final Map<String, Object> tree;

    Settings(Map<String, Object> tree) {
        this.tree = tree;
    }

    /** The value at a path; {@code null} when it is not set. */
    @Nullable
    Object find(String path) {
        Object node = tree;
        for (String name : path.split("\\.", -1)) {
            node = node instanceof Map<?, ?> map ? map.get(name) : null;
            if (node == null) {
                return null;
            }
        }
        return node;
    }

    public boolean has(String path) {
        return find(path) != null;
    }

    public String text(String path, String defaultValue) {
        return find(path) instanceof String text ? text : defaultValue;
    }

    public boolean flag(String path, boolean defaultValue) {
        return find(path) instanceof Boolean flag ? flag : defaultValue;
    }

    public long number(String path, long defaultValue) {
        return find(path) instanceof Long number ? number : defaultValue;
    }

    public int integer(String path, int defaultValue) {
        return (int) number(path, defaultValue);
    }

    public double decimal(String path, double defaultValue) {
        return find(path) instanceof Double number ? number : defaultValue;
    }

    /** Returns a duration, or zero if the value is invalid, which {@link CollectedRules} reports. */
    public Duration duration(String path, Duration defaultValue) {
        if (!(find(path) instanceof String text)) {
            return defaultValue;
        }
        try {
            return GoDuration.parse(text);
        } catch (GoParseException e) {
            return Duration.ZERO;
        }
    }

    public List<String> strings(String path) {
        return find(path) instanceof List<?> list
                ? list.stream().map(String::valueOf).toList()
                : List.of();
    }

    /** Returns a sorted string map. */
    public Map<String, String> pairs(String path) {
        Map<String, String> pairs = new TreeMap<>();
        if (find(path) instanceof Map<?, ?> map) {
            map.forEach((key, value) -> pairs.put(String.valueOf(key), String.valueOf(value)));
        }
        return pairs;
    }

    /** The objects of a list, as decoded. */
    @SuppressWarnings("unchecked") // decoded sources have string keys
    public List<Map<String, Object>> objects(String path) {
        if (!(find(path) instanceof List<?> list)) {
            return List.of();
        }
        return list.stream().map(each -> (Map<String, Object>) each).toList();
    }

    /** Returns a decoded object, or an empty map for any other value. */
    @SuppressWarnings("unchecked") // decoded sources have string keys
    static Map<String, Object> mapOf(@Nullable Object value) {
        return value instanceof Map<?, ?> map ? (Map<String, Object>) map : Map.of();
    }
}
