package dev.praetor.envoy.common;

import dev.praetor.model.central.EscapeHatch;
import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonException;
import dev.praetor.model.wire.LooseReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads a proxy's free-form {@code Config} as Consul does: keys in any case, and numbers and booleans also from
 * strings.
 */
public final class ConfigValues {

    private final Map<String, Object> config;
    private final List<String> warnings = new ArrayList<>();

    public ConfigValues(@Nullable Map<String, Object> config) {
        this.config = EscapeHatch.index(config);
    }

    public String string(String key) {
        return read(key, Codecs.STRING);
    }

    public @Nullable Duration milliseconds(String key) {
        Long value = find(key, Codecs.INT64);
        if (value != null && value < 0) {
            warnings.add("ignoring the proxy config key " + key + ": " + value + " is negative");
            return null;
        }
        return value == null ? null : EnvoyRanges.capped(Duration.ofMillis(value));
    }

    /** Returns zero if the key is absent, or if its value is negative or above the maximum. */
    int bounded(String key, int max) {
        int value = read(key, Codecs.INT);
        if (value < 0 || value > max) {
            warnings.add("ignoring the proxy config key " + key + ": " + value + " is not between 0 and " + max);
            return 0;
        }
        return value;
    }

    public <T> T read(String key, Codec<T> codec) {
        return Objects.requireNonNullElse(find(key, codec), codec.zero());
    }

    private <T> @Nullable T find(String key, Codec<T> codec) {
        Object value = config.get(key);
        try {
            return value == null ? null : LooseReader.read(value, codec).value();
        } catch (JsonException e) {
            warnings.add("ignoring the proxy config key " + key + ": expected a value of type " + codec.goType());
            return null;
        }
    }

    /** Returns the members of an object; none if the key is absent. */
    public Map<String, Object> object(String key) {
        Map<String, Object> members = new TreeMap<>();
        Object value = config.get(key);
        if (value instanceof Map<?, ?> map) {
            map.forEach((name, member) -> members.put(String.valueOf(name), member));
        } else if (value instanceof List<?> blocks) {
            // HCL decodes a block as a list of objects.
            blocks.forEach(block -> members.putAll(new ConfigValues(Collections.singletonMap(key, block)).object(key)));
        } else if (value != null) {
            warnings.add("ignoring the proxy config key " + key + ": expected an object");
        }
        return members;
    }

    /** Returns one message for each invalid value that has been read. */
    public List<String> warnings() {
        return List.copyOf(warnings);
    }
}
