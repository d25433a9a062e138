package dev.praetor.interop.golden;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.AgentEnvironment;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.warm.WarmAgents;
import dev.praetor.interop.warm.WarmJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/**
 * Turns the recorded scenarios into tests, each with its own agents. Several run concurrently because they mostly wait.
 * Most agents and commands run in {@linkplain WarmJvm warm JVMs}.
 *
 * @param scratch the directory for the agents' files
 * @param environment extra environment variables for the agents
 * @param inProduction selects the scenarios whose agents are processes with the JVM options that users run with
 */
record Scenarios(Path scratch, Map<String, String> environment, Predicate<String> inProduction) {

    private static final String SELECTION = "praetor.golden.scenarios";
    private static final int PARALLELISM = WarmJvm.isAllowed() ? 6 : 4;
    private static final String OTHER_EXECUTABLE = "praetor.golden.executable";

    /** Only server rebalancing, which runs every two to three minutes, marks a datacenter as unreachable. */
    private static final String WAITS_FOR_REBALANCING = "wan-dc-unreachable";

    /**
     * The scenarios to replay. The {@code shapes} scenarios hold over a thousand unusual requests that the others omit,
     * such as every parameter on every read endpoint.
     */
    private static final List<String> SCENARIOS = List.of(
            // These take longest, so they start first and overlap with the others.
            WAITS_FOR_REBALANCING,
            "secondary-alone",
            "shapes-cli",
            "kv-basics",
            "kv-binary",
            "kv-cas",
            "kv-flags",
            "kv-limits",
            "kv-list",
            "kv-locks",
            "kv-odd-keys",
            "txn-bad-input",
            "txn-catalog",
            "txn-kv-errors",
            "txn-kv",
            "txn-limits",
            "txn-session",
            "session-basics",
            "session-checks",
            "session-params",
            "lock-semaphore-pattern",
            "blocking-params",
            "consistency-params",
            "query-crud",
            "query-execute",
            "query-targets",
            "catalog-read",
            "catalog-register",
            "health-read",
            "http-caching",
            "agent-service",
            "agent-sidecar",
            "central-config",
            "agent-checks",
            "agent-service-checks",
            "agent-health",
            "agent-maintenance",
            "agent-self",
            "agent-reload-leave",
            "agent-metrics-prometheus",
            "chain-basic",
            "chain-l7",
            "chain-peer-targets",
            "connect-ca",
            "merge-central-config",
            "config-enterprise-refused",
            "config-entries",
            "config-entry-errors",
            "config-entry-errors-l7",
            "config-gateways",
            "api-gateway-routes",
            "agent-gateway-services",
            "config-jwt-provider",
            "config-mesh-entry",
            "intentions",
            "intentions-legacy",
            "http-config",
            "event-fire-list",
            "ui",
            "coordinates",
            "operator-raft",
            "operator-autopilot",
            "operator-keyring",
            "shapes-operator",
            "shapes-cluster",
            "shapes-coordinates-off",
            "snapshot-endpoints",
            "http-gzip",
            "http-methods",
            "http-params",
            "http-unknown-paths",
            "cli-catalog",
            "cli-config",
            "cli-connect-tls-new",
            "cli-event",
            "cli-files",
            "cli-info-version",
            "cli-intention",
            "cli-kv-errors",
            "cli-kv-export-import",
            "cli-kv-help",
            "cli-kv-put-get",
            "cli-lock",
            "cli-members-watch-rtt",
            "cli-mesh-help",
            "cli-operator",
            "cli-reload-join",
            "cli-services",
            "cli-snapshot",
            "cli-validate",
            "cli-wrong-usage",
            "filter-agent-services",
            "filter-catalog",
            "filter-errors",
            "dns-apex",
            "dns-connect",
            "dns-domains",
            "dns-labels",
            "dns-node",
            "dns-query",
            "dns-service",
            "dns-srv",
            "dns-truncate-off",
            "dns-truncate-on",
            "dns-ttl",
            "locality-registrations",
            "shapes-kv-read",
            "shapes-kv-write",
            "shapes-session",
            "shapes-catalog-register",
            "shapes-catalog-params",
            "shapes-catalog-deregister",
            "shapes-txn",
            "shapes-agent",
            "shapes-dns",
            "shapes-paths",
            "acl-agent",
            "acl-agent-write",
            "acl-auth-methods",
            "acl-bootstrap",
            "acl-catalog",
            "acl-catalog-write",
            "acl-config-entries",
            "acl-connect",
            "acl-disabled",
            "acl-dns",
            "acl-identities",
            "acl-kv",
            "acl-kv-list",
            "acl-login-jwt",
            "acl-local-tokens",
            "acl-no-token-replication",
            "acl-policies",
            "acl-primary-down-allow",
            "acl-primary-down-extend-cache",
            "acl-replication",
            "exported-services",
            "peering-crud",
            "peering-dns",
            "peering-down",
            "peering-life",
            "peering-services",
            "federation-states",
            "federation-states-wan",
            "acl-roles",
            "acl-rules",
            "acl-templated-policies",
            "acl-token-expiry",
            "acl-tokens",
            "cli-acl-help",
            "cli-acl-policy",
            "cli-acl-role-binding",
            "cli-acl-templated",
            "cli-acl-token",
            "cli-acl-update",
            "cli-login",
            "http-tokens",
            "wan-blocking",
            "wan-dc-down",
            "wan-dc-param",
            "wan-dc-param-operator",
            "wan-dns",
            "wan-keyring",
            "wan-members",
            "wan-near",
            "wan-query-failover",
            "wan-translate",
            "wan-unknown-dc",
            "primary-ca",
            "primary-config");

