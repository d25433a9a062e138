package dev.praetor.interop.explain;

import static dev.praetor.interop.agent.DefaultDenyAgents.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.praetor.build.Seed;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares access explanations with real requests under random policies, and attaches each suggested rule to check that
 * it only adds permissions. Set the seed with {@code -Dpraetor.seed=N}.
 */
@Tag("slow")
@Tag("soak")
final class ExplainedRequestsTest {

    private static final int ROUNDS = 8;
    private static final List<String> NAMES = List.of("a", "ab", "b");
    private static final List<String> LEVELS = List.of("read", "write", "write", "deny");
    private static final ObjectMapper JSON = new ObjectMapper();

    /** A permission, and a request that needs it and no other. {@code LIST} is a read whose results ACLs filter. */
    private record Probe(String resource, String access, String name, String request, String body) {

        /** The resources that one rule can affect. */
        String family() {
            return switch (resource) {
                case "intention" -> "service";
                case "mesh", "peering" -> "operator";
                default -> resource;
            };
        }

        boolean succeeds(TestAgent agent, String token) {
            String path = "/v1/" + request.substring(request.indexOf(' ') + 1) + (request.contains("?") ? "&" : "?")
                    + "token=" + token;
            String text =
                    body.replace('\'', '"').replace("UNIQUE", UUID.randomUUID().toString());
            String method = request.substring(0, request.indexOf(' '));
            HttpResponse<String> response = switch (method) {
                case "GET", "LIST" -> agent.get(path);
                case "POST" -> agent.post(path, text);
                case "DELETE" -> agent.delete(path);
                default -> agent.put(path, text);
            };
            return method.equals("LIST")
                    ? response.statusCode() == 200 && response.body().contains("\"")
                    : response.statusCode() != 403;
        }
    }

    /** Writes come first, because they create what the reads return. */
    private static final String PROBES = """
        key | write | NAME | PUT kv/NAME | x
        key | read | NAME | GET kv/NAME |
        key | list | NAME | LIST kv/NAME?keys |
        node | write | NAME | PUT catalog/register | {'Node': 'NAME', 'Address': '127.0.0.1', 'NodeMeta': {'v': 'UNIQUE'}}
        node | read | NAME | LIST catalog/node/NAME |
        service | write | NAME | PUT catalog/register | {'Node': 'a', 'SkipNodeUpdate': true, 'Service': {'Service': 'NAME'}}
        service | read | NAME | GET config/service-defaults/NAME |
        intention | write | NAME | PUT connect/intentions/exact?source=z&destination=NAME | {'Action': 'deny'}
        intention | read | NAME | GET connect/intentions/match?by=destination&name=NAME |
        intention | write | * | PUT connect/intentions/exact?source=z&destination=* | {'Action': 'deny'}
        intention | read | * | GET connect/intentions/match?by=destination&name=* |
        session | write | NAME | PUT session/create | {'Node': 'NAME', 'NodeChecks': []}
        session | read | NAME | LIST session/node/NAME |
        event | write | NAME | PUT event/fire/NAME |
        query | write | NAME | POST query | {'Name': 'NAME', 'Service': {'Service': 'z'}}
        agent | write | ab-server | PUT agent/token/replication | {'Token': ''}
        agent | read | ab-server | GET agent/self |
        acl | write | | DELETE acl/role/bbbbbbbb-0000-4000-8000-000000000000 |
        acl | read | | GET acl/roles |
        operator | write | | PUT operator/autopilot/configuration?cas=1 | {}
        operator | read | | GET operator/autopilot/configuration |
        mesh | write | | PUT config | {'Kind': 'mesh'}
        peering | write | | DELETE peering/none |
        peering | read | | GET peerings |
        """;

