package dev.praetor.envoy.boundary;

import static dev.praetor.envoy.resource.ResourceType.CLUSTER;
import static dev.praetor.envoy.resource.ResourceType.LISTENER;
import static dev.praetor.envoy.resource.ResourceType.ROUTE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.envoy.common.AccessLogs;
import dev.praetor.envoy.testing.ProxyResources;
import dev.praetor.envoy.testing.Scenario;
import dev.praetor.model.catalog.AccessLogsConfig;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks what proxies get instead of the stored values that Envoy would reject. */
final class CorrectedValuesTest {

    private static final String SIDECAR = """
        {'service': {'Kind': 'connect-proxy', 'Name': 'proxy', 'Port': 1, 'Proxy': {'DestinationServiceName': 'web',
          'Upstreams': [{'DestinationName': 'db', 'LocalBindPort': 2}]}}}
        """;

    private static ProxyResources proxy(String registration, String... entries) {
        Scenario scenario = Scenario.ofSteps(registration.replace('\'', '"'))
                .then("{\"config\": {\"Kind\": \"proxy-defaults\", \"Config\": {\"protocol\": \"http\"}}}");
        List.of(entries).forEach(entry -> scenario.then(("{'config': {" + entry + "}}").replace('\'', '"')));
        return new ProxyResources(scenario, "proxy");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        'ConnectTimeout': '1ns' | connect_timeout | PT0.001S
        'ConnectTimeout': '2562047h' | connect_timeout | PT87600H
        'LoadBalancer': {'Policy': 'least_request', 'LeastRequestConfig': {'ChoiceCount': 1}} | least_request_lb_config | {}
        'LoadBalancer': {'Policy': 'ring_hash', 'RingHashConfig': {'MaximumRingSize': 100}} | ring_hash_lb_config | {maximum_ring_size=100, minimum_ring_size=100}
        'LoadBalancer': {'Policy': 'ring_hash', 'RingHashConfig': {'MinimumRingSize': 9000000}} | ring_hash_lb_config | {}
        """)
    void fitsAResolversValuesIntoEnvoysRanges(String fields, String path, String expected) {
        ProxyResources sidecar = proxy(SIDECAR, "'Kind': 'service-resolver', 'Name': 'db', " + fields);

        assertThat(sidecar.tree(CLUSTER, "db.").get(path)).hasToString(expected);
    }

    @Test
    void givesEachDomainOfAListenerToOneService() {
        ProxyResources gateway = proxy("{'service': {'Kind': 'ingress-gateway', 'Name': 'proxy', 'Port': 1}}", """
            'Kind': 'ingress-gateway', 'Name': 'proxy', 'Listeners': [{'Port': 80, 'Protocol': 'http', 'Services': [
              {'Name': 'a', 'Hosts': ['x', 'y']}, {'Name': 'b', 'Hosts': ['x:80']}, {'Name': 'c', 'Hosts': ['Y']}]}]
            """);

        assertThat(gateway.tree(ROUTE, "80").messages("virtual_hosts"))
                .map(host -> host.string("name") + " " + host.get("domains"))
                .containsExactly("a [x, y, y:80]", "b [x:80]");
        assertThat(gateway.problems()).singleElement().asString().startsWith("service \"c\" gets no traffic");
    }

    @Test
    void resolvesTheHostNameOfAStaticKeyServerAndDecodesItsCa() {
        ProxyResources sidecar = proxy(SIDECAR, """
            'Kind': 'jwt-provider', 'Name': 'idp', 'JSONWebKeySet': {'Remote': {'URI': 'https://localhost', 'JWKSCluster': {
              'DiscoveryType': 'STATIC', 'TLSCertificates': {'TrustedCA': {'InlineBytes': 'LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0t'}}}}}
            """);

        assertThat(sidecar.tree(CLUSTER, "jwks_").toString())
                .contains("type=STRICT_DNS", "inline_string=-----BEGIN CERTIFICATE-----");
    }

    @Test
    void deniesRequestsThatNeedAnInvalidJwtProvider() {
        String intentions =
                "'Kind': 'service-intentions', 'Name': 'web', 'Sources': [{'Name': 'a', 'Action': 'allow'}], 'JWT':"
                        + " {'Providers': [{'Name': 'idp'}]}";
        ProxyResources invalid = proxy(
                SIDECAR,
                intentions,
                "'Kind': 'jwt-provider', 'Name': 'idp', 'JSONWebKeySet': {'Remote': {'URI': '/keys'}}");

        assertThat(invalid.tree(LISTENER, "public").toString())
                .isEqualTo(proxy(SIDECAR, intentions).tree(LISTENER, "public").toString())
                .contains("action=DENY", "svc/a");
        assertThat(invalid.problems()).singleElement().asString().startsWith("JWT provider \"idp\": invalid");
    }

    @Test
    void servesTrafficWithoutAnInvalidAccessLogOrExposedPath() {
        ProxyResources sidecar = proxy(SIDECAR, """
            'Kind': 'proxy-defaults', 'AccessLogs': {'Enabled': true, 'TextFormat': '100%'}, 'Expose': {'Paths': [{'Path': '/a', 'ListenerPort': 70000}]}
            """);

        assertThat(sidecar.manifest().resources(LISTENER))
                .containsOnlyKeys("public_listener:0.0.0.0:1", "db:127.0.0.1:2");
        assertThat(sidecar.tree(LISTENER, "public").toString()).doesNotContain("access_log");
        assertThat(sidecar.problems()).hasSize(2);
        assertThat(AccessLogs.forAdmin(new AccessLogsConfig(true, false, "", "", "", "100%")))
                .isEmpty();
    }
}
