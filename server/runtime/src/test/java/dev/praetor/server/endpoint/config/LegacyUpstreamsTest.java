package dev.praetor.server.endpoint.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.central.ServiceConfigRequest;
import dev.praetor.model.central.ServiceConfigResponseCodec;
import dev.praetor.model.config.EntryReader;
import dev.praetor.model.config.batch.ConfigBatchRequest;
import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.protocol.ConfigMethods;
import dev.praetor.rpc.delivery.CallBodies;
import dev.praetor.server.TestServer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Agents before Consul 1.15 name their upstreams differently, and read their settings from another field. */
final class LegacyUpstreamsTest {

    private final TestServer server = new TestServer();

    @BeforeEach
    void write() {
        Map<String, Object> upstreams = Map.of(
                "Defaults",
                Map.of("EnvoyClusterJSON", "{}"),
                "Overrides",
                List.of(Map.of("Name", "db", "Peer", "east", "Protocol", "http")));
        for (Map<String, Object> entry : List.<Map<String, Object>>of(
                Map.of("Kind", "service-defaults", "Name", "db", "Protocol", "grpc"),
                Map.of("Kind", "service-defaults", "Name", "web", "UpstreamConfig", upstreams))) {
            server.call(ConfigMethods.APPLY, ConfigBatchRequest.upsert(EntryReader.read(entry)));
        }
    }

    @AfterEach
    void close() {
        server.close();
    }

    /** Sends a request through a follower, with the key that only agents of one version have. */
    private Map<?, ?> resolve(String mode, @Nullable List<?> upstreamIds, String versionKey) {
        MsgpackWriter out = new MsgpackWriter();
        out.mapHeader(4);
        out.key("Mode");
        out.string(mode);
        out.key("Name");
        out.string("web");
        out.key("UpstreamIDs");
        out.any(upstreamIds);
        out.key(versionKey);
        out.nullValue();
        Codec<ServiceConfigRequest> codec = ConfigMethods.RESOLVE_SERVICE_CONFIG.requestCodec();
        ServiceConfigRequest forwarded =
                CallBodies.decode(CallBodies.encode(CallBodies.decode(out.toByteArray(), codec), codec), codec);
        byte[] response = MsgpackWriter.encode(
                server.call(ConfigMethods.RESOLVE_SERVICE_CONFIG, forwarded), ServiceConfigResponseCodec.INSTANCE);
        return (Map<?, ?>) Objects.requireNonNull(new MsgpackReader(response).any());
    }

    private static Map<String, Object> upstream(String name, Map<String, String> config) {
        return Map.of("Upstream", Map.of("ID", name), "Config", config);
    }

    @Test
    void returnsTheSettingsOfLocalUpstreamsById() {
        Map<?, ?> response = resolve("", List.of(Map.of("ID", "db")), "Upstreams");

        assertThat(response.get("UpstreamConfigs")).isNull();
        assertThat(response.get("UpstreamIDConfigs"))
                .isEqualTo(List.of(
                        upstream("*", Map.of("envoy_cluster_json", "{}")),
                        upstream("db", Map.of("envoy_cluster_json", "{}", "protocol", "grpc"))));
    }

    @Test
    void tellsVersionsApartForATransparentProxyWithoutUpstreams() {
        Map<?, ?> old = resolve("transparent", null, "Upstreams");
        assertThat(old.get("UpstreamConfigs")).isNull();
        assertThat(old.get("UpstreamIDConfigs")).isEqualTo(List.of(upstream("*", Map.of("envoy_cluster_json", "{}"))));

        Map<?, ?> current = resolve("transparent", null, "UpstreamServiceNames");
        assertThat((List<?>) current.get("UpstreamConfigs")).hasSize(2);
        assertThat(current.containsKey("UpstreamIDConfigs")).isFalse();
    }
}
