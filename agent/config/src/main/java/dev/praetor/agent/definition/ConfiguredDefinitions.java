package dev.praetor.agent.definition;

import dev.praetor.base.json.JsonNumber;
import dev.praetor.check.CheckDefinition;
import dev.praetor.check.CheckDefinitionCodec;
import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.JsonException;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.model.wire.JsonWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decodes definitions in config file format (config.md section 5). The fields are those of the HTTP API, but keys are
 * snake_case and a service's check uses {@code id}. Pure.
 */
public final class ConfiguredDefinitions {

    /** Keys whose nested keys are user-defined. */
    private static final Set<String> OPAQUE = Set.of("meta", "header", "config", "arguments");

    /** Maps with user-defined keys and struct values. */
    private static final Set<String> STRUCT_MAPS = Set.of("tagged_addresses");

    private ConfiguredDefinitions() {}

    /**
     * Decodes a service. The {@code checks} list comes before the single {@code check}.
     *
     * @throws ConfiguredDefinitionException if the definition is malformed
     */
    public static ServiceDefinition service(Map<String, ?> tree) {
        return decode(normalize(tree), ServiceDefinitionCodec.INSTANCE);
    }

    @SuppressWarnings("unchecked") // decoded sources have string keys
    private static Map<String, @Nullable Object> normalize(Map<String, ?> tree) {
        Map<String, @Nullable Object> service = new LinkedHashMap<>(tree);
        service.remove("check");
        List<Map<String, Object>> checks = checksOf(tree);
        if (!checks.isEmpty()) {
            service.put(
                    "checks",
                    checks.stream().map(ConfiguredDefinitions::withCheckId).toList());
        }
        service.computeIfPresent("weights", (key, weights) -> withDefaults(weights));
        if (tree.get("connect") instanceof Map<?, ?> connect
                && connect.get("sidecar_service") instanceof Map<?, ?> sidecar) {
            Map<Object, Object> changed = new LinkedHashMap<>(connect);
            changed.put("sidecar_service", normalize((Map<String, ?>) sidecar));
            service.put("connect", changed);
        }
        return service;
    }

    public static CheckDefinition check(Map<String, ?> tree) {
        return decode(tree, CheckDefinitionCodec.INSTANCE);
    }

    /** Returns a service's raw checks: the {@code checks} list, then the single {@code check}. */
    public static List<Map<String, Object>> checksOf(Map<String, ?> service) {
        List<Map<String, Object>> all = new ArrayList<>();
        if (service.get("checks") instanceof List<?> list) {
            list.forEach(each -> add(each, all));
        }
        add(service.get("check"), all);
        return all;
    }

    @SuppressWarnings("unchecked") // decoded sources have string keys
    private static void add(@Nullable Object check, List<Map<String, Object>> all) {
        if (check instanceof Map<?, ?> map) {
            all.add((Map<String, Object>) map);
        }
    }

    private static Object withDefaults(Object weights) {
        Map<Object, Object> all = new LinkedHashMap<>(Map.of("passing", 1L, "warning", 1L));
        if (weights instanceof Map<?, ?> map) {
            all.putAll(map);
        }
        return all;
    }

    private static <T> T decode(Map<String, ?> tree, Codec<T> codec) {
        JsonWriter out = new JsonWriter();
        out.any(renameKeys(tree, false));
        try {
            return JsonReader.decode(out.toByteArray(), codec, JsonMode.STRICT);
        } catch (JsonException cause) {
            throw new ConfiguredDefinitionException("Failed to decode definition: " + cause.getMessage());
        }
    }

    private static Map<String, @Nullable Object> withCheckId(Map<String, Object> check) {
        Map<String, @Nullable Object> changed = new LinkedHashMap<>(check);
        // A service's check uses the service's token.
        changed.remove("token");
        if (changed.containsKey("id")) {
            changed.put("check_id", changed.remove("id"));
        }
        return changed;
    }

    /**
     * Converts struct keys to Go field names, except for case, which the decoder ignores.
     *
     * @param opaque whether the keys are user-defined, and so stay unchanged
     */
    private static @Nullable Object renameKeys(@Nullable Object tree, boolean opaque) {
        return switch (tree) {
            case Map<?, ?> map -> {
                Map<String, @Nullable Object> changed = new LinkedHashMap<>();
                map.forEach((key, value) -> {
                    String name = String.valueOf(key);
                    changed.put(
                            opaque ? name : name.replace("_", ""),
                            opaque ? renameKeys(value, true) : convertValue(name, value));
                });
                yield changed;
            }
            case List<?> list -> {
                List<@Nullable Object> changed = new ArrayList<>();
                list.forEach(item -> changed.add(renameKeys(item, opaque)));
                yield changed;
            }
            case JsonNumber number -> number(number.text());
            case null, default -> tree;
        };
    }

    private static Object number(String text) {
        boolean integral = text.chars().allMatch(character -> character == '-' || Character.isDigit(character));
        if (integral && text.length() < 19) {
            return Long.valueOf(text);
        }
        return Double.valueOf(text);
    }

    private static @Nullable Object convertValue(String key, @Nullable Object value) {
        if (STRUCT_MAPS.contains(key) && value instanceof Map<?, ?> map) {
            Map<Object, @Nullable Object> changed = new LinkedHashMap<>();
            map.forEach((name, item) -> changed.put(name, renameKeys(item, false)));
            return changed;
        }
        return renameKeys(value, OPAQUE.contains(key));
    }
}
