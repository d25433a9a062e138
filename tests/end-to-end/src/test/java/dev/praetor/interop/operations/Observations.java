package dev.praetor.interop.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Compares the agents, the catalog, sessions, DNS and open watches with the model. Owned by the test thread. */
final class Observations implements AutoCloseable {

    private final Model model;
    private final Machines machines;
    private final ChosenPorts ports;
    private final Expectations expectations;

    /** Each watch, with its expected result before the current step. */
    private final Map<Watch, Facts> watches = new LinkedHashMap<>();

    private Facts agentsBefore = new Facts();

    /** Responses below this index belong to earlier steps. */
    private long settledIndex;

    Observations(Model model, Machines machines, Tokens tokens, ChosenPorts ports) {
        this.model = model;
        this.machines = machines;
        this.ports = ports;
        expectations = new Expectations(model, ports);
        for (String node : Model.NODES) {
            tokens.replace(node, "watch");
            for (String name : Service.NAMES) {
                for (boolean sidecars : List.of(false, true)) {
                    watches.put(new Watch(machines, node, tokens.secret(node, "watch"), name, sidecars), new Facts());
                }
            }
        }
    }

    void verify(Step step) {
        awaitAgreement();
        List<String> disturbed =
                Model.NODES.stream().filter(node -> Model.disturbs(step, node)).toList();
        Facts agents = expectations.agents();
        requireNoOtherChanges(namedByStep(agents).or(key -> disturbed.contains(Facts.nodeOf(key))));
        agentsBefore = agents;
        if (!disturbed.isEmpty()) {
            disturbed.forEach(this::settle);
            awaitAgreement();
        }
        settledIndex = Api.index(machines.api(Model.SERVER).require("GET", "health/state/any", new byte[0]));
    }

    void awaitAgreement() {
        await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval((count, _) -> Duration.ofMillis(Math.min(10L * count, 200)))
                .atMost(Duration.ofSeconds(Long.getLong("praetor.operations.wait", 60)))
                .untilAsserted(() -> {
                    try {
                        compareAgents();
                        compareCatalog();
                        watches.keySet()
                                .forEach(watch ->
                                        compare(watch.toString(), watch.latest(), watch.expected(expectations)));
                        compareSessions();
                        compareDns();
                    } catch (IOException | UncheckedIOException | IllegalStateException failure) {
                        throw new AssertionError(failure.toString(), failure);
                    }
                });
    }

    /** Waits for an agent's writes in flight: a registration returns only after they have reached the catalog. */
    private void settle(String node) {
        Api api = machines.api(node);
        api.put("agent/check/register", Map.of("Name", Facts.BARRIER, "TTL", "1h", "Status", Check.PASSING));
        api.put("agent/check/deregister/" + Facts.BARRIER);
    }

    /** Selects the facts that the step changes. They may reach the catalog in any order. */
    private Predicate<String> namedByStep(Facts agents) {
        List<String> changed = agents.differingKeys(agentsBefore).toList();
        // A sidecar's alias check also follows the status that a new check has before its first result.
        List<String> nodesWithNewChecks = changed.stream()
                .filter(key -> key.endsWith(" status") && agentsBefore.get(key).equals(Facts.ABSENT))
                .map(Facts::nodeOf)
                .toList();
        return key -> changed.contains(key)
                || (key.endsWith(Service.SIDECAR + " status") && nodesWithNewChecks.contains(Facts.nodeOf(key)));
    }

    private void requireNoOtherChanges(Predicate<String> mayVary) {
        watches.replaceAll((watch, before) -> {
            Facts after = watch.expected(expectations);
            for (Watch.Response response : watch.drain()) {
                if (response.index() >= settledIndex) {
                    // A response has a node's checks only while it has an instance on that node.
                    Predicate<String> hidden = key ->
                            after.describesNodeCheck(key) && !response.facts().hasNode(Facts.nodeOf(key));
                    compare(
                            "for a moment, the " + watch,
                            response.facts(),
                            after,
                            key -> before.get(key).equals(after.get(key)) && !mayVary.test(key) && !hidden.test(key));
                }
            }
            return after;
        });
    }

    private void compareAgents() {
        Facts facts = new Facts();
        for (String node : Model.NODES) {
            machines.api(node).get("agent/services").forEach(service -> {
                if (!service.path("ID").asText().startsWith(Mistakes.UNACCEPTABLE)) {
                    facts.addService(node, service);
                }
            });
            machines.api(node).get("agent/checks").forEach(facts::addCheck);
        }
        ports.learn(model, facts);
        compare("the agent", facts, expectations.agents());
    }

    private void compareCatalog() {
        Facts facts = new Facts();
        for (String node : Model.NODES) {
            // Without a token, so that the agent must have a server and a valid default token.
            machines.api(node)
                    .as("")
                    .get("catalog/node-services/" + node)
                    .path("Services")
                    .forEach(service -> facts.addService(node, service));
        }
        machines.api(Model.SERVER).get("health/state/any").forEach(facts::addCheck);
        compare("the catalog", facts, expectations.catalog());
    }

    private void compareSessions() {
        Api server = machines.api(Model.SERVER);
        JsonNode sessions = server.get("session/list");
        assertThat(sessions.findValuesAsText("Name"))
                .as("sessions")
                .containsExactlyInAnyOrderElementsOf(
                        model.sessions.stream().map(Model.Session::name).toList());
        assertThat(Api.parse(server.send("GET", "kv/lock-?recurse", new byte[0]))
                        .findValuesAsText("Session"))
                .as("lock holders")
                .containsExactlyInAnyOrderElementsOf(sessions.findValuesAsText("ID"));
    }

    private void compareDns() throws IOException {
        for (String name : Service.NAMES) {
            compareDns(name + ".service.consul", expectations.dns(name, "", false));
            compareDns("blue." + name + ".service.consul", expectations.dns(name, "blue", false));
            compareDns(name + ".connect.consul", expectations.dns(name, "", true));
        }
    }

    private void compareDns(String name, String expected) throws IOException {
        for (String node : Model.NODES) {
            assertThat(machines.dns(node).instances(name))
                    .as("%s on %s", name, node)
                    .isEqualTo(expected);
        }
    }

    private static void compare(String source, Facts actual, Facts expected) {
        compare(source, actual, expected, _ -> true);
    }

    private static void compare(String source, Facts actual, Facts expected, Predicate<String> keys) {
        String differences = actual.differingKeys(expected)
                .filter(keys)
                .map(key -> "  %s is %s, expected %s%n".formatted(key, actual.get(key), expected.get(key)))
                .collect(Collectors.joining());
        if (!differences.isEmpty()) {
            throw new AssertionError(source + " differs from the model:\n" + differences);
        }
    }

    @Override
    public void close() {
        watches.keySet().forEach(Watch::close);
    }
}