    /**
     * Returns a test for each wanted scenario, which waits for that scenario's replay. Closing the stream cancels any
     * replays that are still running.
     */
    Stream<DynamicTest> tests(Predicate<Transcript> filter) throws IOException {
        Path poolDirectory = Files.createDirectory(scratch.resolve("warm"));
        WarmAgents pool = new WarmAgents(linkIn(poolDirectory), environment, poolDirectory);
        String selection = System.getProperty(SELECTION);
        ExecutorService replays = Executors.newFixedThreadPool(PARALLELISM);
        List<DynamicTest> tests = (selection == null ? SCENARIOS.stream() : Arrays.stream(selection.split(",")))
                .map(Transcript::read)
                .filter(filter)
                .map(transcript -> {
                    Future<List<String>> problems = replays.submit(() -> replay(transcript, pool));
                    return DynamicTest.dynamicTest(
                            transcript.name(),
                            () -> assertThat(problems.get())
                                    .as(() -> "\n" + String.join("\n", problems.resultNow()) + "\n")
                                    .isEmpty());
                })
                .toList();
        replays.shutdown();
        return tests.stream().onClose(replays::shutdownNow).onClose(pool::close);
    }

    /** Replays a scenario and returns the mismatches. */
    private List<String> replay(Transcript transcript, WarmAgents pool) throws IOException, InterruptedException {
        String name = transcript.name();
        boolean isPraetor = System.getProperty(OTHER_EXECUTABLE) == null;
        ListedSteps listed = isPraetor ? ListedSteps.forPraetor() : ListedSteps.forOtherBinary();
        Path directory = Files.createDirectory(scratch.resolve(name));
        Path binDirectory = Files.createDirectory(scratch.resolve(name + "-bin"));
        Path binary = linkIn(binDirectory);
        List<String> problems = new ArrayList<>();
        Map<String, String> variables = new HashMap<>(environment);
        if (inProduction.test(name)) {
            variables.putAll(AgentEnvironment.PRODUCTION);
        }
        if (name.equals(WAITS_FOR_REBALANCING)) {
            variables.putAll(AgentEnvironment.SHORT_INTERVALS);
        }
        boolean warm = isPraetor && WarmJvm.isAllowed();
        boolean usesPool = warm && variables.equals(environment) && !transcript.killsAnAgent();
        try (Agents agents = new Agents(binary, directory, variables, transcript, usesPool ? pool : null);
                Commands commands = new Commands(binary, directory, binDirectory, warm)) {
            agents.start(Agents.FIRST, transcript.config(), true);
            for (Replay.Outcome outcome : new Replay(agents, commands, listed, isPraetor).run(transcript)) {
                ListedSteps.Divergence known = listed.divergence(outcome.key());
                if (known == null) {
                    outcome.differences().forEach(difference -> problems.add(outcome.label() + "\n" + difference));
                } else if (outcome.passed()) {
                    problems.add("%s now matches Consul: remove its line from %s (%s)"
                            .formatted(outcome.label(), known.file(), known.reason()));
                } else if (!outcome.patch().equals(known.patch())) {
                    problems.add("%s: got %s, but %s expects %s"
                            .formatted(outcome.label(), outcome.patch(), known.file(), known.patch()));
                }
            }
        }
        return problems;
    }

    /** Under the name "consul", the output must match Consul's. */
    private static Path linkIn(Path directory) throws IOException {
        return Files.createSymbolicLink(
                directory.resolve("consul"),
                Path.of(System.getProperty(OTHER_EXECUTABLE, Executable.path())).toAbsolutePath());
    }

    /** Returns whether a system property selects the scenarios to replay. */
    static boolean areSelected() {
        return System.getProperty(SELECTION) != null;
    }
}
