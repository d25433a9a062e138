package dev.praetor.interop.operations;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The fields of services and checks, by keys such as {@code c1 service a port}. Not thread-safe. */
final class Facts {

    /** A check that {@link Observations} registers for its own use. */
    static final String BARRIER = "barrier";

    static final String ABSENT = "absent";

    private final Map<String, String> values = new TreeMap<>();

    void addService(String node, String id, String name, List<String> tags, String port, String destination) {
        add(node + " service " + id, Map.of("name", name, "tags", tags, "port", port, "destination", destination));
    }

    /** Adds a service from a response. */
    void addService(String node, JsonNode service) {
        JsonNode proxy = service.path("Proxy");
        String destination = proxy.has("DestinationServiceName")
                ? proxy.path("DestinationServiceName").asText() + ":"
                        + proxy.path("LocalServicePort").asInt()
                : "";
        String id = service.path("ID").asText();
        if (!id.equals("consul")) {
            addService(
                    node,
                    id,
                    service.path("Service").asText(),
                    strings(service.path("Tags")),
                    service.path("Port").asText(),
                    destination);
        }
    }

    void addCheck(String node, String id, String status, String serviceName, List<String> tags, String exposedPort) {
        add(node + " check " + id, Map.of("status", status, "service", serviceName, "tags", tags, "port", exposedPort));
    }

    /** Adds a check from a response. */
    void addCheck(JsonNode check) {
        String id = check.path("CheckID").asText();
        if (!id.equals(BARRIER)) {
            addCheck(
                    check.path("Node").asText(),
                    id,
                    check.path("Status").asText(),
                    check.path("ServiceName").asText(),
                    strings(check.path("ServiceTags")),
                    check.path("ExposedPort").asText());
        }
    }

    private void add(String subject, Map<String, ?> fields) {
        fields.forEach((field, value) -> values.put(subject + " " + field, value.toString()));
    }

    String get(String key) {
        return values.getOrDefault(key, ABSENT);
    }

    Stream<String> differingKeys(Facts other) {
        return Stream.concat(values.keySet().stream(), other.values.keySet().stream())
                .filter(key -> !get(key).equals(other.get(key)))
                .distinct();
    }

    boolean hasNode(String node) {
        return values.keySet().stream().map(Facts::nodeOf).anyMatch(node::equals);
    }

    boolean describesNodeCheck(String key) {
        return get(key.substring(0, key.lastIndexOf(' ')) + " service").isEmpty();
    }

    static String nodeOf(String key) {
        return key.substring(0, key.indexOf(' '));
    }

    private static List<String> strings(JsonNode array) {
        List<String> strings = new ArrayList<>();
        array.forEach(element -> strings.add(element.asText()));
        return strings;
    }
}
