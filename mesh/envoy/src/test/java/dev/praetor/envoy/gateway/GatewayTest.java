package dev.praetor.envoy.gateway;

import static dev.praetor.envoy.resource.ResourceType.CLUSTER;
import static dev.praetor.envoy.resource.ResourceType.ENDPOINTS;
import static dev.praetor.envoy.resource.ResourceType.LISTENER;
import static dev.praetor.envoy.resource.ResourceType.ROUTE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.Instance;
import dev.praetor.envoy.input.IntentionRule;
import dev.praetor.envoy.input.LeafCertificate;
import dev.praetor.envoy.proxy.ProxyIdentity;
import dev.praetor.envoy.resource.Resource;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.testing.ProxyResources;
import dev.praetor.envoy.testing.Recordings;
import dev.praetor.envoy.testing.Scenario;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.catalog.ServiceAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The behavior of gateways that no recording shows. */
class GatewayTest {
    private static final String API = """
        {'config': {'Kind': 'proxy-defaults', 'Name': 'global', 'Config': {'protocol': 'http'}}},
        {'config': {'Kind': 'api-gateway', 'Name': 'gw', 'Listeners': [{'Name': 'l', 'Port': 80, 'Protocol': 'http'}]}},
        {'service': {'Kind': 'api-gateway', 'Name': 'gw', 'Port': 1}}\
        """;

    private static Scenario scenario(String... steps) {
        return Scenario.ofSteps(json(String.join(",", steps)));
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }

    private static String route(String name, String rule) {
        return "{'config': {'Kind': 'http-route', 'Name': '" + name + "', 'Parents': [{'Name': 'gw'}], 'Rules': ["
                + rule + "]}}";
    }

    private static List<Message> routes(ProxyResources gateway) {
        return gateway.tree(ROUTE, "80").messages("virtual_hosts").getFirst().messages("routes");
    }

