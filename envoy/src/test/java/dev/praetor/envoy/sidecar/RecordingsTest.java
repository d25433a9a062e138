package dev.praetor.envoy.sidecar;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.testing.ProxyResources;
import dev.praetor.envoy.testing.Recordings;
import dev.praetor.envoy.testing.Scenario;
import dev.praetor.envoy.type.Message;
import dev.praetor.envoy.type.UserJson;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the outbound side of every sidecar with the configuration that Envoy received from Consul. */
class RecordingsTest {

    private static final Pattern INBOUND =
            Pattern.compile("(public_listener|own_public|exposed_|jwks_cluster_|local_ext_authz|local_access_log).*");

    /** Access logs and extensions also change outbound resources, and are compared with the inbound side. */
    static Stream<String> scenarios() {
        return Recordings.names().stream()
                .filter(name -> !name.startsWith("access-logs-") && !name.startsWith("extension-"));
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void matchesConsul(String name) {
        Scenario scenario = Scenario.load(name);
        assertThat(scenario.sidecars()).isNotEmpty();
        scenario.sidecars().forEach((label, proxyId) -> {
            Object recorded = Recordings.proxies(name).get(label);
            ProxyResources actual = new ProxyResources(scenario, proxyId);
            assertThat(actual.manifest().incomplete())
                    .as("%s", actual.problems())
                    .isEmpty();
            for (ResourceType type : List.of(ResourceType.CLUSTER, ResourceType.LISTENER, ResourceType.ROUTE)) {
                assertSame(label + " " + type, actual.lines(type), ProxyResources.recordedLines(recorded, type));
            }
            assertSameEndpoints(label, actual, recorded);
        });
    }

    private static void assertSame(
            String subject, Map<String, List<String>> actual, Map<String, List<String>> expected) {
        actual.keySet().removeIf(INBOUND.asMatchPredicate());
        expected.keySet().removeIf(INBOUND.asMatchPredicate());
        assertThat(actual.keySet()).as(subject).containsExactlyElementsOf(expected.keySet());
        expected.forEach((name, lines) ->
                assertThat(actual.get(name)).as("%s %s", subject, name).containsExactlyInAnyOrderElementsOf(lines));
    }

    /** Envoy's dump rebuilds endpoints from its hosts, adding defaults and static clusters, so only the hosts are compared. */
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
                .map(host -> host.with("endpoint.health_check_config", null).toString())
                .sorted()
                .toList();
    }
}
