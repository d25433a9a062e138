package dev.praetor.envoy.gateway;

import static dev.praetor.envoy.resource.ResourceType.CLUSTER;
import static dev.praetor.envoy.resource.ResourceType.ENDPOINTS;
import static dev.praetor.envoy.resource.ResourceType.LISTENER;
import static dev.praetor.envoy.resource.ResourceType.ROUTE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.testing.ProxyResources;
import dev.praetor.envoy.testing.Recordings;
import dev.praetor.envoy.testing.Scenario;
import dev.praetor.envoy.type.Message;
import org.junit.jupiter.api.Test;

/** Covers the configuration for peers that the recordings do not show. */
class PeeringTest {

    private static final String EAST = """
        {'peer': {'Name': 'east', 'TrustDomain': 'east.consul', 'Imports': [
          {'Name': 'db', 'Protocol': 'http', 'Address': '10.0.0.9'},
          {'Name': 'named', 'Protocol': 'tcp', 'Address': 'gateway.localhost'}]}}\
        """;
    private static final String HTTP =
            "{'config': {'Kind': 'proxy-defaults', 'Name': 'global', 'Config': {'protocol': 'http'}}}";
    private static final String DB_CLUSTER = "db.default.east.external.east.consul";
    private static final String TLS = "transport_socket.typed_config.";

    @Test
    void anUpstreamHasNoListenerUntilThePeeringIsEstablished() {
        Scenario scenario = scenario(web(upstream("db")));
        ProxyResources before = new ProxyResources(scenario, "web");

        assertThat(before.problems()).singleElement().asString().endsWith("the peering is not established");
        assertThat(before.manifest().resources(LISTENER)).hasSize(1);
        assertThat(new ProxyResources(scenario.then(EAST.replace('\'', '"')), "web")
                        .manifest()
                        .resources(LISTENER))
                .containsKey("db?peer=east:127.0.0.1:1000");
    }

    @Test
    void aServiceThatIsNotExportedHasNoEndpoints() {
        ProxyResources web = new ProxyResources(scenario(EAST, web(upstream("secret"))), "web");

        assertThat(web.tree(CLUSTER, "secret.").string("type")).isEqualTo("STATIC");
        assertThat(web.problems()).singleElement().asString().contains("does not export it");
    }

    @Test
    void resolvesTheHostNameOfAPeersGateway() {
        ProxyResources web = new ProxyResources(scenario(EAST, web(upstream("named"))), "web");

        assertThat(web.tree(CLUSTER, "named.").string("type")).isEqualTo("LOGICAL_DNS");
        assertThat(web.tree(CLUSTER, "named.").toString())
                .contains("gateway.localhost")
                .doesNotContain("eds_cluster_config");
    }

    @Test
    void failsOverToAPeer() {
        String resolver =
                "{'config': {'Kind': 'service-resolver', 'Name': 'db', 'Failover': {'*': {'Targets': [{'Peer':"
                        + " 'east'}]}}}}";
        ProxyResources web = new ProxyResources(
                scenario(EAST, resolver, web("'Upstreams': [{'DestinationName': 'db', 'LocalBindPort': 1000}]")),
                "web");

        Message cluster = web.tree(CLUSTER, "failover-target~1~");
        assertThat(cluster.string(TLS + "sni")).isEqualTo("db.default.default.two.external.east.consul");
        assertThat(cluster.string(TLS + "common_tls_context.validation_context.trusted_ca.inline_string"))
                .contains("east.consul");
        assertThat(web.tree(ENDPOINTS, "failover-target~1~").toString()).contains("10.0.0.9");
    }

    @Test
    void anIngressGatewayFollowsARedirectToAPeer() {
        ProxyResources ingress = new ProxyResources(
                scenario(
                        EAST,
                        HTTP,
                        "{'config': {'Kind': 'service-resolver', 'Name': 'shop', 'Redirect': {'Service': 'db', 'Peer':"
                                + " 'east'}}}",
                        "{'config': {'Kind': 'ingress-gateway', 'Name': 'in', 'Listeners': [{'Port': 80, 'Protocol':"
                                + " 'http', 'Services': [{'Name': 'shop'}]}]}}",
                        "{'service': {'Kind': 'ingress-gateway', 'Name': 'in', 'Port': 8443}}"),
                "in");

        assertThat(ingress.manifest().resources(CLUSTER)).containsOnlyKeys(DB_CLUSTER);
        assertThat(ingress.tree(ROUTE, "80").toString()).contains(DB_CLUSTER);
    }

