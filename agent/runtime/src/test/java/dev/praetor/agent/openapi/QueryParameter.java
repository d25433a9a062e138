package dev.praetor.agent.openapi;

import dev.praetor.agent.http.Endpoint;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A parsed query parameter of an {@link Endpoint}. A flag has an empty placeholder. */
record QueryParameter(String name, String placeholder, boolean repeated, boolean required) {

    /** Describes the parameters that mean the same on every endpoint. */
    static final Map<String, String> SHARED = Map.ofEntries(
            Map.entry("dc", "The datacenter to use instead of the agent's"),
            Map.entry("stale", "Lets any server respond, even without a leader"),
            Map.entry("consistent", "Makes the leader confirm its leadership first"),
            Map.entry(
                    "max_stale",
                    "Allows a stale read. The agent repeats it on the leader if it lags by more than this"
                            + " duration"),
            Map.entry("min-index", "Waits until the server has applied this `X-Praetor-Index`"),
            Map.entry("index", "Blocks until the result is newer than this `X-Consul-Index`"),
            Map.entry("wait", "The longest time to block, such as `30s`"),
            Map.entry("cached", "Reads through the agent's cache"),
            Map.entry("filter", "Returns only the results that match this expression"),
            Map.entry("at", "Reads the state at a past index or time, or a duration ago"),
            Map.entry("near", "Sorts by round-trip time from this node, or from `_agent`"),
            Map.entry("node-meta", "Selects nodes with this `KEY:VALUE` metadata"));

    static List<QueryParameter> of(Endpoint endpoint) {
        return Stream.concat(parse(endpoint.requiredQuery(), true), parse(endpoint.query(), false))
                .toList();
    }

    private static Stream<QueryParameter> parse(List<String> groups, boolean required) {
        return groups.stream().flatMap(group -> Stream.of(group.split(" ", -1))).map(text -> {
            String[] parts = text.replace("...", "").split("=", 2);
            return new QueryParameter(parts[0], parts.length == 1 ? "" : parts[1], text.endsWith("..."), required);
        });
    }

    Map<String, Object> describe() {
        Map<String, Object> parameter = new TreeMap<>(Map.of("name", name, "in", "query"));
        parameter.put("schema", repeated ? Map.of("type", "array", "items", schema()) : schema());
        if (required) {
            parameter.put("required", true);
        }
        if (placeholder.isEmpty()) {
            parameter.put("allowEmptyValue", true);
        }
        if (SHARED.containsKey(name)) {
            parameter.put("description", SHARED.get(name));
        }
        return parameter;
    }

    private Map<String, Object> schema() {
        return switch (placeholder) {
            // Most flags apply whenever they are present, so a client must not send false.
            case "" -> Map.of("type", "boolean", "const", true);
            case "BOOL" -> Map.of("type", "boolean");
            case "N", "INDEX" -> Map.of("type", "integer", "format", "int64", "minimum", 0);
            default ->
                Character.isUpperCase(placeholder.charAt(0))
                        ? Map.of("type", "string")
                        : Map.of("type", "string", "enum", List.of(placeholder.split("\\|", -1)));
        };
    }
}
