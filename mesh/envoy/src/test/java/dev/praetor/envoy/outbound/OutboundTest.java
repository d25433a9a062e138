package dev.praetor.envoy.outbound;

import static dev.praetor.envoy.resource.ResourceType.CLUSTER;
import static dev.praetor.envoy.resource.ResourceType.ENDPOINTS;
import static dev.praetor.envoy.resource.ResourceType.LISTENER;
import static dev.praetor.envoy.resource.ResourceType.SECRET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.Instance;
import dev.praetor.envoy.input.LeafCertificate;
import dev.praetor.envoy.input.Proxy;
import dev.praetor.envoy.input.TrustBundle;
import dev.praetor.envoy.proxy.ProxyKey;
import dev.praetor.envoy.resource.Evaluator;
import dev.praetor.envoy.resource.Manifest;
import dev.praetor.envoy.resource.Resource;
import dev.praetor.envoy.resource.ResourceKey;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.testing.ProxyResources;
import dev.praetor.envoy.testing.Recordings;
import dev.praetor.envoy.testing.Scenario;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.catalog.ConnectProxyConfigBuilder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.ServiceAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutboundTest {

    private static final String DB = "{'DestinationName': 'db', 'LocalBindPort': 1000}";
    private static final String API = "{'DestinationName': 'api', 'LocalBindPort': 1001}";
    private static final Input.Instances DB_INSTANCES = new Input.Instances("db", "dc1", "");

    @Test
    void sharesEverythingButListenerAddressesAmongProxies() {
        Scenario scenario = scenario(
                proxy("web1", "web", "'Upstreams': [" + DB + "]"),
                proxy("web2", "web", "'Upstreams': [" + DB.replace("1000", "2000") + "]"),
                proxy("shop1", "shop", "'Upstreams': [" + DB + "]"));
        Evaluator evaluator = scenario.evaluator();

        for (ResourceType type : List.of(CLUSTER, ENDPOINTS)) {
            assertThat(db(evaluator, "web1", type)).isSameAs(db(evaluator, "web2", type));
        }
        assertThat(db(evaluator, "web1", ENDPOINTS)).isSameAs(db(evaluator, "shop1", ENDPOINTS));
        assertThat(db(evaluator, "web1", CLUSTER)).isNotEqualTo(db(evaluator, "shop1", CLUSTER));
        Resource listener = db(evaluator, "web2", LISTENER);
        assertThat(listener.parts().getLast())
                .isSameAs(db(evaluator, "shop1", LISTENER).parts().getLast());
        ResourceKey key = evaluator
                .get(new ProxyKey(Scenario.NODE, "web2"))
                .resources(LISTENER)
                .get(listener.name());
        assertThat(listener.version())
                .isEqualTo(Resource.of(key, listener.decode()).version());
    }

    @Test
    void listsResourcesWithoutCertificatesOrInstances() {
        Scenario scenario = scenario(proxy("web", "web", "'Upstreams': [" + DB + "]"));
        Manifest expected = new ProxyResources(scenario, "web").manifest();
        scenario.override(new Input.Leaf("web"), () -> null).override(DB_INSTANCES, () -> null);
        ProxyResources web = new ProxyResources(scenario, "web");

        assertThat(web.manifest()).isEqualTo(expected);
        assertThatThrownBy(() -> web.resource(CLUSTER, "db")).hasMessage("waiting for the leaf certificate of \"web\"");
    }

    @Test
    void isolatesAnUpstreamWithInvalidJson() {
        String broken =
                "{'DestinationName': 'db', 'LocalBindPort': 1000, 'Config': {'envoy_cluster_json': '{\\'nme\\': 1}'}}";
        ProxyResources web =
                new ProxyResources(scenario(proxy("web", "web", "'Upstreams': [" + broken + "," + API + "]")), "web");

        assertThat(web.problems())
                .containsExactly("upstream \"db\": invalid envoy_cluster_json: unknown field \"nme\" in"
                        + " envoy.config.cluster.v3.Cluster");
        assertThat(web.manifest().incomplete()).contains(CLUSTER).doesNotContain(LISTENER);
        assertThat(web.tree(CLUSTER, "api").string("type")).isEqualTo("EDS");
    }

    @Test
    void ignoresOnlyTheInvalidSettings() {
        String upstream =
                "{'DestinationName': 'db', 'LocalBindSocketPath': '/db', 'LocalBindSocketMode': 'rw', 'Config':"
                        + " {'connect_timeout_ms': 'soon', 'limits': {'max_connections': -1}, 'passive_health_check':"
                        + " {'max_failures': '3'}}}";
        ProxyResources web = new ProxyResources(
                scenario(proxy(
                        "web",
                        "web",
                        "'Config': {'local_connect_timeout_ms': 'x', 'MAX_inbound_connections': '7'}, 'Upstreams': ["
                                + upstream + "]")),
                "web");

        assertThat(web.problems()).hasSize(4);
        assertThat(String.join("\n", web.problems()))
                .contains("local_connect_timeout_ms", "key connect_timeout_ms", "-1 is negative", "\"rw\"");
        assertThat(web.tree(CLUSTER, "db").get("outlier_detection.consecutive_5xx"))
                .isEqualTo(3L);
        assertThat(web.tree(CLUSTER, "local_app").messages("circuit_breakers.thresholds"))
                .containsExactly(Message.of("max_connections", 7L));
    }

    @Test
    void reportsHealthAndWeightsAndSkipsHostNames() {
        Scenario scenario = scenario(proxy("web", "web", "'Upstreams': [" + DB + "]"))
                .override(
                        DB_INSTANCES,
                        () -> List.of(
                                instance("dc1", "10.0.0.1", Instance.Health.PASSING, 500),
                                instance("dc1", "10.0.0.2", Instance.Health.WARNING, 2),
                                instance("dc1", "10.0.0.3", Instance.Health.WARNING, 0),
                                instance("dc1", "10.0.0.4", Instance.Health.CRITICAL, 1),
                                instance("dc1", "db.localhost", Instance.Health.PASSING, 1)));

        assertThat(hosts(scenario))
                .containsExactly(
                        "10.0.0.1:1 HEALTHY 128",
                        "10.0.0.2:1 HEALTHY 2",
                        "10.0.0.3:1 UNHEALTHY 1",
                        "10.0.0.4:1 UNHEALTHY 1");
    }

    @ParameterizedTest
    @CsvSource({
        "none, PASSING, 10.2.0.1:2 HEALTHY 1",
        "local, PASSING, 10.1.0.9:1 HEALTHY 1",
        "remote, PASSING, 10.2.0.9:2 HEALTHY 1",
        "remote, CRITICAL, 10.2.0.9:2 UNHEALTHY 1"
    })
    void reachesAnotherDatacenterAsTheGatewayModeSays(String mode, Instance.Health health, String expected) {
        String upstream =
                "{'DestinationName': 'db', 'Datacenter': 'dc2', 'LocalBindPort': 1000, 'MeshGateway': {'Mode': '" + mode
                        + "'}}";
        Scenario scenario = scenario(proxy("web", "web", "'Upstreams': [" + upstream + "]"))
                .override(new Input.Instances("db", "dc2", ""), () -> List.of(instance("dc2", "10.2.0.1", health, 1)))
                .override(
                        new Input.MeshGateways("dc1"),
                        () -> List.of(instance("dc1", "10.1.0.9", Instance.Health.PASSING, 1)))
                .override(
                        new Input.MeshGateways("dc2"),
                        () -> List.of(instance("dc2", "10.2.0.9", Instance.Health.PASSING, 1)));

        assertThat(hosts(scenario)).containsExactly(expected);
    }

    @Test
    void renewsCertificatesWithoutChangingClustersWhenSdsIsOn() {
        Scenario scenario = scenario(proxy("web", "web", "'Config': {'praetor_sds': true}, 'Upstreams': [" + DB + "]"));
        Resource before = new ProxyResources(scenario, "web").resource(CLUSTER, "db");
        scenario.override(new Input.Leaf("web"), () -> new LeafCertificate("new leaf", "key"))
                .override(
                        new Input.Roots(),
                        () -> TrustBundle.of(Recordings.TRUST_DOMAIN, List.of("old root", "new root")));
        ProxyResources web = new ProxyResources(scenario, "web");

        assertThat(web.resource(CLUSTER, "db")).isEqualTo(before);
        assertThat(web.tree(SECRET, "praetor-leaf").string("tls_certificate.certificate_chain.inline_string"))
                .isEqualTo("new leaf\n");
        assertThat(web.tree(SECRET, "praetor-roots").string("validation_context.trusted_ca.inline_string"))
                .isEqualTo("old root\nnew root\n");
    }

    @Test
    void givesAReusedAddressToTheNewestInstance() {
        String direct = "'TransparentProxy': {'DialedDirectly': true}";
        for (List<String> order : List.of(List.of("api", "db"), List.of("db", "api"))) {
            Scenario scenario = scenario(
                    proxy("old", order.get(0), direct),
                    proxy("new", order.get(1), direct),
                    proxy("web", "web", "'Mode': 'transparent'"));

            assertThat(capturedClusters(new ProxyResources(scenario, "web")).stream()
                            .filter(name -> name.startsWith("passthrough~")))
                    .containsExactly("passthrough~" + order.get(1));
        }
    }

    @Test
    void anIpv6SidecarServesBothFamiliesUnlessAnAddressIsGiven() {
        String pinned = "{'DestinationName': 'api', 'LocalBindAddress': '127.0.0.2', 'LocalBindPort': 1001}";
        String fields = "'LocalServiceAddress': '::1', 'Mode': 'transparent', 'Upstreams': [" + DB + "," + pinned + "]";
        ProxyResources web = new ProxyResources(scenario(proxy("web", "web", fields)), "web");

        assertThat(web.manifest().resources(LISTENER))
                .containsOnlyKeys(
                        "public_listener:0.0.0.0:21000",
                        "public_listener::::21000",
                        "outbound_listener:127.0.0.1:15001",
                        "outbound_listener:::1:15001",
                        "db:127.0.0.1:1000",
                        "db:::1:1000",
                        "api:127.0.0.2:1001");
        assertThat(web.tree(CLUSTER, "local_app").toString()).contains("::1", "additional_addresses", "127.0.0.1");
        assertThat(web.problems()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "NONE, '', '', false",
        "NONE, fd00::1, 127.0.0.1, true",
        "BOUND, '', '', true",
        "BOUND, 192.0.2.1, 127.0.0.1, false",
        "ADVERTISED, '', 127.0.0.1, true"
    })
    void aProxyUsesIpv6IfItOrItsAgentDoes(Proxy.AgentIpv6 agent, String address, String local, boolean ipv6) {
        NodeService service = new NodeServiceBuilder()
                .address(address)
                .proxy(new ConnectProxyConfigBuilder()
                        .localServiceAddress(local)
                        .build())
                .build();

        assertThat(Proxy.of(service, "dc1", agent).ipv6()).isEqualTo(ipv6);
    }

    @Test
    void keepsTheTransparentListenerValidWhenDestinationsOverlap() {
        String destination =
                "{'config': {'Kind': 'service-defaults', 'Name': '%s', 'Destination': {'Addresses': ['192.0.2.1'],"
                        + " 'Port': 25}}}";
        ProxyResources web = new ProxyResources(
                scenario(
                        destination.formatted("a"),
                        destination.formatted("b"),
                        proxy("web", "web", "'Mode': 'transparent'")),
                "web");

        assertThat(capturedClusters(web)).containsExactly("destination", "a", "b");
        assertThat(web.problems()).singleElement().asString().contains("both have the address 192.0.2.1");
    }

    @Test
    void holdsTheTransparentListenerForALoadingUpstreamButNotForAFailedOne() {
        Scenario scenario =
                scenario(proxy("api", "api", ""), proxy("db", "db", ""), proxy("web", "web", "'Mode': 'transparent'"));
        scenario.override(DB_INSTANCES, () -> null);
        assertThatThrownBy(() -> capturedClusters(new ProxyResources(scenario, "web")))
                .hasMessageStartingWith("waiting for");

        scenario.override(DB_INSTANCES, () -> {
            throw UnavailableException.failed("Permission denied");
        });
        ProxyResources web = new ProxyResources(scenario, "web");
        assertThat(capturedClusters(web)).containsExactly("api");
        assertThat(web.problems()).containsExactly("upstream \"db\": Permission denied");
    }

    @Test
    void namesTheRoutesThatListenersRequest() {
        assertThat(new ProxyResources(Scenario.load("router"), "web-sidecar-proxy")
                        .resource(LISTENER, "backend")
                        .children())
                .containsExactly("backend");
        assertThat(new ProxyResources(Scenario.load("transparent-l7"), "web-sidecar-proxy")
                        .resource(LISTENER, "outbound")
                        .children())
                .containsExactly("backend");
    }

    @Test
    void failsOverPastAPeer() {
        String resolver =
                "{'config': {'Kind': 'service-resolver', 'Name': 'db', 'Failover': {'*': {'Targets': [{'Peer':"
                        + " 'east'}, {'Service': 'spare'}]}}}}";
        ProxyResources web =
                new ProxyResources(scenario(resolver, proxy("web", "web", "'Upstreams': [" + DB + "]")), "web");

        assertThat(web.tree(CLUSTER, "failover-target~1~db").string("type")).isEqualTo("STATIC");
        assertThat(web.tree(CLUSTER, "failover-target~2~db").string("transport_socket.typed_config.sni"))
                .startsWith("spare.");
        assertThat(web.problems()).singleElement().asString().contains("\"east\" gets no traffic");
    }

    @Test
    void keepsAMalformedEscapeHatchOutOfWarnings() {
        String upstream =
                "{'DestinationName': 'db', 'LocalBindPort': 1000, 'Config': {'envoy_cluster_json': {'private_key':"
                        + " 'SECRET'}}}";

        assertThat(new ProxyResources(scenario(proxy("web", "web", "'Upstreams': [" + upstream + "]")), "web")
                        .problems())
                .containsExactly("upstream \"db\": ignoring the config key envoy_cluster_json: expected a string");
    }

    @Test
    void servesAnEscapeHatchClusterItsEndpoints() {
        String upstream =
                "{'DestinationName': 'db', 'LocalBindPort': 1000, 'Config': {'envoy_cluster_json': '{\\'name\\':"
                        + " \\'mine\\', \\'type\\': \\'EDS\\'}'}}";
        ProxyResources web =
                new ProxyResources(scenario(proxy("web", "web", "'Upstreams': [" + upstream + "]")), "web");

        assertThat(web.resource(CLUSTER, "mine").children()).containsExactly("mine");
        assertThat(web.manifest().resources(ENDPOINTS)).containsOnlyKeys("mine");
    }

    private static Scenario scenario(String... steps) {
        return Scenario.ofSteps(String.join(",", steps).replace('\'', '"'));
    }

    private static String proxy(String id, String service, String fields) {
        return "{'service': {'Kind': 'connect-proxy', 'Name': '" + id
                + "', 'Port': 21000, 'Proxy': {'DestinationServiceName': '" + service + "', 'LocalServicePort': 80"
                + (fields.isEmpty() ? "" : ", " + fields) + "}}}";
    }

    /** Returns an instance whose port is 1 on the LAN and 2 on the WAN. */
    private static Instance instance(String datacenter, String address, Instance.Health health, int weight) {
        return new Instance(
                "db",
                datacenter,
                new ServiceAddress(address, 1),
                new ServiceAddress(address, 2),
                health,
                weight,
                false,
                List.of(),
                1);
    }

    private static Resource db(Evaluator evaluator, String proxyId, ResourceType type) {
        return evaluator.get(evaluator.get(new ProxyKey(Scenario.NODE, proxyId)).resources(type).values().stream()
                .filter(key -> key.name().startsWith("db"))
                .findFirst()
                .orElseThrow());
    }

    private static List<String> hosts(Scenario scenario) {
        return new ProxyResources(scenario, "web")
                .tree(ENDPOINTS, "").messages("endpoints").getFirst().messages("lb_endpoints").stream()
                        .map(host -> host.string("endpoint.address.socket_address.address") + ":"
                                + host.get("endpoint.address.socket_address.port_value") + " "
                                + host.string("health_status") + " " + host.get("load_balancing_weight"))
                        .toList();
    }

    /** Returns the first label of each filter chain's cluster. */
    private static List<String> capturedClusters(ProxyResources proxy) {
        return proxy.tree(LISTENER, "outbound_listener").messages("filter_chains").stream()
                .map(chain -> chain.messages("filters")
                        .getFirst()
                        .string("typed_config.cluster")
                        .replaceFirst("\\..*", ""))
                .toList();
    }

    @Test
    void aFailoverTargetKeepsAllTrafficWhileOneInstanceInAThousandIsHealthy() {
        ProxyResources web = new ProxyResources(
                scenario(
                        "{'config': {'Kind': 'service-resolver', 'Name': 'db', 'Failover': {'*': {'Targets':"
                                + " [{'Service': 'standby'}, {'Service': 'archive'}]}}}}",
                        proxy("web", "web", "'Upstreams': [" + DB + "," + API + "]")),
                "web");

        for (String target : List.of("failover-target~0~db", "failover-target~1~db")) {
            assertThat(web.tree(ENDPOINTS, target).get("policy.overprovisioning_factor"))
                    .isEqualTo(100 * 1000L);
        }
        assertThat(web.tree(ENDPOINTS, "api").get("policy")).isNull();
    }

    @Test
    void aSubsetIncludesTerminatingGatewaysButNotOtherSidecars() {
        Scenario scenario = scenario(
                "{'config': {'Kind': 'terminating-gateway', 'Name': 'gw', 'Services': [{'Name': 'db'}]}}",
                "{'config': {'Kind': 'service-resolver', 'Name': 'db', 'DefaultSubset': 'new', 'Subsets': {'new':"
                        + " {'Filter': 'Service.Meta.version == v2 and Service.Port == 1'}}}}",
                "{'service': {'Kind': 'terminating-gateway', 'Name': 'gw', 'Port': 8443}}",
                proxy("db1", "db", "'Upstreams': []"),
                proxy("web", "web", "'Upstreams': [" + DB + "]"));

        assertThat(new ProxyResources(scenario, "web").tree(ENDPOINTS, "new.db").toString())
                .containsOnlyOnce("port_value")
                .contains("port_value=8443");
    }

    @ParameterizedTest
    @CsvSource({"0.0.0.0,1000,1", "127.0.0.1,1000,1", "127.0.0.2,1000,0", "0.0.0.0,1001,0"})
    void warnsOfAnUpstreamOnTheSidecarsOwnPort(String address, int port, int warnings) {
        String config =
                "'Config': {'bind_address': '%s', 'bind_port': %d}, 'Upstreams': [%s]".formatted(address, port, DB);

        assertThat(new ProxyResources(scenario(proxy("web", "web", config)), "web").problems())
                .hasSize(warnings)
                .allMatch(problem -> problem.contains("db:127.0.0.1:1000") && problem.contains("public_listener"));
    }

    @Test
    void aStoredRouteThatEnvoyWouldRejectFailsAlone() {
        ProxyResources web = new ProxyResources(scenario("""
            {'config': {'Kind': 'proxy-defaults', 'Name': 'global', 'Config': {'protocol': 'http'}}},
            {'config': {'Kind': 'service-splitter', 'Name': 'sale', 'Splits': [{'Weight': 100, 'RequestHeaders': {'Set': {'x': '5%'}}}]}},
            {'config': {'Kind': 'service-router', 'Name': 'db', 'Routes': [
              {'Match': {'HTTP': {'PathPrefix': '/host'}}, 'Destination': {'RequestHeaders': {'Set': {'Host': 'a'}}}},
              {'Match': {'HTTP': {'PathRegex': '('}}},
              {'Match': {'HTTP': {'PathPrefix': '/sale'}}, 'Destination': {'Service': 'sale'}}]}}
            """, proxy("web", "web", "'Upstreams': [" + DB + "]")), "web");

        assertThat(web.tree(ResourceType.ROUTE, "db")
                        .messages("virtual_hosts")
                        .getFirst()
                        .messages("routes"))
                .map(route -> route.string("match.prefix") + " " + route.get("direct_response.status"))
                .containsExactly("/host 503", "/sale 503", "/ null");
        assertThat(web.problems()).hasSize(3).allMatch(problem -> problem.contains("a route is disabled"));
    }
}
