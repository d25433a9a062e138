package dev.praetor.envoy.sidecar;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.envoy.input.ExposedChecks;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.Server;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.testing.ProxyResources;
import dev.praetor.envoy.testing.Recordings;
import dev.praetor.envoy.testing.Scenario;
import dev.praetor.envoy.type.Message;
import dev.praetor.envoy.type.UserJson;
import dev.praetor.model.catalog.ExposePath;
import dev.praetor.model.catalog.ServiceAddress;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares every sidecar and gateway with the configuration that Envoy received from Consul. */
class RecordingsTest {

    /**
     * The lines that differ on purpose, by scenario. InboundTest and AuthorizationTest cover the JWT lines. Consul also
     * turns some unset limits into zero, and its proxies share no cipher suite in {@code mesh-entry}.
     */
    private static final Map<String, String> FIXES = Map.of(
            "jwt",
            ".*(http_uri\\.timeout|\\.rules\\.policies).*",
            "jwt-default-deny",
            ".*http_uri\\.timeout.*",
            "mesh-entry",
            "\\.transport_socket\\..*tls_maximum_protocol_version = TLSv1_3",
            "ingress-limits",
            ".*max_ejection_percent = 0",
            "mesh-gateway-servers",
            ".*max_(pending_)?requests = 0");

    /** The lines that Consul never sends. AuthorizationTest and IntentionOracleTest cover their effect. */
    private static final String ADDITIONS = ".*(policies\\.praetor-unidentified\\..*|clock_skew_seconds = \\d+"
            + "|filter_chains.*match_typed_subject_alt_names.*)";

    private static final Message ENVOY_DEFAULTS =
            Message.of("health_status", "HEALTHY").with("load_balancing_weight", 1);

    static Stream<String> scenarios() {
        return Recordings.names().stream();
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void matchesConsul(String name) {
        Scenario scenario = Scenario.load(name)
                .override(new Input.Checks(Scenario.NODE, "web-sidecar-proxy"), RecordingsTest::checks);
        if (!name.startsWith("peering") && !name.startsWith("wan-")) {
            scenario.override(
                    new Input.Servers(),
                    () -> List.of(new Server(
                            "recorder", new ServiceAddress("127.0.0.1", Recordings.port("agent.server")), Map.of())));
        }
        assertThat(scenario.proxies()).isNotEmpty();
        scenario.proxies().forEach((label, proxyId) -> {
            Object recorded = Recordings.proxies(name).get(label);
            ProxyResources actual = new ProxyResources(scenario, proxyId);
            assertThat(actual.manifest().incomplete())
                    .as("%s", actual.problems())
                    .isEmpty();
            for (ResourceType type : List.of(ResourceType.CLUSTER, ResourceType.LISTENER, ResourceType.ROUTE)) {
                // Envoy rejected the only listener of this recording.
                if (type != ResourceType.LISTENER || !name.equals("jwt-cache-duration")) {
                    assertSame(
                            label + " " + type,
                            withoutFixes(name, actual.lines(type)),
                            withoutFixes(name, ProxyResources.recordedLines(recorded, type)));
                }
            }
            assertSameEndpoints(label, actual, recorded);
            assertThat(actual.lines(ResourceType.SECRET).keySet())
                    .isEqualTo(ProxyResources.recordedLines(recorded, ResourceType.SECRET)
                            .keySet());
        });
    }

    private static ExposedChecks checks() {
        int port = Recordings.port("web.app");
        return new ExposedChecks(
                List.of(
                        new ExposePath(Recordings.port("expose.0"), "/status", port, "http", true),
                        new ExposePath(
                                Recordings.port("expose.1"), "/grpc.health.v1.Health/Check", port, "http2", true)),
                "127.0.0.1");
    }

    private static Map<String, List<String>> withoutFixes(String scenario, Map<String, List<String>> resources) {
        resources.values().forEach(lines -> lines.removeIf(line -> line.matches(FIXES.getOrDefault(scenario, ""))));
        for (List<String> lines : resources.values()) {
            lines.removeIf(line -> line.matches(ADDITIONS));
            // A path also has other spellings, so only its place in the rules is the same.
            lines.removeIf(line -> line.matches(".*\\[1]\\.not_rule\\.url_path.* = \\.\\*.*\\)\\?"));
            lines.replaceAll(line -> line.replaceFirst("(\\.and_rules\\.rules\\[0])*\\.url_path.*", ".url_path"));
            // Of the pattern for a forwarded certificate, only the SPIFFE ID is the same.
            lines.replaceAll(line -> line.replaceFirst("regex = \\^.*URI=(spiffe:[^(]+).*", "regex = $1"));
        }
        return resources;
    }

    private static void assertSame(
            String subject, Map<String, List<String>> actual, Map<String, List<String>> expected) {
        assertThat(actual.keySet()).as(subject).containsExactlyElementsOf(expected.keySet());
        expected.forEach((name, lines) ->
                assertThat(actual.get(name)).as("%s %s", subject, name).containsExactlyInAnyOrderElementsOf(lines));
    }

    /**
     * Envoy's dump rebuilds endpoints from its hosts, adding defaults and static clusters, so only the hosts are
     * compared.
     */
    private static void assertSameEndpoints(String label, ProxyResources actual, Object recorded) {
        Map<String, List<String>> expected = new TreeMap<>();
        Map<String, List<String>> hosts = new TreeMap<>();
        for (String cluster : actual.manifest().resources(ResourceType.CLUSTER).keySet()) {
            for (String name : actual.resource(ResourceType.CLUSTER, cluster).children()) {
                hosts.put(name, hosts(actual.tree(ResourceType.ENDPOINTS, name)));
                expected.put(name, List.of());
            }
        }
        for (Map<String, Object> json : Recordings.resources(recorded, ResourceType.ENDPOINTS)) {
            Message assignment =
                    UserJson.parse("recording", Recordings.json(json), ResourceType.ENDPOINTS.messageType());
            expected.replace(assignment.string("cluster_name"), hosts(assignment));
        }
        assertThat(hosts).as(label).isEqualTo(expected);
    }

    private static List<String> hosts(Message assignment) {
        return assignment.messages("endpoints").stream()
                .flatMap(locality -> locality.messages("lb_endpoints").stream())
                .map(host -> ENVOY_DEFAULTS
                        .withAll(host)
                        .with("endpoint.health_check_config", null)
                        .toString())
                .sorted()
                .toList();
    }
}
