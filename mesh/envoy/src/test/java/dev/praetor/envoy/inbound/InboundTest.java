package dev.praetor.envoy.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.envoy.common.ListenerOptions;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.IntentionRule;
import dev.praetor.envoy.input.PeerBundle;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.testing.ProxyResources;
import dev.praetor.envoy.testing.Recordings;
import dev.praetor.envoy.testing.Scenario;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.config.intention.IntentionHTTPPermission;
import dev.praetor.model.config.intention.IntentionPermission;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InboundTest {
    private static final String PROXY = "web-sidecar-proxy";

    private static Scenario web(String proxyFields) {
        return Scenario.ofSteps("""
            {"service": {"Name": "web", "Port": 80, "Connect": {"SidecarService": {"Port": 21000, "Proxy": {%s}}}}}
            """.formatted(proxyFields));
    }

    @Test
    void publicListenerWaitsForCertificatesAndIntentions() {
        List<Input<?>> inputs = List.of(
                new Input.Roots(), new Input.Leaf("web"), new Input.Intentions("web"), new Input.DefaultAllow());
        for (Input<?> input : inputs) {
            for (Scenario scenario : List.of(web(""), Scenario.load("own-public-listener"))) {
                ProxyResources proxy = new ProxyResources(scenario.override(input, () -> null), PROXY);
                assertThatThrownBy(() -> proxy.resource(ResourceType.LISTENER, ""))
                        .hasMessage("waiting for the " + input.describe());
            }
        }
    }

    @Test
    void escapeHatchCannotOptOutOfMutualTlsOrIntentions() {
        String listener = """
            {"name": "own", "filterChains": [{"filters": [{"name": "m", "typedConfig": {"@type": "type.googleapis.com/%s"}}],
              "transportSocket": {"name": "raw"}}], "defaultFilterChain": {"filters": [{"name": "echo"}]}}
            """.formatted(ListenerOptions.HTTP_MANAGER);
        Scenario scenario = web(
                "\"Config\": " + Recordings.json(Map.of("protocol", "http", "envoy_public_listener_json", listener)));
        Message tree = new ProxyResources(scenario, PROXY).tree(ResourceType.LISTENER, "own");
        Message http = tree.messages("filter_chains").getFirst();
        Message fallback = tree.message("default_filter_chain");
        assertThat(List.of(http, fallback))
                .allMatch(chain -> chain.get("transport_socket.typed_config.require_client_certificate") != null);
        assertThat(http.messages("filters").getFirst().messages("typed_config.http_filters"))
                .extracting(filter -> filter.string("name"))
                .containsExactly("envoy.filters.http.rbac");
        assertThat(fallback.messages("filters"))
                .extracting(filter -> filter.string("name"))
                .containsExactly("envoy.filters.network.rbac", "echo");
    }

    @Test
    void pathOnAnotherPortGetsItsOwnCluster() {
        ProxyResources proxy = new ProxyResources(web("""
            "Expose": {"Paths": [{"Path": "/m", "LocalPathPort": 81, "ListenerPort": 9000, "Protocol": "http2"}]}
            """), PROXY);
        assertThat(proxy.tree(ResourceType.LISTENER, "exposed_path_m:0.0.0.0:9000")
                        .toString())
                .contains("cluster=exposed_cluster_81");
        assertThat(proxy.tree(ResourceType.CLUSTER, "exposed_cluster_81").toString())
                .contains("port_value=81", "http2_protocol_options");
    }

    @Test
    void appliesAHeaderLimitThatEnvoyAccepts() {
        assertThat(listenerWithHeaderLimit("96")).contains("max_request_headers_kb=96");
        assertThat(listenerWithHeaderLimit("\"8192\"")).contains("max_request_headers_kb=8192");
        assertThat(List.of("0", "-1", "8193"))
                .noneMatch(limit -> listenerWithHeaderLimit(limit).contains("max_request_headers_kb"));
    }

    private static String listenerWithHeaderLimit(String limit) {
        Scenario scenario = web("\"Config\": {\"protocol\": \"http\", \"max_request_headers_kb\": " + limit + "}");
        return new ProxyResources(scenario, PROXY)
                .tree(ResourceType.LISTENER, "public_listener")
                .toString();
    }

    @Test
    void jwksTimesKeepTheirUnits() {
        ProxyResources proxy = new ProxyResources(Scenario.load("jwt-cache-duration"), "backend-sidecar-proxy");
        assertThat(proxy.tree(ResourceType.LISTENER, "public_listener").toString())
                .contains("cache_duration=PT1M", "timeout=PT0.5S");
    }

    @Test
    void aTcpListenerDeniesAtTheHandshakeWhateverTheRemovedOptionSays() {
        Scenario scenario = web("\"Config\": {\"praetor_deny_at_handshake\": false}")
                .override(new Input.DefaultAllow(), () -> false);
        assertThat(new ProxyResources(scenario, PROXY)
                        .tree(ResourceType.LISTENER, "public_listener")
                        .toString())
                .contains("match_typed_subject_alt_names");
    }

    @Test
    void upgradesAndRouteOverridesOfAnEscapeHatchCannotSkipIntentions() {
        String listener = """
            {"name": "own", "filterChains": [{"filters": [{"name": "m", "typedConfig": {"@type": "type.googleapis.com/%s",
              "normalizePath": false, "mergeSlashes": true,
              "upgradeConfigs": [{"upgradeType": "websocket", "filters": [{"name": "router"}]}],
              "routeConfig": {"virtualHosts": [{"typedPerFilterConfig": {"envoy.filters.http.rbac":
                {"@type": "type.googleapis.com/envoy.extensions.filters.http.rbac.v3.RBACPerRoute"}}}]}}}]}]}
            """.formatted(ListenerOptions.HTTP_MANAGER);
        Message manager = manager(web(
                "\"Config\": " + Recordings.json(Map.of("protocol", "http", "envoy_public_listener_json", listener))));
        assertThat(manager.fields()).containsEntry("normalize_path", true).containsEntry("merge_slashes", true);
        assertThat(manager.messages("upgrade_configs").getFirst().messages("filters"))
                .extracting(filter -> filter.string("name"))
                .containsExactly("praetor.envoy.filters.http.rbac", "router");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'rds': {'configSource': {'pathConfigSource': {'path': 'routes.json'}}}",
                "'scopedRoutes': {'name': 'scopes'}",
                "'routeConfig': {'vhds': {}}",
                "'routeConfig': {'virtualHosts': [{'matcher': {}}]}"
            })
    void routesThatCannotBeInspectedDoNotOverrideIntentions(String routes) {
        String listener = """
            {"name": "own", "filterChains": [{"filters": [{"name": "m", "typedConfig": {"@type": "type.googleapis.com/%s", %s}}]}]}
            """.formatted(ListenerOptions.HTTP_MANAGER, routes.replace('\'', '"'));
        String config = Recordings.json(Map.of("protocol", "http", "envoy_public_listener_json", listener));
        assertThat(manager(web("\"Config\": " + config)).messages("http_filters"))
                .extracting(filter -> filter.string("name"))
                .containsExactly("praetor.envoy.filters.http.rbac");
    }

    @Test
    void exportedGrpcServiceDropsTheForwardedCertificateOnlyAfterIntentions() {
        Message manager = manager(web("\"Config\": {\"protocol\": \"grpc\"}")
                .override(
                        new Input.PeerBundles("web", false),
                        () -> List.of(new PeerBundle("east", "east.consul", "root"))));
        assertThat(manager.string("forward_client_cert_details")).isEqualTo("FORWARD_ONLY");
        assertThat(manager.messages("http_filters"))
                .extracting(filter -> filter.string("name").replace("envoy.filters.http.", ""))
                .endsWith("rbac", "header_mutation", "router");
    }

    @Test
    void storedInvalidExpressionDeniesTheRequestsThatReachIt() {
        IntentionPermission valid = allowing("/a");
        Scenario stored = withPermissions(valid, allowing("/(?!admin).*"), allowing("/b"));
        assertThat(manager(stored))
                .isEqualTo(manager(withPermissions(valid, new IntentionPermission("deny", null, null))));
        assertThat(new ProxyResources(stored, PROXY).problems())
                .singleElement()
                .asString()
                .contains("source \"api\": Permissions[1].HTTP.PathRegex \"/(?!admin).*\" is invalid");
    }

    private static IntentionPermission allowing(String regex) {
        return new IntentionPermission("allow", new IntentionHTTPPermission("", "", regex, null, null), null);
    }

    private static Scenario withPermissions(IntentionPermission... permissions) {
        return web("\"Config\": {\"protocol\": \"http\"}")
                .override(
                        new Input.Intentions("web"),
                        () -> List.of(new IntentionRule("api", "", "web", "", List.of(permissions), null, 9)));
    }

    private static Message manager(Scenario scenario) {
        return new ProxyResources(scenario, PROXY)
                .tree(ResourceType.LISTENER, "")
                .messages("filter_chains")
                .getFirst()
                .messages("filters")
                .getLast()
                .message("typed_config");
    }
}
