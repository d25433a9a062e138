package dev.praetor.interop.golden;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.dialect.Dialects;
import com.networknt.schema.path.NodePath;
import com.networknt.schema.path.PathType;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/** Checks responses against Praetor's OpenAPI description. Thread-safe. */
final class Conformance {

    private static final String RESOURCE = "/dev/praetor/agent/http/handler/praetor/openapi.json";
    private static final String JSON = "application/json";
    private static final String VARIABLE = "\\{\\w+}";

    static final Conformance INSTANCE = new Conformance();

    private final JsonNode document;
    private final Schema root;

    /** The path templates, most specific first. */
    private final Map<String, Pattern> templates = new LinkedHashMap<>();

    private Conformance() {
        try (InputStream in = Objects.requireNonNull(Conformance.class.getResourceAsStream(RESOURCE), RESOURCE)) {
            document = new ObjectMapper().readTree(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        root = SchemaRegistry.withDialect(Dialects.getOpenApi31()).getSchema(document.toString());
        document.get("paths").properties().stream()
                .map(Map.Entry::getKey)
                .sorted(Comparator.comparingInt(
                        path -> -path.replaceAll(VARIABLE, "").length()))
                .forEach(path -> templates.put(path, Pattern.compile(path.replaceAll(VARIABLE, ".*"))));
    }

    JsonNode document() {
        return document;
    }

    /** Returns the ways in which an uncompressed response violates the description. */
    synchronized List<String> violations(String method, String target, RawHttp.Response response) {
        String path = target.split("[?#]", 2)[0];
        // The router itself responds to OPTIONS and redirects to clean paths.
        if (!path.startsWith("/v1/") || method.equals("OPTIONS") || response.status() / 100 == 3) {
            return List.of();
        }
        String operation = method.toLowerCase(Locale.ROOT);
        for (Map.Entry<String, Pattern> template : templates.entrySet()) {
            if (document.get("paths").get(template.getKey()).has(operation)
                    && template.getValue().matcher(path).matches()) {
                return check(template.getKey(), operation, response);
            }
        }
        return response.status() == 200 ? List.of("the operation is not described") : List.of();
    }

    private List<String> check(String template, String operation, RawHttp.Response response) {
        NodePath location = new NodePath(PathType.JSON_POINTER);
        for (String key : List.of("paths", template, operation, "responses", Integer.toString(response.status()))) {
            location = location.append(key);
        }
        JsonNode declared = document.at(location.toString());
        JsonNode content =
                (declared.isMissingNode() ? document.at("/components/responses/Error") : declared).path("content");
        if (content.has("*/*") || (response.body().length == 0 && (declared.isMissingNode() || content.isEmpty()))) {
            return List.of();
        }
        String type = response.headers().getOrDefault("Content-Type", "").split(";", 2)[0];
        if (!content.has(type)) {
            return List.of("status " + response.status() + " is not described with type " + type);
        }
        if (!type.equals(JSON)) {
            return List.of();
        }
        return root
                .getSubSchema(location.append("content").append(JSON).append("schema"))
                .validate(response.text(), InputFormat.JSON)
                .stream()
                .map(Object::toString)
                .toList();
    }
}
