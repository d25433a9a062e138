package dev.praetor.envoy.sidecar;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.config.EntryReader;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class EntryCheckTest {

    private static List<String> errors(String kind, String fields) {
        byte[] json = "{\"Kind\": \"%s\", %s}"
                .formatted(kind, kind.equals("mesh") ? fields : "\"Name\": \"global\", " + fields)
                .getBytes(StandardCharsets.UTF_8);
        return EntryCheck.errors(EntryReader.read(JsonReader.decode(json, Codecs.ANY, JsonMode.LENIENT)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        proxy-defaults | "EnvoyExtensions": [{"Name": "builtin/lua"}] | [0][builtin/lua]: invalid Arguments.Script
        service-defaults | "EnvoyExtensions": [{"Name": "builtin/aws/lambda", "Arguments": {"ARN": "x"}}] | Arguments.ARN
        proxy-defaults | "Config": {"envoy_public_listener_json": "{"} | Config.envoy_public_listener_json
        proxy-defaults | "Config": {"ENVOY_LOCAL_CLUSTER_JSON": "{}"} | "name" is required
        proxy-defaults | "Config": {"envoy_listener_tracing_json": "{\\"nope\\": 1}"} | nope
        service-defaults | "UpstreamConfig": {"Defaults": {"EnvoyClusterJSON": "[]"}} | Defaults.EnvoyClusterJSON
        service-defaults | "UpstreamConfig": {"Overrides": [{"EnvoyListenerJSON": "1"}]} | Overrides[0].EnvoyListenerJSON
        service-router | "Routes": [{}, {"Destination": {"RequestHeaders": {"Set": {"Host": "a"}}}}] | Routes[1]: Envoy cannot modify the header "Host"
        service-router | "Routes": [{"Match": {"HTTP": {"PathRegex": "/(?!a)"}}}] | Routes[0]: invalid regular expression
        service-splitter | "Splits": [{"ResponseHeaders": {"Add": {"x": "50% off"}}}] | Splits[0]: the value of the header "x" has a % at offset 2
        mesh | "TLS": {"Incoming": {"ECDHCurves": ["P-384"]}, "Outgoing": {"ECDHCurves": ["P-256"]}} | [P-384] and [P-256] share no curve
        mesh | "TLS": {"Incoming": {"ECDHCurves": ["X25519MLKEM768"], "TLSMaxVersion": "TLSv1_2"}} | share no curve for TLSv1_2
        mesh | "TLS": {"Incoming": {"TLSMinVersion": "TLSv1_3"}, "Outgoing": {"TLSMaxVersion": "TLSv1_2"}} | version TLSv1_3 is above the maximum version TLSv1_2
        mesh | "TLS": {"Incoming": {"TLSMaxVersion": "TLSv1_1"}} | TLSv1_1 (TLSMinVersion defaults to TLSv1_2)
        mesh | "TLS": {"Outgoing": {"CipherSuites": ["TLS_RSA_WITH_AES_128_CBC_SHA"], "TLSMaxVersion": "TLSv1_2"}} | share no ECDSA suite
        proxy-defaults | "AccessLogs": {"Enabled": true, "TextFormat": "100%"} | AccessLogs.TextFormat has a % at offset 3
        proxy-defaults | "AccessLogs": {"Enabled": true, "JSONFormat": "{\\"a\\": \\"%PROTOCOL%\\", \\"b\\": \\"%PROTO%\\"}"} | JSONFormat["b"] has a % at offset 0
        proxy-defaults | "Config": {"bind_port": 65536} | Config.bind_port 65536 is not between 0 and 65535
        service-defaults | "Expose": {"Paths": [{"ListenerPort": -1}]} | Expose.Paths: ListenerPort -1
        ingress-gateway | "Listeners": [{"Port": 70000}] | port 70000 is not between
        jwt-provider | "JSONWebKeySet": {"Remote": {"URI": "/keys"}} | expected a URL with a scheme and a host
        """)
    void namesTheInvalidSetting(String kind, String fields, String expected) {
        assertThat(errors(kind, fields)).singleElement().asString().contains(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"GrpcService", "HttpService"})
    void acceptsWhatDependsOnTheProxy(String kind) {
        assertThat(errors("proxy-defaults", """
            "EnvoyExtensions": [{"Name": "builtin/ext-authz",
              "Arguments": {"Config": {"%s": {"Target": {"Service": {"Name": "authz"}}}}}}]
            """.formatted(kind))).isEmpty();
    }
}