    private static List<String> serverNames(Message listener) {
        return listener.messages("filter_chains").stream()
                .map(chain -> String.valueOf(chain.get("filter_chain_match.server_names"))
                        .replace(Recordings.TRUST_DOMAIN, "TD"))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'Filters': {'Headers': [{'Set': {'Host': 'x'}}]}, 'Services': [{'Name': 'a'}]",
                "'Filters': {'Headers': [{'Add': {'x-load': '5%'}}]}, 'Services': [{'Name': 'a'}]",
                "'Filters': {'Headers': [{'Set': {'x': 'caf%C3%A9'}}]}, 'Services': [{'Name': 'a'}]",
                "'Services': [{'Name': 'denied'}]"
            })
    void aBrokenRuleFailsAloneAndKeepsItsRequests(String broken) {
        Scenario scenario = scenario(
                        API,
                        route("good", "{'Services': [{'Name': 'a'}]}"),
                        route("bad", "{'Matches': [{'Path': {'Match': 'prefix', 'Value': '/bad'}}], " + broken + "}"))
                .override(Gateway.chain("denied", "dc1"), () -> {
                    throw UnavailableException.failed("denied");
                });
        ProxyResources gateway = new ProxyResources(scenario, "gw");

        assertThat(routes(gateway)).hasSize(2);
        assertThat(routes(gateway).getFirst().get("direct_response.status")).hasToString("503");
        assertThat(routes(gateway).getLast().string("route.cluster")).startsWith("a.");
        assertThat(gateway.problems()).anyMatch(problem -> problem.startsWith("http-route \"bad\": Rules[0]"));
    }

    @Test
    void serviceWithAWeightOfZeroGetsNoTraffic() {
        String services = "{'Services': [{'Name': 'a'}, {'Name': 'b', 'Weight': 0}, {'Name': 'c', 'Weight': 3}]}";
        ProxyResources gateway = new ProxyResources(scenario(API, route("r", services)), "gw");

        assertThat(routes(gateway).getFirst().messages("route.weighted_clusters.clusters"))
                .extracting(cluster -> cluster.string("name").charAt(0) + "=" + cluster.get("weight"))
                .containsExactly("a=2500", "c=7500");
    }

    @ParameterizedTest
    @CsvSource({"/v1, /, '/v1/,/v1'", "/v1, /api/, '/v1/,/v1'", "/v1/, /, /v1/", "/v1, /api, /v1", "/v1, '', /v1"})
    void rewritesAPrefixWithoutDoublingTheSlash(String prefix, String path, String matched) {
        String rule = ("{'Matches': [{'Path': {'Match': 'prefix', 'Value': '%s'}}], 'Filters': {'URLRewrite': {'Path':"
                        + " '%s'}}, 'Services': [{'Name': 'a'}]}")
                .formatted(prefix, path);
        List<Message> routes = routes(new ProxyResources(scenario(API, route("r", rule)), "gw"));

        assertThat(routes).map(route -> route.string("match.prefix")).containsExactly(matched.split(","));
        assertThat(routes).map(route -> route.string("route.prefix_rewrite")).containsOnly(path);
    }

    @ParameterizedTest
    @CsvSource({"/, /api", "/v1/, /v2"})
    void keepsTheSlashAfterARewrittenPrefix(String prefix, String path) {
        String rule = ("{'Matches': [{'Path': {'Match': 'prefix', 'Value': '%s'}}], 'Filters': {'URLRewrite': {'Path':"
                        + " '%s'}}, 'Services': [{'Name': 'a'}]}")
                .formatted(prefix, path);

        assertThat(routes(new ProxyResources(scenario(API, route("r", rule)), "gw")))
                .map(route -> route.message("match") + " " + route.string("route.prefix_rewrite"))
                .containsExactly("{path=" + prefix + "} " + path, "{prefix=" + prefix + "} " + path + "/");
    }

    @ParameterizedTest
    @CsvSource({"exact, true, true", "regex, true, true", "exact, false,", "present, true,"})
    void anInvertedPatternMatchesAMissingHeader(String match, boolean invert, Boolean missingIsEmpty) {
        String rule =
                "{'Matches': [{'Headers': [{'Match': '%s', 'Name': 'h', 'Value': 'v', 'Invert': %s}]}], 'Services': [{'Name': 'a'}]}"
                        .formatted(match, invert);
        Message route = routes(new ProxyResources(scenario(API, route("r", rule)), "gw"))
                .getFirst();

        assertThat(route.messages("match.headers").getFirst().get("treat_missing_header_as_empty"))
                .isEqualTo(missingIsEmpty);
    }

    @ParameterizedTest
    @CsvSource({"0s,", "1ns, PT0.001S", "5s, PT5S"})
    void sendsOnlyEjectionTimesThatEnvoyAccepts(String configured, Duration sent) {
        String rule = "{'Services': [{'Name': 'a', 'Limits': {'PassiveHealthCheck': {'BaseEjectionTime': '%s'}}}]}"
                .formatted(configured);
        Message cluster = new ProxyResources(scenario(API, route("r", rule)), "gw").tree(CLUSTER, "a.");

        assertThat(cluster.get("outlier_detection.base_ejection_time")).isEqualTo(sent);
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1, V4_ONLY", "::1, V4_PREFERRED"})
    void resolvesHostNamesToIpv6OnlyOnAGatewayThatHasIt(String address, String family) {
        ProxyResources gateway = new ProxyResources(
                scenario(
                        "{'service': {'Kind': 'terminating-gateway', 'Name': 'gw', 'Address': '" + address
                                + "', 'Port': 1}}",
                        "{'service': {'Name': 'db', 'Address': 'db.localhost', 'Port': 2}}",
                        "{'config': {'Kind': 'service-defaults', 'Name': 'ext', 'Destination': {'Addresses':"
                                + " ['ext.localhost'], 'Port': 3}}}",
                        "{'config': {'Kind': 'terminating-gateway', 'Name': 'gw', 'Services': [{'Name': 'db'},"
                                + " {'Name': 'ext'}]}}"),
                "gw");

        assertThat(List.of("db.", "destination."))
                .map(name -> gateway.tree(CLUSTER, name).string("dns_lookup_family"))
                .containsOnly(family);
    }

    @Test
    void takesTheLowestLimitOfTheRoutesAndThenTheGatewaysDefaults() {
        String defaults =
                "'Defaults': {'MaxConnections': 1, 'MaxPendingRequests': 2, 'PassiveHealthCheck': {'MaxFailures': 3,"
                        + " 'MaxEjectionPercent': 4}}, 'Listeners'";
        ProxyResources gateway = new ProxyResources(
                scenario(
                        API.replace("'Listeners'", defaults),
                        route("r1", "{'Services': [{'Name': 'a', 'Limits': {'MaxConnections': 30}}, {'Name': 'b'}]}"),
                        route(
                                "r2",
                                "{'Services': [{'Name': 'a', 'Limits': {'MaxConnections': 20, 'MaxPendingRequests':"
                                        + " 0}}]}"),
                        route(
                                "r3",
                                "{'Services': [{'Name': 'a', 'Limits': {'PassiveHealthCheck': {'MaxFailures': 5,"
                                        + " 'Consecutive5xx': 6, 'ConsecutiveGatewayFailure': 7,"
                                        + " 'EnforcingConsecutiveGatewayFailure': 8}}}]}")),
                "gw");

        assertThat(gateway.tree(CLUSTER, "a.").toString())
                .contains(
                        "max_connections=20",
                        "max_pending_requests=2",
                        "consecutive_5xx=6",
                        " consecutive_gateway_failure=7",
                        "enforcing_consecutive_gateway_failure=8")
                .doesNotContain("max_ejection_percent");
        assertThat(gateway.tree(CLUSTER, "b.").toString())
                .contains("max_connections=1", "consecutive_5xx=3", "max_ejection_percent=4");
    }

    @Test
    void servesItsOwnCertificateForItsHostsButNotForAServersName() {
        String rule = "{'Services': [{'Name': 'a'}]}";
        Scenario scenario = scenario(
                        API.replace("'Listeners'", "'TLS': {'Enabled': true, 'TLSMinVersion': 'TLSv1_3'}, 'Listeners'"),
                        route("r", rule)
                                .replace("'Rules'", "'Hostnames': ['shop.example', 'server.dc1.consul'], 'Rules'"))
                .override(
                        new Input.Leaf(
                                "gw", List.of("*.api-gateway.consul", "*.api-gateway.dc1.consul", "shop.example")),
                        () -> new LeafCertificate("with hosts", "key"));
        ProxyResources gateway = new ProxyResources(scenario, "gw");

        assertThat(gateway.tree(LISTENER, "http").toString()).contains("with hosts", "TLSv1_3");
        assertThat(gateway.problems()).singleElement().asString().contains("omits \"server.dc1.consul\"");
    }

    @Test
    void itsOwnCertificateHasOnlyNamesThatEveryCaSigns() {
        Scenario scenario = scenario(
                        API.replace("'Listeners'", "'TLS': {'Enabled': true}, 'Listeners'"),
                        route("r", "{'Services': [{'Name': 'a'}]}")
                                .replace("'Rules'", "'Hostnames': ['shop.example.', 'a_b.example', 'c:80'], 'Rules'"))
                .override(
                        new Input.Leaf(
                                "gw", List.of("*.api-gateway.consul", "*.api-gateway.dc1.consul", "shop.example")),
                        () -> new LeafCertificate("with hosts", "key"));
        ProxyResources gateway = new ProxyResources(scenario, "gw");

        assertThat(gateway.tree(LISTENER, "http").toString()).contains("with hosts");
        assertThat(gateway.problems().toString()).contains("omits \"a_b.example\"", "omits \"c:80\"");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'' | [shop.example]=shared null=own",
                "*.example | [*.example]=own [shop.example]=shared null=shared"
            })
    void theCertificateOfARouteWithoutHostNamesLeavesOtherRoutesAlone(String listenerHost, String expected) {
        ProxyResources gateway = new ProxyResources(
                scenario(
                        API.replace(
                                "'Port': 80,",
                                "'Port': 80, 'Hostname': '" + listenerHost
                                        + "', 'TLS': {'SDS': {'ClusterName': 'vault', 'CertResource': 'shared'}},"),
                        route("any", "{'Services': [{'Name': 'a', 'TLS': {'SDS': {'CertResource': 'own'}}}]}"),
                        route("shop", "{'Services': [{'Name': 'b'}]}")
                                .replace("'Rules'", "'Hostnames': ['shop.example'], 'Rules'")),
                "gw");

        assertThat(gateway.tree(LISTENER, "http").messages("filter_chains"))
                .map(chain -> chain.get("filter_chain_match.server_names")
                        + (chain.toString().contains("name=own") ? "=own" : "=shared"))
                .containsExactly(expected.split(" "));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'ECDHCurves': ['X25519', 'X25519'] | TLSv1_3 | [X25519]",
                "'TLSMinVersion': 'TLSv1_3' | TLSv1_3 | null",
                "'TLSMinVersion': 'TLSv1_2' | null | null",
                "'ECDHCurves': ['P-256'], 'TLSMaxVersion': 'TLSv1_2' | TLSv1_2 | [P-256]"
            })
    void dialsWithTlsParametersThatEnvoyCanUse(String outgoing, String maxVersion, String curves) {
        ProxyResources gateway = new ProxyResources(
                scenario(
                        API,
                        "{'config': {'Kind': 'mesh', 'TLS': {'Outgoing': {" + outgoing + "}}}}",
                        route("r", "{'Services': [{'Name': 'a'}]}")),
                "gw");
        Message cluster = gateway.tree(CLUSTER, "a.");
        String parameters = "transport_socket.typed_config.common_tls_context.tls_params.";

        assertThat(String.valueOf(cluster.get(parameters + "tls_maximum_protocol_version")))
                .isEqualTo(maxVersion);
        assertThat(String.valueOf(cluster.get(parameters + "ecdh_curves"))).isEqualTo(curves);
    }

    private static String routeWithCertificate(String name, String host, String resource) {
        return route(
                        name,
                        "{'Services': [{'Name': '" + name + "', 'TLS': {'SDS': {'CertResource': '" + resource
                                + "'}}}]}")
                .replace("'Rules'", "'Hostnames': ['" + host + "'], 'Rules'");
    }

    @Test
    void aRoutesCertificateOverridesTheListenersUnlessItConflicts() {
        ProxyResources gateway = new ProxyResources(
                scenario(
                        API.replace(
                                "'Port': 80,",
                                "'Port': 80, 'TLS': {'SDS': {'ClusterName': 'vault', 'CertResource': 'shared'}},"),
                        routeWithCertificate("a", "shop.example", "first"),
                        routeWithCertificate("b", "shop.example", "second")),
                "gw");

        Message listener = gateway.tree(LISTENER, "http");
        assertThat(serverNames(listener)).containsExactly("[shop.example]", "null");
        assertThat(listener.messages("filter_chains").getFirst().toString())
                .contains("name=first", "cluster_name=vault");
        assertThat(listener.messages("filter_chains").getLast().toString()).contains("name=shared");
        assertThat(routes(gateway))
                .singleElement()
                .extracting(route -> route.string("route.cluster"))
                .asString()
                .startsWith("a.");
        assertThat(gateway.problems()).singleElement().asString().contains("http-route \"b\"", "conflicts");
    }

    @Test
    void neverServesARouteWithACertificateInPlaintext() {
        ProxyResources gateway =
                new ProxyResources(scenario(API, routeWithCertificate("a", "shop.example", "first")), "gw");

        assertThat(gateway.tree(ROUTE, "80").messages("virtual_hosts")).isEmpty();
        assertThat(gateway.problems()).singleElement().asString().contains("does not terminate TLS");
    }

    @Test
    void theMostSpecificHeaderLimitWins() {
        String defaults = API.replace("'protocol': 'http'", "'protocol': 'http', 'max_request_headers_kb': 70");
        String service = "{'config': {'Kind': 'service-defaults', 'Name': 'gw', 'MaxRequestHeadersKB': 80}}";
        String route = route("r", "{'Services': [{'Name': 'a'}]}");
        Map.of(
                        scenario(defaults, route), 70,
                        scenario(defaults, route, service), 80,
                        scenario(
                                        defaults.replace("'Port': 80,", "'Port': 80, 'MaxRequestHeadersKB': 90,"),
                                        route,
                                        service),
                                90)
                .forEach((scenario, limit) -> assertThat(new ProxyResources(scenario, "gw")
                                .tree(LISTENER, "http")
                                .toString())
                        .contains("max_request_headers_kb=" + limit));
    }

    @Test
    void renamesOrRemovesTheServerHeader() {
        String route = route("r", "{'Services': [{'Name': 'a'}]}");
        String renamed = API.replace("'protocol': 'http'", "'protocol': 'http', 'envoy_server_header_name': 'edge'");
        ProxyResources removed = new ProxyResources(
                scenario(renamed.replace("'edge'", "'edge', 'envoy_suppress_envoy_headers': true"), route), "gw");

        assertThat(new ProxyResources(scenario(renamed, route), "gw")
                        .tree(LISTENER, "http")
                        .toString())
                .contains("server_name=edge");
        assertThat(removed.tree(LISTENER, "http").toString())
                .contains("PASS_THROUGH")
                .doesNotContain("edge");
        assertThat(removed.tree(ROUTE, "80").toString()).contains("response_headers_to_remove=[server]");
    }

    @Test
    void dropsAMatchWithAnInvalidRegularExpression() {
        ProxyResources gateway = new ProxyResources(
                scenario(
                        API,
                        route(
                                "r",
                                "{'Matches': [{'Path': {'Match': 'regex', 'Value': '('}}, {'Method': 'get'}],"
                                        + " 'Services': [{'Name': 'a'}]}")),
                "gw");

        assertThat(routes(gateway)).singleElement().asString().contains("GET");
        assertThat(gateway.problems()).singleElement().asString().contains("invalid regular expression \"(\"");
    }

    @Test
    void multipliesTheWeightsOfARuleAndASplitter() {
        ProxyResources gateway = new ProxyResources(
                scenario(
                        API,
                        "{'config': {'Kind': 'service-splitter', 'Name': 'b', 'Splits': [{'Weight': 20, 'Service':"
                                + " 'c'}, {'Weight': 80}]}}",
                        route("r", "{'Services': [{'Name': 'a', 'Weight': 3}, {'Name': 'b', 'Weight': 1}]}")),
                "gw");

        assertThat(routes(gateway).getFirst().messages("route.weighted_clusters.clusters"))
                .map(cluster -> cluster.string("name").charAt(0) + "=" + cluster.get("weight"))
                .containsExactly("a=7500", "c=500", "b=2000");
    }

    @Test
    void neverServesPlaintextWhenACertificateIsMissing() {
        ProxyResources gateway = new ProxyResources(
                scenario(
                        API.replace(
                                "'Port': 80,",
                                "'Port': 80, 'TLS': {'Certificates': [{'Kind': 'inline-certificate', 'Name':"
                                        + " 'gone'}]},"),
                        route("r", "{'Services': [{'Name': 'a'}]}")),
                "gw");

        assertThat(gateway.manifest().resources(LISTENER)).isEmpty();
        assertThat(gateway.problems()).singleElement().asString().contains("\"gone\" does not exist");
    }

    @Test
    void appliesOnlyTheExtensionsForItsKind() {
        String lua =
                "{'Name': 'builtin/lua', 'Arguments': {'ProxyType': '%s', 'Listener': 'outbound', 'Script': '-- %s'}}";
        ProxyResources gateway = new ProxyResources(
                scenario(
                        API,
                        route("r", "{'Services': [{'Name': 'a'}]}"),
                        "{'config': {'Kind': 'service-defaults', 'Name': 'gw', 'EnvoyExtensions': ["
                                + lua.formatted("api-gateway", "edge") + "," + lua.formatted("connect-proxy", "sidecar")
                                + "]}}"),
                "gw");

        assertThat(gateway.tree(LISTENER, "http").toString())
                .contains("-- edge")
                .doesNotContain("-- sidecar");
    }

    @Test
    void anIngressGatewayTakesLimitsFromTheLowestPortAndPutsItsHostsInItsCertificate() {
        Scenario scenario = scenario("""
            {'config': {'Kind': 'service-defaults', 'Name': 'a', 'Protocol': 'http'}},
            {'config': {'Kind': 'ingress-gateway', 'Name': 'gw', 'TLS': {'Enabled': true}, 'Defaults': {'MaxPendingRequests': 7}, 'Listeners': [
              {'Port': 81, 'Protocol': 'http', 'Services': [{'Name': 'a', 'MaxConnections': 81}]},
              {'Port': 80, 'Protocol': 'http', 'Services': [{'Name': 'a', 'MaxConnections': 80, 'Hosts': ['a.localhost:80']}]}]}},
            {'service': {'Kind': 'ingress-gateway', 'Name': 'gw', 'Port': 1}}\
            """)
                .override(
                        new Input.Leaf("gw", List.of("*.ingress.consul", "*.ingress.dc1.consul", "a.localhost")),
                        () -> new LeafCertificate("with hosts", "key"));
        ProxyResources gateway = new ProxyResources(scenario, "gw");

        assertThat(gateway.tree(CLUSTER, "a.").toString()).contains("max_connections=80", "max_pending_requests=7");
        assertThat(gateway.tree(LISTENER, "http:0.0.0.0:80").toString()).contains("with hosts");
    }

    @Test
    void aTerminatingGatewayServesTheServicesWhoseCertificatesItHas() {
        Scenario scenario = Scenario.load("terminating-plain").override(new Input.Leaf("files"), () -> null);
        ProxyResources gateway = new ProxyResources(scenario, "tgw");

        assertThat(serverNames(gateway.tree(LISTENER, "default")))
                .containsExactly("[db.default.dc1.internal.TD]", "null");
        assertThat(gateway.problems()).singleElement().asString().contains("leaf certificate of \"files\"");

        scenario.override(new Input.Leaf("db"), () -> null);
        assertThatThrownBy(() -> new ProxyResources(scenario, "tgw").tree(LISTENER, "default"))
                .hasMessageContaining("waiting");
    }

    @Test
    void aTerminatingGatewayClosesOnlyTheServicesThatWouldBreakItsListener() {
        List<IntentionRule> large = IntStream.range(0, 10)
                .mapToObj(i -> new IntentionRule("x".repeat(60_000) + i, "", "large", "deny", List.of(), null, 9))
                .toList();
        Scenario scenario = scenario("""
            {'config': {'Kind': 'service-resolver', 'Name': 'large', 'Subsets': {%s}}},
            {'config': {'Kind': 'terminating-gateway', 'Name': 'gw', 'Services': [{'Name': 'a*b'}, {'Name': 'db'}, {'Name': 'large'}]}},
            {'service': {'Kind': 'terminating-gateway', 'Name': 'gw', 'Port': 1}}\
            """.formatted(
                        IntStream.range(0, 30).mapToObj(i -> "'v" + i + "': {}").collect(Collectors.joining(","))))
                .override(new Input.Intentions("large"), () -> large);
        ProxyResources gateway = new ProxyResources(scenario, "gw");
        Message listener = gateway.tree(LISTENER, "default");

        assertThat(serverNames(listener)).containsExactly("[db.default.dc1.internal.TD]", "null");
        assertThat(listener.messages("filter_chains").getLast().messages("filters"))
                .isEmpty();
        assertThat(gateway.problems()).asString().contains("\"a*b\": Envoy cannot match", "limit of 16 MiB");
    }

    @Test
    void theFallbacksOfATerminatingListenerOmitTheServicesWhoseKeysEnvoyMayReject() {
        // The inline keys are a map of certificates without a "keys" member, a format that Envoy accepts.
        Scenario scenario = scenario("""
            {'config': {'Kind': 'proxy-defaults', 'Name': 'global', 'Config': {'protocol': 'http'}}},
            {'config': {'Kind': 'jwt-provider', 'Name': 'file', 'JSONWebKeySet': {'Local': {'Filename': 'keys.json'}}}},
            {'config': {'Kind': 'jwt-provider', 'Name': 'inline', 'JSONWebKeySet': {'Local': {'JWKS': 'eyJrMSI6IlBFTSJ9'}}}},
            {'config': {'Kind': 'service-intentions', 'Name': 'a', 'JWT': {'Providers': [{'Name': 'file'}]}, 'Sources': [{'Name': '*', 'Action': 'allow'}]}},
            {'config': {'Kind': 'service-intentions', 'Name': 'b', 'JWT': {'Providers': [{'Name': 'inline'}]}, 'Sources': [{'Name': '*', 'Action': 'allow'}]}},
            {'config': {'Kind': 'terminating-gateway', 'Name': 'gw', 'Services': [{'Name': 'a'}, {'Name': 'b'}, {'Name': 'c'}]}},
            {'service': {'Kind': 'terminating-gateway', 'Name': 'gw', 'Port': 1}}\
            """);
        Resource listener = new ProxyResources(scenario, "gw").resource(LISTENER, "default");

        assertThat(listener.fallbacks())
                .allMatch(
                        fallback -> Resource.policyOf(fallback.version()).equals(Resource.policyOf(listener.version())))
                .extracting(fallback -> serverNames(fallback.decode()))
                .containsExactly(
                        List.of("[b.default.dc1.internal.TD]", "[c.default.dc1.internal.TD]", "null"),
                        List.of("[c.default.dc1.internal.TD]", "null"));
    }

    @Test
    void theVersionOfATerminatingListenerNamesItsIntentions() {
        Scenario scenario = Scenario.load("terminating-plain");
        ProxyIdentity identity = new ProxyIdentity("terminating-gateway", "tgw");
        String before = identity.policy(scenario.evaluator());
        scenario.then(json("{'config': {'Kind': 'service-intentions', 'Name': 'files', 'Sources': [{'Name': 'web',"
                + " 'Action': 'deny'}]}}"));

        assertThat(Resource.policyOf(new ProxyResources(scenario, "tgw")
                        .resource(LISTENER, "default")
                        .version()))
                .isEqualTo(identity.policy(scenario.evaluator()))
                .isNotEqualTo(before);
    }

    @Test
    void aTerminatingGatewayResolvesHostNamesVerifiesServersAndInvokesFunctions() {
        ProxyResources gateway = new ProxyResources(scenario("""
            {'service': {'Name': 'db', 'Address': 'db.localhost', 'Port': 5432}},
            {'config': {'Kind': 'service-defaults', 'Name': 'fn', 'Protocol': 'http', 'EnvoyExtensions': [
              {'Name': 'builtin/aws/lambda', 'Arguments': {'ARN': 'arn:aws:lambda:us-east-1:1:function:f'}}]}},
            {'config': {'Kind': 'terminating-gateway', 'Name': 'gw', 'Services': [{'Name': 'db', 'CAFile': '/ca.pem', 'SNI': 'db.localhost'}, {'Name': 'fn'}]}},
            {'service': {'Kind': 'terminating-gateway', 'Name': 'gw', 'Port': 1}}\
            """), "gw");

        assertThat(gateway.tree(CLUSTER, "db.").toString())
                .contains("LOGICAL_DNS", "address=db.localhost", "filename=/ca.pem", "exact=db.localhost");
        assertThat(gateway.tree(CLUSTER, "fn.").toString()).contains("lambda.us-east-1.amazonaws.com");
        assertThat(gateway.tree(LISTENER, "default").toString()).containsOnlyOnce("name=envoy.filters.http.aws_lambda");
        assertThat(gateway.tree(ROUTE, "fn.").toString()).doesNotContain("auto_host_rewrite");
    }

    @Test
    void aFederatingMeshGatewayWorksBeforeItCanQueryOtherDatacenters() {
        Instance remote = new Instance(
                "gw",
                "dc2",
                new ServiceAddress("10.0.0.2", 1),
                new ServiceAddress("198.51.100.2", 443),
                Instance.Health.PASSING,
                1,
                false,
                List.of(),
                1);
        Scenario scenario = scenario("""
            {'service': {'Kind': 'mesh-gateway', 'Name': 'gw', 'Port': 1, 'Meta': {'consul-wan-federation': '1'}, 'Proxy': {'Config': {
              'envoy_gateway_no_default_bind': true, 'envoy_gateway_bind_addresses': {'wan': {'Address': '127.0.0.2', 'Port': 2}}}}}}\
            """)
                .override(new Input.Datacenters(), () -> List.of("dc1", "dc3"))
                .override(new Input.MeshGateways("dc3"), () -> null)
                .override(new Input.FederatedGateways(), () -> Map.of("dc2", List.of(remote)));
        ProxyResources gateway = new ProxyResources(scenario, "gw");

        assertThat(gateway.manifest().resources(LISTENER)).containsOnlyKeys("wan:127.0.0.2:2");
        assertThat(serverNames(gateway.tree(LISTENER, "wan")))
                .containsExactly(
                        "[*.dc2.internal.TD]",
                        "[*.dc3.internal.TD]",
                        "[*.server.dc2.consul]",
                        "[*.server.dc3.consul]",
                        "[node1.server.dc1.consul]",
                        "null");
        assertThat(gateway.lines(CLUSTER)).hasSize(6);
        assertThat(gateway.tree(ENDPOINTS, "server.dc2").toString()).contains("198.51.100.2");
        assertThat(gateway.tree(ENDPOINTS, "server.dc1").toString()).contains("8300");
    }
}
