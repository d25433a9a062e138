package dev.praetor.envoy.type;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.util.JsonFormat;
import dev.praetor.build.Seed;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.testing.Recordings;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EncoderTest {

    private static final String CLUSTER = ResourceType.CLUSTER.messageType();
    private static final long SEED = Seed.VALUE;
    private static final JsonFormat.TypeRegistry REGISTRY = JsonFormat.TypeRegistry.newBuilder()
            .add(EnvoyDescriptors.messages())
            .build();

    @Test
    void encodesRecordedResourcesAsProtobufDoes() throws IOException {
        Set<String> seen = new HashSet<>();
        for (String scenario : Recordings.names()) {
            for (Object proxy : Recordings.proxies(scenario).values()) {
                for (ResourceType type : ResourceType.values()) {
                    for (Map<String, Object> resource : Recordings.resources(proxy, type)) {
                        resource.remove("@type");
                        String json = Recordings.json(resource);
                        if (seen.add(json)) {
                            assertMatchesOracle(json, REGISTRY.find(type.messageType()));
                        }
                    }
                }
            }
        }
        assertThat(seen).hasSizeGreaterThan(150);
    }

    @Test
    void encodesRandomMessagesOfEveryTypeAsProtobufDoes() throws IOException {
        Random random = new Random(SEED);
        RandomMessages messages = new RandomMessages(random);
        JsonFormat.Printer camelCase =
                JsonFormat.printer().usingTypeRegistry(REGISTRY).omittingInsignificantWhitespace();
        JsonFormat.Printer snakeCase = camelCase.preservingProtoFieldNames();
        for (Descriptor type : EnvoyDescriptors.messages()) {
            if (!type.getFullName().startsWith("google.protobuf.")) {
                assertMatchesOracle(
                        (random.nextBoolean() ? camelCase : snakeCase).print(messages.message(type, 1)), type);
            }
        }
    }

    @Test
    void keepsNullInAFieldOfTypeValue() throws IOException {
        assertMatchesOracle(
                "{\"value\":null}",
                REGISTRY.find("envoy.extensions.filters.http.json_to_metadata.v3.JsonToMetadata.KeyValuePair"));
    }

    private static void assertMatchesOracle(String json, Descriptor type) throws IOException {
        DynamicMessage.Builder expected = DynamicMessage.newBuilder(type);
        JsonFormat.parser().usingTypeRegistry(REGISTRY).merge(json, expected);
        // Parsing also decodes, so this checks that the canonical tree loses nothing.
        byte[] actual = UserJson.parse("json", json, type.getFullName())
                .encode(type.getFullName())
                .bytes();
        assertThat(actual)
                .as("seed %d: %s %s", SEED, type.getFullName(), json)
                .isEqualTo(expected.build().toByteArray());
    }

    @Test
    void ignoresTheOrderOfFieldsAndMapKeys() {
        Map<String, Object> ascending = new TreeMap<>(Map.of("a", Map.of(), "b", Map.of()));
        Map<String, Object> descending = new TreeMap<>(ascending).reversed();
        assertThat(Message.of("name", "x")
                        .with("metadata.filter_metadata", ascending)
                        .encode(CLUSTER))
                .isEqualTo(Message.of("metadata.filterMetadata", descending)
                        .with("name", "x")
                        .encode(CLUSTER));
    }

    @Test
    void embedsEncodedMessages() {
        String tls = "envoy.extensions.transport_sockets.tls.v3.UpstreamTlsContext";
        Message context = Message.any(tls).with("sni", "web");
        Message socket = Message.of("typed_config", context);
        Encoded expected = Message.of("transport_socket", socket).encode(CLUSTER);

        assertThat(Message.of("transport_socket.typed_config", context.encode(tls))
                        .encode(CLUSTER))
                .isEqualTo(expected);
        assertThat(Message.of("transport_socket", socket.encode("envoy.config.core.v3.TransportSocket"))
                        .encode(CLUSTER))
                .isEqualTo(expected);
        assertThatThrownBy(() ->
                        Message.of("transport_socket", context.encode(tls)).encode(CLUSTER))
                .hasMessageStartingWith("transport_socket: expected the type envoy.config.core.v3.TransportSocket");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        {"nam": "x"}                                   | unknown field "nam" in envoy.config.cluster.v3.Cluster
        {"name": 1}                                    | name: expected a string, found 1
        {"connectTimeout": "5m"}                       | connectTimeout: "5m" is not a duration in seconds
        {"connect_timeout": "999999999999s"}           | connect_timeout: 999999999999 seconds exceed
        {"type": "static"}                             | type: "static" is not a value of
        {"type": "EDS", "cluster_type": {}}            | set only one of type and cluster_type
        {"lb_policy": 1, "lbPolicy": 1}                | set only one of lb_policy and lbPolicy
        {"health_checks": {}}                          | health_checks: expected a list, found an object
        {"health_checks": [{}, null]}                  | health_checks[1]: expected an object, found null
        {"health_checks": [{"healthy_threshold": -1}]} | health_checks[0].healthy_threshold: -1 is not an unsigned 32-bit integer
        {"max_requests_per_connection": 1.5}           | max_requests_per_connection: 1.5 is not an unsigned
        {"max_requests_per_connection": 1e999999999}   | max_requests_per_connection: 1e999999999 is not an unsigned
        {"max_requests_per_connection": 1e-999999999}  | max_requests_per_connection: 1e-999999999 is not an unsigned
        {"transport_socket": {"typed_config": {"a": 1}}} | transport_socket.typed_config: expected a type URL in "@type"
        {"typed_extension_protocol_options": {"k": {"@type": "x/y"}}} | typed_extension_protocol_options["k"]: unknown message type "y"
        {"@type": "x/envoy.config.listener.v3.Listener"} | expected the type envoy.config.cluster.v3.Cluster
        []                                             | expected an object, found a list
        {"name": }                                     | invalid character '}' looking for beginning of value (line 1, column 10)
        """)
    void explainsInvalidJson(String json, String message) {
        assertThatThrownBy(() -> UserJson.parse("envoy_cluster_json", json, CLUSTER))
                .isInstanceOf(EncodingException.class)
                .hasMessageStartingWith("invalid envoy_cluster_json: " + message);
    }

    @Test
    void keepsPrivateKeysOutOfErrorsAndText() {
        String type = "envoy.extensions.transport_sockets.tls.v3.TlsCertificate";
        for (String value :
                List.of("\"SECRET\"", "{\"inline_bytes\": \"SECRET!\"}", "{\"inline_string\": [\"SECRET\"]}")) {
            assertThatThrownBy(() -> UserJson.parse("json", "{\"private_key\": " + value + "}", type))
                    .hasMessageContaining("private_key")
                    .hasMessageNotContaining("SECRET");
        }
        assertThat(Message.of("tls_certificates", List.of(Message.of("private_key.inline_string", "SECRET")))
                        .toString())
                .doesNotContain("SECRET");
    }

    @Test
    void limitsDepthAndSize() {
        String deep = "{\"metadata\": {\"filter_metadata\": {\"a\": " + "{\"a\":".repeat(900) + "1" + "}".repeat(903);
        assertThatThrownBy(() -> UserJson.parse("json", deep, CLUSTER)).hasMessageEndingWith("the limit of 100");
        assertThatThrownBy(() -> UserJson.parse("json", " ".repeat(UserJson.MAX_BYTES) + "{}", CLUSTER))
                .hasMessageEndingWith("the limit of 1048576");
        assertThatThrownBy(
                        () -> Message.of("name", "x".repeat(Encoder.MAX_BYTES)).encode(CLUSTER))
                .hasMessage("name: the encoded message exceeds the limit of 33554432 bytes");
    }

    @Test
    void rejectsMutatedJsonOnlyWithEncodingErrors() {
        Random random = new Random(SEED);
        String original = Recordings.json(
                Recordings.resources(Recordings.proxies("access-logs-json").get("web"), ResourceType.LISTENER)
                        .getFirst());
        List<java.util.regex.MatchResult> tokens = Pattern.compile("\"[^\"]*\"|\\d+|\\{}")
                .matcher(original)
                .results()
                .toList();
        List<String> values = List.of(
                "null",
                "[]",
                "{}",
                "[null]",
                "-1",
                "1e400",
                "true",
                "\"\"",
                "\"@type\"",
                "\"value\"",
                "\"x/google.protobuf.Value\"",
                "\"x/google.protobuf.Any\"");
        int rejected = 0;
        for (int round = 0; round < 2_000; round++) {
            java.util.regex.MatchResult token = tokens.get(random.nextInt(tokens.size()));
            String value = random.nextBoolean()
                    ? values.get(random.nextInt(values.size()))
                    : tokens.get(random.nextInt(tokens.size())).group();
            try {
                UserJson.parse(
                        "json",
                        original.substring(0, token.start()) + value + original.substring(token.end()),
                        ResourceType.LISTENER.messageType());
            } catch (EncodingException e) {
                rejected++;
            }
        }
        assertThat(rejected).as("seed %d", SEED).isBetween(100, 1_999);
    }
}
