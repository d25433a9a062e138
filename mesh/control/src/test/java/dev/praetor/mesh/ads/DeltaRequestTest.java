package dev.praetor.mesh.ads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.protobuf.BadMessageException;
import dev.praetor.build.Seed;
import dev.praetor.envoy.type.Message;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Encodes requests with the type table, which comes from Envoy's own definitions. */
final class DeltaRequestTest {

    private static final long SEED = Seed.VALUE;

    private static final Message REQUEST = Message.of("node.id", "web-proxy")
            .with("node.metadata", Map.of("namespace", "default", "node_name", "n1", "other", 3))
            .with("node.user_agent_name", "envoy")
            .with(
                    "node.user_agent_build_version.version",
                    Message.of("major_number", 1).with("minor_number", 36).with("patch", 2))
            .with("node.user_agent_build_version.metadata", Map.of("ssl.version", "BoringSSL"))
            .with("node.extensions", List.of(Message.of("name", "envoy.filters.http.router")))
            .with("type_url", "type")
            .with("resource_names_subscribe", List.of("a", "b"))
            .with("resource_names_unsubscribe", List.of("c"))
            .with("initial_resource_versions", Map.of("a", "1"))
            .with("response_nonce", "00000001")
            .with("error_detail.message", "broken");

    private static byte[] encode(Message request) {
        ByteBuffer buffer = request.encode("envoy.service.discovery.v3.DeltaDiscoveryRequest")
                .buffer();
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return bytes;
    }

    @Test
    void decodesEveryField() {
        EnvoyNode node = new EnvoyNode("web-proxy", "n1", new EnvoyNode.Version(1, 36, 2, true));
        assertThat(DeltaRequest.decode(encode(REQUEST), true))
                .isEqualTo(new DeltaRequest(
                        node, "type", List.of("a", "b"), List.of("c"), Map.of("a", "1"), "00000001", "broken"));
        assertThat(DeltaRequest.decode(encode(REQUEST), false).node()).isNull();
    }

    @ParameterizedTest
    @CsvSource({
        "35, BoringSSL, false",
        "36, BoringSSL, true",
        "39, BoringSSL, true",
        "99, BoringSSL, false",
        "39, BoringSSL-FIPS, false",
        "39, OpenSSL, false"
    })
    void expectsPostQuantumSupportOnlyFromTestedBuilds(int minor, String library, boolean expected) {
        Message request = REQUEST.with("node.user_agent_build_version.version.minor_number", minor)
                .with("node.user_agent_build_version.metadata", Map.of("ssl.version", library));
        assertThat(DeltaRequest.decode(encode(request), true).node()).returns(expected, EnvoyNode::supportsPostQuantum);
    }

    @Test
    void removesPrivateKeysFromErrors() {
        String quoted = "inline_string: \"-----BEGIN EC PRIVATE KEY-----\\nc2VjcmV0\\n-----END EC PRIVATE KEY-----\"";
        for (int padding : List.of(0, 1995)) {
            Message request = REQUEST.with("error_detail.message", "x".repeat(padding) + quoted);
            assertThat(DeltaRequest.decode(encode(request), false).error())
                    .contains("[redacted]")
                    .doesNotContain("c2V");
        }
    }

    @Test
    void limitsTheNumberOfNames() {
        byte[] request =
                encode(Message.of("resource_names_subscribe", Collections.nCopies(DeltaRequest.MAX_NAMES + 1, "a")));
        assertThatThrownBy(() -> DeltaRequest.decode(request, true))
                .hasMessageContaining("more than 100000 resource names");
    }

    @Test
    void damagedRequestsDecodeOrFailCleanly() {
        Random random = new Random(SEED);
        byte[] valid = encode(REQUEST);
        int rejected = 0;
        int rounds = 20_000;
        for (int round = 0; round < rounds; round++) {
            byte[] damaged =
                    Arrays.copyOf(valid, random.nextInt(4) == 0 ? 1 + random.nextInt(valid.length) : valid.length);
            for (int changes = random.nextInt(3); changes >= 0; changes--) {
                damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            }
            try {
                DeltaRequest.decode(damaged, true);
            } catch (BadMessageException expected) {
                rejected++;
            }
        }
        assertThat(rejected).isStrictlyBetween(0, rounds);
    }
}
