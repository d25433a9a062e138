package dev.praetor.interop.golden;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Sends an HTTP request and captures the status, the headers that clients use, and the body as JSON, text or base64, in
 * that order of preference.
 */
final class HttpStep {

    private static final List<String> KEPT_HEADERS = List.of(
            "Content-Type",
            "X-Consul-Index",
            "X-Consul-KnownLeader",
            "X-Consul-LastContact",
            "X-Consul-Effective-Consistency",
            "X-Consul-Default-Acl-Policy",
            "X-Consul-Results-Filtered-By-Acls",
            "X-Consul-Translate-Addresses",
            "X-Consul-ContentHash",
            "X-Consul-Reason",
            "X-Cache",
            "Allow",
            "Location",
            "X-Content-Type-Options",
            "Content-Security-Policy",
            "Warning",
            "Vary",
            "Content-Encoding");

    private final Agents agents;
    private final Masks masks;
    private final boolean checksOpenApi;

    HttpStep(Agents agents, Masks masks, boolean checksOpenApi) {
        this.agents = agents;
        this.masks = masks;
        this.checksOpenApi = checksOpenApi;
    }

    Map<String, @Nullable Object> run(Map<String, @Nullable Object> step) throws IOException {
        String[] request = ((String) Objects.requireNonNull(step.get("http"))).split(" ", 2);
        RawHttp.Response response = agents.of(step).send(request[0], request[1], headers(step), body(request[0], step));
        Map<String, @Nullable Object> actual = new LinkedHashMap<>();
        actual.put(
                "status",
                response.hungUp()
                        ? "hung up"
                        : BigDecimal.valueOf(response.status()).stripTrailingZeros());
        actual.put("headers", keptHeaders(request[1], response));
        byte[] body = response.body();
        if ("gzip".equals(response.headers().get("Content-Encoding"))) {
            body = new GZIPInputStream(new ByteArrayInputStream(body)).readAllBytes();
        }
        addBody(actual, step, request[1], body);
        if (checksOpenApi) {
            List<String> violations = Conformance.INSTANCE.violations(
                    request[0], request[1], new RawHttp.Response(response.status(), response.headers(), body));
            if (!violations.isEmpty()) {
                actual.put("broken", "the response violates the OpenAPI description: " + violations);
            }
        }
        if (Boolean.TRUE.equals(step.get("headers_only"))) {
            actual.keySet().removeAll(List.of("json", "text", "base64"));
        }
        return actual;
    }

    static Map<String, String> headers(Map<String, @Nullable Object> step) {
        Map<String, String> headers = new LinkedHashMap<>();
        if (step.get("headers") != null) {
            Paths.map(step.get("headers")).forEach((name, value) -> headers.put(name, String.valueOf(value)));
        }
        return headers;
    }

    private static byte @Nullable [] body(String method, Map<String, @Nullable Object> step) {
        if (step.get("body") instanceof String text) {
            return text.getBytes(StandardCharsets.UTF_8);
        }
        if (step.containsKey("json")) {
            return Json.write(step.get("json")).getBytes(StandardCharsets.UTF_8);
        }
        if (step.get("base64") instanceof String text) {
            return Base64.getDecoder().decode(text);
        }
        return method.equals("PUT") || method.equals("POST") ? new byte[0] : null;
    }

    private static Map<String, @Nullable Object> keptHeaders(String target, RawHttp.Response response) {
        Map<String, @Nullable Object> kept = new LinkedHashMap<>();
        for (String name : KEPT_HEADERS) {
            String value = response.headers().get(name);
            if (value == null) {
                continue;
            }
            kept.put(
                    name,
                    switch (name) {
                        case "X-Consul-Index" -> value.equals("0") ? value : "<index>";
                        case "X-Consul-ContentHash" -> Masks.MASKED;
                        default -> value;
                    });
        }
        // Consul reports false in these responses even when there is a leader.
        if (response.status() >= 400 || "streaming".equals(response.headers().get("X-Consul-Query-Backend"))) {
            kept.remove("X-Consul-KnownLeader");
        }
        if (target.contains("/connect/ca/leaf/")) {
            kept.remove("X-Cache");
        }
        return kept;
    }

    private void addBody(
            Map<String, @Nullable Object> actual, Map<String, @Nullable Object> step, String target, byte[] body) {
        String text;
        try {
            text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(body))
                    .toString();
        } catch (CharacterCodingException e) {
            actual.put("base64", Base64.getEncoder().encodeToString(body));
            return;
        }
        try {
            if (!Boolean.TRUE.equals(step.get("raw"))) {
                actual.put("json", json(step, target, Json.parse(text)));
                return;
            }
        } catch (Json.Malformed e) {
            if (step.containsKey("save")) {
                throw new IllegalStateException("nothing to save in " + text, e);
            }
        }
        String masked = masks.text(text);
        // The masks of a step that expects JSON are paths, not regular expressions.
        if (Paths.field(step.get("expect"), "json") == null) {
            for (String pattern : strings(step.get("mask"))) {
                masked = masked.replaceAll(pattern, Masks.MASKED);
            }
        }
        actual.put("text", masked);
    }

    private @Nullable Object json(Map<String, @Nullable Object> step, String target, @Nullable Object value) {
        if (target.startsWith("/v1/agent/")) {
            removeVirtualAddress(value);
        }
        if (step.get("save") instanceof Map<?, ?> save) {
            save.forEach((name, path) -> agents.variables().save((String) name, Paths.get(value, (String) path)));
        }
        for (String path : strings(step.get("mask"))) {
            Paths.mask(value, List.of(path.split("\\.")));
        }
        Object sort = step.get("sort");
        if (sort instanceof String field && value instanceof Map<?, ?> map && map.containsKey(field)) {
            Paths.map(value).put(field, Masks.sorted(map.get(field)));
        }
        if (sort instanceof String field && value instanceof List<?> list) {
            return masks.json(Masks.sorted(list, field), "");
        }
        return masks.json(Boolean.TRUE.equals(sort) ? Masks.sorted(value) : value, "");
    }

    static List<String> strings(@Nullable Object list) {
        return list == null
                ? List.of()
                : ((List<?>) list).stream().map(String.class::cast).toList();
    }

    /** Removes the virtual address, which the agent learns asynchronously after registration. */
    private static void removeVirtualAddress(@Nullable Object value) {
        if (value instanceof List<?> list) {
            list.forEach(HttpStep::removeVirtualAddress);
        }
        if (value instanceof Map<?, ?> map) {
            map.values().forEach(HttpStep::removeVirtualAddress);
            if (map.get("TaggedAddresses") instanceof Map<?, ?> addresses
                    && addresses.remove("consul-virtual") != null
                    && addresses.isEmpty()) {
                map.remove("TaggedAddresses");
            }
        }
    }
}
