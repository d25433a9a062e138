package dev.praetor.agent.config;

import dev.praetor.agent.definition.ConfiguredDefinitions;
import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Renders configured services and checks for {@code agent/self}, with all fields of Consul's structs and the defaults
 * from {@code debug-definitions.json}. Keys match fields ignoring case and underscores, so
 * {@code deregister_critical_service_after} sets {@code DeregisterCriticalServiceAfter}. Not thread-safe.
 */
final class DebugDefinitions {

    private final DebugTree structs = DebugTree.load("debug-definitions.json");

    List<Object> services(List<Map<String, Object>> services) {
        return services.stream().map(each -> (Object) service(each)).toList();
    }

    List<Object> checks(List<Map<String, Object>> checks) {
        return checks.stream().map(each -> (Object) toStruct("check", each)).toList();
    }

    private Map<String, @Nullable Object> service(Map<String, Object> service) {
        Map<String, @Nullable Object> out = toStruct("service", service);
        out.put("Check", struct("service.Check"));
        out.put(
                "Checks",
                ConfiguredDefinitions.checksOf(service).stream()
                        .map(each -> toStruct("service.Checks", each))
                        .toList());
        return out;
    }

    private Map<String, @Nullable Object> struct(String name) {
        return DebugTree.objectOf(structs.get(name));
    }

    private Map<String, @Nullable Object> toStruct(String struct, Map<String, Object> from) {
        Map<String, @Nullable Object> out = struct(struct);
        from.forEach((key, value) -> fill(struct, out, key, value));
        return out;
    }

    private void fill(String struct, Map<String, @Nullable Object> out, String key, Object value) {
        String normalizedKey = switch (key) {
            case "args" -> "scriptargs";
            case "id" -> struct.equals("service.Checks") ? "checkid" : key;
            default -> key.replace("_", "");
        };
        for (String field : List.copyOf(out.keySet())) {
            if (field.toLowerCase(Locale.ROOT).equals(normalizedKey)) {
                out.put(field, convert(struct + "." + field, out.get(field), value));
            }
        }
    }

    private @Nullable Object convert(String struct, @Nullable Object defaultValue, Object value) {
        if (struct.endsWith(".SidecarService")) {
            return service(Settings.mapOf(value));
        }
        if (value instanceof Map<?, ?> map) {
            return nested(struct, defaultValue, Settings.mapOf(map));
        }
        if (value instanceof List<?> list && structs.get(struct) != null) {
            List<Object> all = new ArrayList<>();
            list.forEach(each -> all.add(toStruct(struct, Settings.mapOf(each))));
            return all;
        }
        return "0s".equals(defaultValue) ? duration(String.valueOf(value)) : value;
    }

    private Object nested(String struct, @Nullable Object defaultValue, Map<String, Object> map) {
        if (struct.endsWith(".TaggedAddresses")) {
            Map<String, @Nullable Object> addresses = DebugTree.objectOf(null);
            map.forEach((name, address) -> addresses.put(name, toStruct(struct, Settings.mapOf(address))));
            return addresses;
        }
        if (structs.get(struct) != null) {
            return toStruct(struct, map);
        }
        Map<String, @Nullable Object> inner = DebugTree.objectOf(defaultValue);
        if (inner.isEmpty()) {
            // Free-form values, such as metadata, are copied unchanged.
            return map;
        }
        map.forEach((key, value) -> fill(struct, inner, key, value));
        return inner;
    }

    private static String duration(String text) {
        try {
            return GoDuration.format(GoDuration.parse(text));
        } catch (GoParseException alreadyRejected) {
            return text;
        }
    }
}
