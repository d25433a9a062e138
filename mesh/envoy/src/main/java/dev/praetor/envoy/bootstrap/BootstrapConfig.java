package dev.praetor.envoy.bootstrap;

import dev.praetor.envoy.common.Authority;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.type.UserJson;
import dev.praetor.model.central.EscapeHatch;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the keys of a proxy's {@code Config} that affect its bootstrap. Keys match in any case. */
final class BootstrapConfig {
    private final Map<String, Object> values;

    BootstrapConfig(Map<String, ?> config) {
        values = EscapeHatch.index(config);
    }

    /** Returns the empty string for an absent key. */
    String string(String key) {
        return text(key, values.getOrDefault(key, ""));
    }

    /** Reads a list, or a single value as a list. */
    List<String> strings(String key) {
        if (values.get(key) instanceof List<?> list) {
            return list.stream().map(value -> text(key, value)).toList();
        }
        return string(key).isEmpty() ? List.of() : List.of(string(key));
    }

    Optional<Authority> address(String key) {
        return string(key).isEmpty() ? Optional.empty() : Optional.of(Authority.parse(key, string(key)));
    }

    /** Reads a JSON object. It is not checked against a type, so that it can configure any build of Envoy. */
    @Nullable
    Map<?, ?> object(EscapeHatch hatch) {
        String key = hatch.key();
        return string(key).isEmpty() ? null : UserJson.parseObject(key, string(key));
    }

    /** Reads JSON objects that are separated by commas. */
    List<Object> objects(EscapeHatch hatch) {
        return List.copyOf(UserJson.parseObjects(hatch.key(), string(hatch.key())));
    }

    private static String text(String key, @Nullable Object value) {
        if (value instanceof Map || value instanceof List) {
            throw UnavailableException.failed("invalid " + key + ": expected a string");
        }
        return value == null ? "" : value.toString();
    }
}
