package dev.praetor.server.ca;

import dev.praetor.model.connect.CAConfiguration;
import dev.praetor.model.connect.CAConfigurationBuilder;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.settings.ConnectSettings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Relates the agent's {@code ca_config} to a CA configuration of the API. Pure. */
final class FileSettings {

    private FileSettings() {}

    /**
     * Renames keys such as {@code leaf_cert_ttl} in a request. Stored configurations are never translated, because a
     * setting that was ignored could select another key.
     *
     * @throws RpcException if both spellings are present and differ
     */
    static CAConfiguration withApiKeys(CAConfiguration requested) {
        Map<String, @Nullable Object> given = requested.config();
        if (given == null) {
            return requested;
        }
        Map<String, @Nullable Object> renamed = new TreeMap<>();
        given.forEach((key, value) -> {
            String name = key.contains("_") ? ConnectSettings.apiKey(key) : key;
            if (given.containsKey(name) && !Objects.equals(given.get(name), value)) {
                throw new RpcException(
                        key + " and " + name + " are the same setting but have different values; remove one");
            }
            renamed.put(name, value);
        });
        return CAConfigurationBuilder.from(requested).config(renamed).build();
    }

    /** Returns the names of the agent's settings that have another value in a configuration. */
    static List<String> differences(ConnectSettings file, CAConfiguration config) {
        List<String> names = new ArrayList<>();
        if (!file.provider().isEmpty() && !file.provider().equals(config.provider())) {
            names.add("Provider");
        }
        Map<String, @Nullable Object> values = config.config();
        file.config().forEach((key, value) -> {
            Object stored = values == null ? null : values.get(key);
            // The log does not preserve the Java types of numbers and lists.
            if (stored == null
                    || !Arrays.equals(JsonWriter.encode(value, Codecs.ANY), JsonWriter.encode(stored, Codecs.ANY))) {
                names.add(key);
            }
        });
        return names;
    }
}
