package dev.praetor.envoy.extension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.sidecar.EntryCheck;
import dev.praetor.envoy.testing.ProxyResources;
import dev.praetor.envoy.testing.Scenario;
import java.util.Collections;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Covers what the recordings do not: failures, Lua, Lambda and the less common arguments. */
class ExtensionsTest {
    private static final String LUA =
            "\"Name\": \"builtin/lua\", \"Arguments\": {\"Listener\": \"outbound\", \"Script\": \"x\"}";
    private static final String AUTHZ = """
        "Name": "builtin/ext-authz", "Arguments": {%s "Config": {"HttpService": {"Target": {"URI": "%s"}}}}\
        """;
    private static final String OVERRIDE = """
        "Name": "builtin/property-override", "Arguments": {"Patches": [{"Op": "add", "Path": "%s", "Value": %s,
          "ResourceFilter": {"ResourceType": "cluster", "TrafficDirection": "outbound", "Services": [{"Name": "db"}]}}]}\
        """;

    /** Returns the proxy of {@code web}, which calls {@code db}, with one extension on one of the two. */
    private static ProxyResources proxy(String service, String extension) {
        return new ProxyResources(Scenario.ofSteps("""
            {"config": {"Kind": "proxy-defaults", "Name": "global", "Config": {"protocol": "http"}}},
            {"config": {"Kind": "service-defaults", "Name": "%s", "Protocol": "http", "EnvoyExtensions": [{%s}]}},
            {"service": {"Name": "web", "Port": 80, "Connect": {"SidecarService": {"Port": 21000,
              "Proxy": {"Upstreams": [{"DestinationName": "db", "LocalBindPort": 9000}]}}}}}
            """.formatted(service, extension)), "web-sidecar-proxy");
    }

    private static String listener(ProxyResources proxy, String name) {
        return proxy.tree(ResourceType.LISTENER, name).toString();
    }

    static Stream<String> failingExtensions() {
        return Stream.of(
                AUTHZ.replace("\"URI\": \"%s\"", "\"Service\": {\"Name\": \"absent\"}")
                        .formatted(""),
                AUTHZ.formatted("\"InsertOptions\": {\"FilterName\": \"absent\"},", "127.0.0.1:80"),
                OVERRIDE.formatted("/no_such_field", "1"),
                OVERRIDE.formatted("/lb_policy", "\"NONSENSE\""),
                OVERRIDE.formatted("/health_checks/timeout", "\"1s\""));
    }

    static Stream<String> unreadableGuards() {
        return Stream.of(
                AUTHZ.formatted("", "192.0.2.1:80"),
                LUA.replace("outbound", "sideways"),
                "\"Name\": \"builtin/wasm\", \"Arguments\": {\"Protocol\": 1}");
    }

    @ParameterizedTest
    @MethodSource("unreadableGuards")
    void anUnreadableFilterThatMayDenyWithholdsTheListenerEvenIfOptional(String extension) {
        assertThatThrownBy(() -> listener(proxy("web", extension), "public"))
                .isInstanceOf(UnavailableException.class)
                .hasMessageStartingWith("extension \"builtin/");
    }

    @ParameterizedTest
    @MethodSource("failingExtensions")
    void failureSkipsAnOptionalExtensionAndWithholdsTheListenerForARequiredOne(String extension) {
        assertThat(listener(proxy("web", extension), "public")).isEqualTo(listener(proxy("other", LUA), "public"));
        assertThatThrownBy(() -> listener(proxy("web", "\"Required\": true, " + extension), "public"))
                .isInstanceOf(UnavailableException.class)
                .hasMessageStartingWith("extension \"builtin/");
    }

    @Test
    void reportsTheInvalidArgument() {
        assertThat(proxy("web", AUTHZ.formatted("", "192.0.2.1:80")).problems())
                .singleElement()
                .asString()
                .contains("Arguments.Config.HttpService.Target.URI", "192.0.2.1");
    }

