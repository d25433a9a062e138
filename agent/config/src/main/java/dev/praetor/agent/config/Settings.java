package dev.praetor.agent.config;

import dev.praetor.agent.config.key.Key;
import dev.praetor.agent.config.key.Kind;
import dev.praetor.agent.config.key.NodeKeys;
import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoParseException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The merged configuration, or one repeated block in it. Types were validated during decoding. Immutable and
 * thread-safe.
 */
public final class Settings {

    /** An empty configuration. */
    public static final Settings DEFAULTS = new Settings(Map.of());

    private final Map<String, Object> tree;
    private final boolean dev;
    private final boolean server;
    private final Map<Key<?>, Object> converted = new ConcurrentHashMap<>();

    Settings(Map<String, Object> tree) {
        this(tree, false);
    }

    Settings(Map<String, Object> tree, boolean dev) {
        this.tree = tree;
        this.dev = dev;
        this.server = getOrDefault(NodeKeys.SERVER, NodeKeys.SERVER.defaultValue(dev, false));
    }

    /** Returns the value as decoded, or {@code null} if it is not set. */
    @Nullable
    Object find(Key<?> key) {
        Object node = tree;
        for (String name : key.relativeName().split("\\.", -1)) {
            node = node instanceof Map<?, ?> map ? map.get(name) : null;
        }
        return node;
    }

    public boolean has(Key<?> key) {
        return find(key) != null;
    }

    /**
     * Returns the configured value, or else the declared default. String maps are sorted. Each value is converted only
     * once, so a request may call this method to follow reloads.
     */
    @SuppressWarnings("unchecked") // each key maps to its own value
    public <T> T get(Key<T> key) {
        Object value = converted.get(key);
        if (value == null) {
            value = getOrDefault(key, key.defaultValue(dev, server));
            converted.put(key, value);
        }
        return (T) value;
    }

    /** Like {@link #get}, for a default that depends on other settings or on stored state. */
    @SuppressWarnings("unchecked") // KeyGroup ties each kind to its Java type
    public <T> T getOrDefault(Key<T> key, T defaultValue) {
        return (T)
                switch (find(key)) {
                    case null -> defaultValue;
                    case String text when key.kind() == Kind.DURATION -> duration(key, text, defaultValue);
                    case Long number
                    when defaultValue instanceof Integer ->
                        Integer.valueOf(Math.clamp(number, Integer.MIN_VALUE, Integer.MAX_VALUE));
                    case Map<?, ?> map when key.kind() == Kind.MAP -> Collections.unmodifiableMap(new TreeMap<>(map));
                    case List<?> list -> List.copyOf(list);
                    case Object value -> value;
                };
    }

    /** Returns the values of a map of durations, sorted by name. */
    public Map<String, Duration> durations(Key<Map<String, String>> key) {
        Map<String, Duration> durations = new TreeMap<>();
        get(key).forEach((name, text) -> durations.put(name, duration(text)));
        return durations;
    }

    /**
     * Returns a copy in which a setting has another value. The value is not validated.
     *
     * @param value as a file would state it, with a string for a duration; {@code null} removes the setting
     */
    public Settings with(Key<?> key, @Nullable Object value) {
        return new Settings(with(tree, key.name(), value), dev);
    }

    /** Returns a copy of a tree with another value, or none, at a dotted path. */
    static Map<String, Object> with(Map<String, Object> block, String path, @Nullable Object value) {
        Map<String, Object> copy = new TreeMap<>(block);
        int dot = path.indexOf('.');
        if (dot >= 0) {
            String name = path.substring(0, dot);
            copy.put(name, with(mapOf(block.get(name)), path.substring(dot + 1), value));
        } else if (value == null) {
            copy.remove(path);
        } else {
            copy.put(path, value);
        }
        return copy;
    }

    /** Returns a duration as the user wrote it, or an empty string. */
    String asWritten(Key<?> key) {
        return find(key) instanceof String text ? text : "";
    }

    private static Object duration(Key<?> key, String text, Object defaultValue) {
        Duration written = duration(text);
        if (written.isPositive()) {
            return written;
        }
        return switch (key.nonPositive()) {
            case ZERO -> Duration.ZERO;
            case DEFAULT -> defaultValue;
            case REJECTED, ONLY_ZERO, UNCHANGED -> written;
        };
    }

    /** Returns zero for an invalid duration, which {@link CollectedRules} reports. */
    private static Duration duration(String text) {
        try {
            return GoDuration.parse(text);
        } catch (GoParseException e) {
            return Duration.ZERO;
        }
    }

    /** Returns a decoded object, or an empty map for any other value. */
    @SuppressWarnings("unchecked") // decoded sources have string keys
    static Map<String, Object> mapOf(@Nullable Object value) {
        return value instanceof Map<?, ?> map ? (Map<String, Object>) map : Map.of();
    }
}
