package dev.praetor.agent.openapi;

import dev.praetor.agent.http.Endpoint;
import dev.praetor.model.wire.JsonWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Generates the OpenAPI description from endpoint declarations. */
public final class OpenApi {
    private static final String JSON = "application/json";
    private static final String OCTETS = "application/octet-stream";
    private static final Map<String, Object> BINARY = Map.of("schema", Map.of("type", "string", "format", "binary"));
    private static final Map<String, Object> TEXT = Map.of("schema", Map.of("type", "string"));
    private static final Pattern VARIABLE = Pattern.compile("\\{(\\w+)}");

    private final Map<String, Object> schemas = new TreeMap<>();
    private final Map<String, Object> sharedParameters = new TreeMap<>();
    private final Schemas inputs = new Schemas(true, schemas);
    private final Schemas outputs = new Schemas(false, schemas);

    private OpenApi() {}

    /** Returns JSON whose only whitespace is a line break before each operation and component. */
    public static String describe(List<Endpoint> endpoints) {
        return json(new OpenApi().document(endpoints), 3) + "\n";
    }

    /** Returns the first path segment after the version. */
    private static String tag(Endpoint endpoint) {
        return endpoint.path().split("/", -1)[2];
    }

    private Map<String, Object> document(List<Endpoint> endpoints) {
        Map<String, Map<String, Object>> paths = new TreeMap<>();
        for (Endpoint endpoint : endpoints) {
            paths.computeIfAbsent(endpoint.path(), _ -> new TreeMap<>())
                    .put(endpoint.method().toLowerCase(Locale.ROOT), operation(endpoint));
        }
        Map<String, Object> error =
                Map.of("description", "An error message, which may be empty", "content", Map.of("text/plain", TEXT));
        Map<String, Object> security = Map.of(
                "token",
                Map.of("type", "apiKey", "in", "header", "name", "X-Consul-Token"),
                "bearer",
                Map.of("type", "http", "scheme", "bearer"));
        return Map.of(
                "openapi", "3.1.0",
                "info", Map.of("title", "Praetor HTTP API", "version", "v1"),
                "security", List.of(Map.of("token", List.of()), Map.of("bearer", List.of()), Map.of()),
                "paths", paths,
                "components",
                        Map.of(
                                "schemas",
                                Schemas.withDistinctNames(schemas),
                                "parameters",
                                sharedParameters,
                                "responses",
                                Map.of("Error", error),
                                "securitySchemes",
                                security));
    }

    private Map<String, Object> operation(Endpoint endpoint) {
        String id = endpoint.method().toLowerCase(Locale.ROOT)
                + endpoint.path()
                        .substring("/v1".length())
                        .replace("{", "by_")
                        .replace("}", "")
                        .replaceAll("\\W", "_");
        Map<String, Object> operation = new TreeMap<>(Map.of(
                "operationId",
                id,
                "summary",
                endpoint.summary(),
                "tags",
                List.of(tag(endpoint)),
                "parameters",
                parameters(endpoint),
                "responses",
                responses(endpoint)));
        Class<?> body = endpoint.body();
        if (body != null) {
            Map<String, Object> content =
                    body == byte[].class ? Map.of(OCTETS, BINARY) : Map.of(JSON, Map.of("schema", inputs.of(body)));
            operation.put("requestBody", Map.of("required", endpoint.isBodyRequired(), "content", content));
        }
        return operation;
    }

    private List<Object> parameters(Endpoint endpoint) {
        List<Object> parameters = new ArrayList<>();
        VARIABLE.matcher(endpoint.path())
                .results()
                .forEach(variable -> parameters.add(Map.of(
                        "name", variable.group(1), "in", "path", "required", true, "schema", inputs.of(String.class))));
        for (QueryParameter parameter : QueryParameter.of(endpoint)) {
            if (QueryParameter.SHARED.containsKey(parameter.name())) {
                sharedParameters.put(parameter.name(), parameter.describe());
                parameters.add(Map.of("$ref", "#/components/parameters/" + parameter.name()));
            } else {
                parameters.add(parameter.describe());
            }
        }
        return parameters;
    }

    private Map<String, Object> responses(Endpoint endpoint) {
        Map<String, Object> content = new TreeMap<>();
        endpoint.mediaTypes().forEach(type -> content.put(type, type.startsWith("text/") ? TEXT : BINARY));
        List<Map<String, Object>> results =
                endpoint.results().stream().map(outputs::of).toList();
        if (!results.isEmpty()) {
            content.put(JSON, Map.of("schema", results.size() == 1 ? results.getFirst() : Map.of("anyOf", results)));
        }
        if (!content.isEmpty() && content.values().stream().allMatch(BINARY::equals)) {
            // Some generators know no other binary type, and would discard the response.
            content.put(OCTETS, BINARY);
        }
        Map<String, Object> success = new TreeMap<>(Map.of("description", "Success"));
        if (!content.isEmpty()) {
            success.put("content", content);
        }
        if (QueryParameter.of(endpoint).stream()
                .anyMatch(parameter -> parameter.name().equals("index"))) {
            success.put("headers", Map.of("X-Consul-Index", Map.of("schema", outputs.of(long.class))));
        }
        Map<String, Object> responses =
                new TreeMap<>(Map.of("200", success, "default", Map.of("$ref", "#/components/responses/Error")));
        for (int status : endpoint.statuses()) {
            responses.put(
                    Integer.toString(status),
                    Map.of("description", "A result that describes the failure", "content", content));
        }
        return responses;
    }

    /** Writes JSON with sorted keys, and starts a line for each key of the outer {@code levels}. */
    private static String json(Object value, int levels) {
        if (levels > 0 && value instanceof Map<?, ?> map) {
            return new TreeMap<>(map)
                    .entrySet().stream()
                            .map(entry -> json(entry.getKey(), 0) + ":" + json(entry.getValue(), levels - 1))
                            .collect(Collectors.joining(",\n", "{\n", "}"));
        }
        return new String(JsonWriter.encode(out -> out.any(value)), StandardCharsets.UTF_8);
    }
}
