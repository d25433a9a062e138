package dev.praetor.interop.migration;

import static dev.praetor.interop.migration.MigratingDatacenter.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads every GET endpoint of the OpenAPI description, and compares the results before and after a switch. It reads
 * through one Consul client agent, so the JSON is rendered by the same release, whichever cluster is in charge.
 */
final class ReadableState {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String OPENAPI = "/dev/praetor/agent/http/handler/praetor/openapi.json";

    private static final Pattern NOT_READ = anyOf(
            // These are not in the servers' state, or Consul lacks them.
            "/v1/(agent|event|praetor)/.*|/v1/operator/keyring|/v1/acl/templated-polic.*|.*/metrics-proxy/.*",
            "/v1/operator/feature.*|/v1/imported-services",
            // These describe the Raft cluster that is in charge.
            "/v1/(status/.*|snapshot|operator/raft/configuration|operator/autopilot/(health|state))",
            // A Consul follower drops the token when it forwards this request. The config entry has the same data.
            "/v1/exported-services",
            // Agents keep updating their coordinates.
            "/v1/coordinate/.*");

    private static final Pattern MAY_DIFFER = anyOf(
            // The traffic changes these objects, and adds to these counts.
            ".*\\b" + Probes.BUSY + "-.*",
            "/v1/(operator/usage|internal/ui/catalog-overview) .*",
            ".*\\[" + KeyWriters.PREFIX + "]\\.InstanceCount",
            // The peering's stream is a new one, and the peering and its imports may be written again.
            ".*\\.StreamStatus\\.Last.*",
            "/v1/peering.*ModifyIndex",
            ".*(peer=other|/ui/nodes) \\[db-node.*ModifyIndex",
            // These describe the response: the server that sent it, and its query index.
            ".*\\.ResolvedByAgent|/v1/internal/federation-state/dc1 \\.Index",
            // This view adds a version to a node that has no agent. The catalog's routes show the stored metadata.
            "/v1/internal/ui/nodes \\[native]\\.Meta\\.consul-version",
            // Snapshots omit the services of gateways, so both products derive them again.
            "/v1/catalog/gateway-services/.*(CreateIndex|ModifyIndex|ServiceKind)",
            // Consul removes duplicates by ID, which only legacy intentions have, and so lists just the first.
            "/v1/internal/ui/gateway-intentions/ingress \\[ #2].*",
            // Praetor has the built-in policies of Consul 1.21, so these change as in an upgrade from 1.15.
            "/v1/acl/policies \\[builtin/global-read-only .*",
            ".*\\.ExpandedPolicies\\[synthetic-policy-.*]\\.(Description|Hash)",
            // The takeover changes and restores the addresses of Consul's servers, for the peer.
            ".*\\[dc1-consul\\d.*ModifyIndex");

    private static final Map<String, String> QUERIES = Map.of(
            "/v1/connect/intentions/check", "?source=web&destination=db",
            "/v1/connect/intentions/exact", "?source=shop&destination=web",
            "/v1/connect/intentions/match", "?by=destination&name=web",
            "/v1/internal/ui/exported-services", "?peer=other",
            "/v1/internal/ui/service-topology/{service}", "?kind=");

    /** The fields that identify an element of a list. */
    private static final List<String> IDENTITY = List.of(
            "/Key",
            "/AccessorID",
            "/Node",
            "/Node/Node",
            "/Name",
            "/ID",
            "/ServiceID",
            "/Service/ID",
            "/CheckID",
            "/PeerName");

    private final Machine agent;
    private final List<String> paths = new ArrayList<>();

    /** @param parameters the values of each path parameter, by the end of the path up to that parameter */
    ReadableState(Machine agent, Map<String, List<String>> parameters) throws IOException {
        this.agent = agent;
        try (InputStream description = ReadableState.class.getResourceAsStream(OPENAPI)) {
            for (Map.Entry<String, JsonNode> path :
                    JSON.readTree(description).required("paths").properties()) {
                if (path.getValue().has("get")
                        && !NOT_READ.matcher(path.getKey()).matches()) {
                    expand(path.getKey(), parameters);
                }
            }
        }
    }

    private void expand(String template, Map<String, List<String>> parameters) {
        String query = QUERIES.getOrDefault(template, "");
        int start = template.indexOf('{');
        if (start < 0) {
            paths.add(template + query);
            return;
        }
        int end = template.lastIndexOf('}') + 1;
        List<String> values = parameters.entrySet().stream()
                .filter(parameter -> template.substring(0, end).endsWith(parameter.getKey()))
                .findFirst()
                .orElseThrow(() -> new AssertionError("SampleData has no value for " + template))
                .getValue();
        for (String value : values) {
            if (query.isEmpty() || !value.contains("?")) {
                paths.add(template.substring(0, start) + value + template.substring(end) + query);
            }
        }
    }

    /** Runs a switch, and checks that every value is as before, and that only the writers have added any. */
    void assertUnchangedBy(Runnable move) {
        Map<String, String> before = read();
        move.run();
        // The addresses of Consul's servers are restored in the background.
        List<String> found = differences(before, read());
        for (int attempt = 0; attempt < 3 && !found.isEmpty(); attempt++) {
            found = differences(before, read());
        }
        assertThat(found).isEmpty();
    }

    private static List<String> differences(Map<String, String> before, Map<String, String> after) {
        Stream<String> added =
                after.keySet().stream().filter(name -> !before.containsKey(name) && !name.contains(KeyWriters.PREFIX));
        return Stream.concat(before.keySet().stream(), added)
                .filter(name -> !Objects.equals(before.get(name), after.get(name)))
                .filter(name -> !MAY_DIFFER.matcher(name).matches())
                .map(name -> "\n" + name + ": " + before.get(name) + " became " + after.get(name))
                .sorted()
                .toList();
    }

    private Map<String, String> read() {
        Map<String, String> values = new HashMap<>();
        // Only a failed request is repeated.
        List<String> unread = new ArrayList<>(paths);
        eventually(() -> {
            Map<String, CompletableFuture<HttpResponse<String>>> responses = new HashMap<>();
            unread.forEach(path -> responses.put(path, agent.sendAsync("GET", path, "")));
            List<String> failures = new ArrayList<>();
            for (String path : List.copyOf(unread)) {
                HttpResponse<String> response =
                        Objects.requireNonNull(responses.get(path)).join();
                if (response.statusCode() == 200) {
                    flatten(path + " ", JSON.readTree(response.body()), values);
                    unread.remove(path);
                } else {
                    failures.add(path + ": " + response.body());
                }
            }
            assertThat(failures).isEmpty();
        });
        return values;
    }

    /** Names each value by its path. List elements are named by their identity, so that new ones shift no others. */
    private static void flatten(String name, JsonNode value, Map<String, String> values) {
        if (value.isEmpty()) {
            values.put(name, value.toString());
        } else if (value.isObject()) {
            value.properties().forEach(field -> flatten(name + "." + field.getKey(), field.getValue(), values));
        } else {
            Map<String, Integer> seen = new TreeMap<>();
            for (JsonNode element : value) {
                String identity = IDENTITY.stream()
                        .map(element::at)
                        .filter(field -> field.isTextual() && !field.asText().isEmpty())
                        .map(JsonNode::asText)
                        .collect(Collectors.joining(" "));
                int number = seen.merge(identity, 1, Integer::sum);
                flatten(name + "[" + identity + (number == 1 ? "" : " #" + number) + "]", element, values);
            }
        }
    }

    private static Pattern anyOf(String... patterns) {
        return Pattern.compile(String.join("|", patterns));
    }
}
