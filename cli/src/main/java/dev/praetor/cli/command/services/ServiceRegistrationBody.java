package dev.praetor.cli.command.services;

import dev.praetor.agent.definition.ConfiguredDefinitions;
import dev.praetor.base.json.JsonNumber;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Converts a service definition from a configuration file to the body of an HTTP registration, with Go-style field
 * names and a single list of checks.
 */
final class ServiceRegistrationBody {

    /** Initialisms that Go field names capitalize. */
    private static final Set<String> INITIALISMS =
            Set.of("id", "http", "tcp", "udp", "ttl", "tls", "grpc", "h2ping", "os");

    /** Keys whose nested keys are user-defined and must not be renamed. */
    private static final Set<String> OPAQUE = Set.of("meta", "header", "config", "arguments");

    /** Keys that apply only to an agent loading the file, and are not sent. */
    private static final Set<String> FILE_ONLY = Set.of("token", "service_id");

    private ServiceRegistrationBody() {}

    /**
     * Builds the request body.
     *
     * @param service the service as decoded from a file
     */
    static byte[] body(Map<String, Object> service) {
        Map<String, @Nullable Object> body = service(service);
        Map<String, @Nullable Object> weights = new LinkedHashMap<>(Map.of("Passing", 1L, "Warning", 1L));
        if (body.get("Weights") instanceof Map<?, ?> source) {
            source.forEach((name, weight) -> weights.put(String.valueOf(name), weight));
        }
        body.put("Weights", weights);
        return json(body);
    }

    static byte[] json(Map<String, @Nullable Object> body) {
        return JsonWriter.encode(body, Codecs.ANY);
    }

    private static Map<String, @Nullable Object> check(Map<String, Object> check) {
        Map<String, @Nullable Object> converted = struct(check);
        if (converted.containsKey("ID")) {
            converted.put("CheckID", converted.remove("ID"));
        }
        return converted;
    }

    private static Map<String, @Nullable Object> struct(Map<?, ?> tree) {
        Map<String, @Nullable Object> converted = new LinkedHashMap<>();
        tree.forEach((key, value) -> {
            String name = String.valueOf(key);
            if (!FILE_ONLY.contains(name)) {
                converted.put(goName(name), convertValue(name, value));
            }
        });
        return converted;
    }

    private static @Nullable Object convertValue(String key, @Nullable Object value) {
        if (OPAQUE.contains(key)) {
            return convertOpaque(value);
        }
        if (key.equals("tagged_addresses") && value instanceof Map<?, ?> addresses) {
            Map<String, @Nullable Object> converted = new LinkedHashMap<>();
            addresses.forEach((name, address) -> converted.put(String.valueOf(name), convertValue("", address)));
            return converted;
        }
        if (key.equals("sidecar_service") && value instanceof Map<?, ?> sidecar) {
            return service(sidecar);
        }
        return switch (value) {
            case Map<?, ?> map -> struct(map);
            case List<?> list -> list(list);
            case null, default -> value;
        };
    }

    /** Converts a value without renaming its keys. */
    private static @Nullable Object convertOpaque(@Nullable Object value) {
        return switch (value) {
            case Map<?, ?> map -> {
                Map<String, @Nullable Object> converted = new LinkedHashMap<>();
                map.forEach((name, item) -> converted.put(String.valueOf(name), convertOpaque(item)));
                yield converted;
            }
            case List<?> list -> {
                List<@Nullable Object> converted = new ArrayList<>();
                list.forEach(item -> converted.add(convertOpaque(item)));
                yield converted;
            }
            case JsonNumber number -> Double.valueOf(number.text());
            case null, default -> value;
        };
    }

    private static Map<String, @Nullable Object> service(Map<?, ?> service) {
        Map<String, Object> source = new LinkedHashMap<>();
        service.forEach((key, value) -> source.put(String.valueOf(key), value));
        List<Map<String, Object>> checks = ConfiguredDefinitions.checksOf(source);
        source.remove("check");
        source.remove("checks");
        Map<String, @Nullable Object> converted = struct(source);
        if (!checks.isEmpty()) {
            converted.put(
                    "Checks",
                    checks.stream().map(ServiceRegistrationBody::check).toList());
        }
        return converted;
    }

    private static List<@Nullable Object> list(List<?> list) {
        List<@Nullable Object> converted = new ArrayList<>();
        list.forEach(item -> converted.add(convertValue("", item)));
        return converted;
    }

    private static String goName(String key) {
        StringBuilder name = new StringBuilder();
        for (String word : key.split("_", -1)) {
            if (INITIALISMS.contains(word)) {
                name.append(word.toUpperCase(Locale.ROOT));
            } else if (!word.isEmpty()) {
                name.append(Character.toUpperCase(word.charAt(0))).append(word, 1, word.length());
            }
        }
        return name.toString();
    }
}