    @ParameterizedTest
    @CsvSource({"deny, false", "allow, true"})
    void verdictsMatchAndSuggestionsOnlyAdd(String defaultPolicy, boolean keyList, @TempDir Path directory)
            throws IOException {
        String acl = """
            acl { enabled = true default_policy = "%s" enable_key_list_policy = %s
                  tokens { initial_management = "%3$s" agent = "%3$s" default = "%3$s" } }
            """.formatted(defaultPolicy, keyList, ROOT);
        try (TestAgent agent = TestAgent.start(directory, List.of("-dev", "-node", "ab-server", "-hcl", acl))) {
            List<Probe> probes = probes();
            NAMES.forEach(name -> agent.put("/v1/kv/" + name + "z", "x"));
            assertThat(probes).allMatch(probe -> probe.succeeds(agent, ROOT));
            Random random = new Random(Seed.VALUE);
            int suggestions = 0;
            for (int round = 0; round < ROUNDS; round++) {
                suggestions += compare(agent, probes, List.of(rules(random), rules(random)));
            }
            suggestions += compare(agent, probes, List.of("service_prefix \"a\" { policy = \"write\" }"));
            suggestions += compare(
                    agent, probes, List.of("service_prefix \"a\" { policy = \"read\" intentions = \"write\" }"));
            assertThat(suggestions).isGreaterThan(ROUNDS);
        }
    }

    /** Returns the number of suggested rules. */
    private static int compare(TestAgent agent, List<Probe> probes, List<String> rules) throws IOException {
        List<String> policies = new ArrayList<>();
        for (String each : rules) {
            policies.add(createPolicy(agent, each));
        }
        String token = createToken(agent, policies);
        Set<Probe> allowed = new HashSet<>(
                probes.stream().filter(probe -> probe.succeeds(agent, token)).toList());
        int suggestions = 0;
        for (Probe probe : probes) {
            JsonNode explained =
                    JSON.readTree(agent.get("/v1/praetor/explain/access?resource=%s&access=%s&segment=%s&token=%s"
                                    .formatted(probe.resource(), probe.access(), probe.name(), token))
                            .body());
            String description = "seed %d: %s with %s: %s".formatted(Seed.VALUE, probe, rules, explained);
            assertThat(explained.get("Allowed").asBoolean()).as(description).isEqualTo(allowed.contains(probe));
            String missing = explained.path("Missing").asText();
            if (!missing.isEmpty()) {
                suggestions++;
                String extended = createToken(
                        agent,
                        Stream.concat(policies.stream(), Stream.of(createPolicy(agent, missing)))
                                .toList());
                assertThat(Stream.concat(Stream.of(probe), allowed.stream()))
                        .as(description)
                        .filteredOn(each -> each.family().equals(probe.family()))
                        .allMatch(each -> each.succeeds(agent, extended));
            }
        }
        return suggestions;
    }

    private static List<Probe> probes() {
        return PROBES.lines()
                .flatMap(line -> NAMES.stream().map(name -> line.replace("NAME", name)))
                .distinct()
                .map(line -> Stream.of(line.split("\\|", -1)).map(String::strip).toList())
                .map(cells -> new Probe(cells.get(0), cells.get(1), cells.get(2), cells.get(3), cells.get(4)))
                .toList();
    }

    private static String rules(Random random) {
        StringBuilder rules = new StringBuilder();
        for (String resource : List.of("key", "node", "service", "session", "event", "query", "agent")) {
            for (String target : List.of("_prefix \"\"", "_prefix \"a\"", "_prefix \"ab\"", " \"a\"", " \"ab\"")) {
                if (random.nextInt(5) == 0) {
                    String level = resource.equals("key") && random.nextInt(4) == 0 ? "list" : level(random);
                    String intentions = resource.equals("service") && random.nextBoolean()
                            ? " intentions = \"" + level(random) + "\""
                            : "";
                    rules.append("%s%s { policy = \"%s\"%s }\n".formatted(resource, target, level, intentions));
                }
            }
        }
        for (String resource : List.of("acl", "operator", "mesh", "peering")) {
            if (random.nextInt(4) == 0) {
                rules.append("%s = \"%s\"\n".formatted(resource, level(random)));
            }
        }
        return rules.toString();
    }

    private static String level(Random random) {
        return LEVELS.get(random.nextInt(LEVELS.size()));
    }

    private static String createPolicy(TestAgent agent, String rules) throws IOException {
        return create(agent, "policy", Map.of("Name", UUID.randomUUID().toString(), "Rules", rules), "ID");
    }

    private static String createToken(TestAgent agent, List<String> policies) throws IOException {
        List<Map<String, String>> links =
                policies.stream().map(id -> Map.of("ID", id)).toList();
        return create(agent, "token", Map.of("Policies", links), "SecretID");
    }

    private static String create(TestAgent agent, String kind, Object body, String field) throws IOException {
        HttpResponse<String> response = agent.put("/v1/acl/" + kind, JSON.writeValueAsString(body));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return JSON.readTree(response.body()).get(field).asText();
    }
}