    @Test
    void httpAuthorizationHasADefaultTimeout() {
        assertThat(listener(proxy("web", AUTHZ.formatted("", "127.0.0.1:80")), "public"))
                .contains("timeout=PT1S");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        tcp  | 499 | 0  | envoy.filters.network.ext_authz | max_request_bytes
        http | 499 | 0  | max_request_bytes=1048576       | status_on_error
        http | 503 | 10 | code=ServiceUnavailable         | max_request_bytes=1048576
        """)
    void httpOptionsOfAuthorizationNeverStopAListener(
            String protocol, int status, int maxBytes, String present, String absent) {
        Scenario scenario = Scenario.ofSteps("""
            {"config": {"Kind": "service-defaults", "Name": "web", "Protocol": "%s", "EnvoyExtensions": [
              {"Name": "builtin/ext-authz", "Arguments": {"Config": {"GrpcService": {"Target": {"URI": "127.0.0.1:80"}},
                "StatusOnError": %d, "WithRequestBody": {"MaxRequestBytes": %d}}}}]}},
            {"service": {"Name": "web", "Port": 80, "Connect": {"SidecarService": {"Port": 21000}}}}
            """.formatted(protocol, status, maxBytes));

        assertThat(EntryCheck.errors(scenario.entries().getFirst())).isEmpty();
        assertThat(listener(new ProxyResources(scenario, "web-sidecar-proxy"), "public"))
                .contains(present)
                .doesNotContain(absent);
    }

    @Test
    void luaPatchesOnlyItsSide() {
        ProxyResources proxy = proxy("web", LUA);
        assertThat(listener(proxy, "db:"))
                .containsSubsequence("default_source_code={inline_string=x}", "envoy.filters.http.router");
        assertThat(listener(proxy, "public")).doesNotContain("lua");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        /connect_timeout/seconds | 7 | connect_timeout=PT7S
        /connect_timeout | {"seconds": 1, "nanos": 5e8} | connect_timeout=PT1.5S
        /outlier_detection/max_ejection_percent/value | 50 | max_ejection_percent=50
        /upstream_connection_options/tcp_keepalive | {"keepalive_probes": 3} | keepalive_probes=3
        /cluster_type/name | "custom" | cluster_type={name=custom}
        """)
    void overridesProperties(String path, String value, String expected) {
        assertThat(proxy("web", OVERRIDE.formatted(path, value))
                        .tree(ResourceType.CLUSTER, "db.")
                        .toString())
                .contains(expected);
    }

    @Test
    void lambdaPatchesTheCallersOfItsService() {
        ProxyResources proxy = proxy("db", """
            "Name": "builtin/aws/lambda", "Arguments": {"ARN": "arn:aws:lambda:us-east-1:1:function:db"}\
            """);
        assertThat(listener(proxy, "db:"))
                .contains("arn=arn:aws:lambda:us-east-1:1:function:db", "strip_any_host_port=true");
        assertThat(listener(proxy, "public")).doesNotContain("lambda");
        assertThat(proxy.tree(ResourceType.CLUSTER, "db.").toString())
                .contains("address=lambda.us-east-1.amazonaws.com", "egress_gateway=true")
                .doesNotContain("private_key");
    }

    @Test
    void limitsExtensionsTimesResources() {
        String lua = """
            {"Name": "builtin/lua", "Arguments": {"ProxyType": "connect-proxy", "Listener": "outbound", "Script": "--"}}
            """;
        String upstreams = IntStream.range(9000, 9400)
                .mapToObj(port -> "{\"DestinationName\": \"db%d\", \"LocalBindPort\": %d}".formatted(port, port))
                .collect(Collectors.joining(","));
        Scenario scenario = Scenario.ofSteps("""
            {"config": {"Kind": "service-defaults", "Name": "web", "EnvoyExtensions": [%s]}},
            {"service": {"Name": "web", "Port": 80, "Connect": {"SidecarService": {"Port": 21000,
              "Proxy": {"Upstreams": [%s]}}}}}
            """.formatted(String.join(",", Collections.nCopies(400, lua)), upstreams));

        assertThatThrownBy(() -> new ProxyResources(scenario, "web-sidecar-proxy").problems())
                .hasMessageEndingWith("exceeds the limit of 8 MiB; use fewer extensions");
    }
}