    @Test
    void aTransparentProxyCapturesTheVirtualIpsOfImportedServices() {
        ProxyResources web = new ProxyResources(scenario(EAST, web("'Mode': 'transparent'")), "web");

        assertThat(web.tree(LISTENER, "outbound_listener")
                        .messages("filter_chains")
                        .getFirst()
                        .toString())
                .contains("240.0.1.1", DB_CLUSTER, "upstream_peered.db.default.east");
        assertThat(web.manifest().resources(CLUSTER)).containsKey(DB_CLUSTER);
    }

    @Test
    void listsEachTrustDomainOnceAndOnlyWithItsOwnRoots() {
        ProxyResources web = new ProxyResources(
                scenario(
                        EAST,
                        "{'peer': {'Name': 'east2', 'TrustDomain': 'east.consul'}}",
                        "{'peer': {'Name': 'clone', 'TrustDomain': '" + Recordings.TRUST_DOMAIN + "'}}",
                        "{'config': {'Kind': 'exported-services', 'Name': 'default', 'Services': [{'Name': 'web',"
                                + " 'Consumers': [{'Peer': 'clone'}, {'Peer': 'east'}, {'Peer': 'east2'}]}]}}",
                        web("'Upstreams': []")),
                "web");

        assertThat(
                        web.tree(LISTENER, "public")
                                .messages("filter_chains")
                                .getFirst()
                                .messages(
                                        TLS
                                                + "common_tls_context.validation_context.custom_validator_config.typed_config.trust_domains"))
                .extracting(domain -> domain.string("name"))
                .containsExactly("east.consul", Recordings.TRUST_DOMAIN);
    }

    @Test
    void aGatewayIgnoresAServerNameOutsideThePeersTrustDomain() {
        String local = "db.default.dc1.internal." + Recordings.TRUST_DOMAIN;
        ProxyResources gateway = new ProxyResources(
                scenario(
                        "{'peer': {'Name': 'east', 'TrustDomain': 'east.consul', 'Imports': [{'Name': 'db',"
                                + " 'Protocol': 'tcp', 'Address': '10.0.0.9', 'SNI': '"
                                + local + "'}]}}",
                        "{'service': {'Kind': 'mesh-gateway', 'Name': 'mgw', 'Port': 8443}}"),
                "mgw");

        assertThat(gateway.manifest().resources(CLUSTER)).isEmpty();
        assertThat(gateway.problems()).singleElement().asString().contains("outside the peer's trust domain");
    }

    @Test
    void aGatewayWithoutACertificateStillExportsTcpServices() {
        ProxyResources gateway = new ProxyResources(
                Scenario.load("peering-acceptor").override(new Input.GatewayLeaf(), () -> {
                    throw UnavailableException.failed("Permission denied");
                }),
                "mgw");

        assertThat(gateway.problems()).containsExactly("exported service \"api\": Permission denied");
        assertThat(gateway.tree(LISTENER, "own").toString())
                .contains("exported~db.")
                .doesNotContain("api.default");
    }

    private static String upstream(String service) {
        return "'Upstreams': [{'DestinationName': '" + service
                + "', 'DestinationPeer': 'east', 'LocalBindPort': 1000}]";
    }

    private static String web(String fields) {
        return "{'service': {'Kind': 'connect-proxy', 'Name': 'web', 'Port': 21000, 'Proxy':"
                + " {'DestinationServiceName': 'web', 'LocalServicePort': 80, "
                + fields + "}}}";
    }

    private static Scenario scenario(String... steps) {
        return Scenario.ofSteps(String.join(",", steps).replace('\'', '"'));
    }
}
