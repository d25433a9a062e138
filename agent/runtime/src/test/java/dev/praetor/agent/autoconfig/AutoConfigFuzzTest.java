package dev.praetor.agent.autoconfig;

import static dev.praetor.agent.autoconfig.AutoConfigProto.REQUEST;
import static dev.praetor.agent.autoconfig.AutoConfigProto.RESPONSE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.base.json.JsonSyntaxException;
import dev.praetor.base.json.JsonTree;
import dev.praetor.base.protobuf.BadMessageException;
import dev.praetor.build.Seed;
import dev.praetor.grpc.proto.MessageType;
import dev.praetor.grpc.proto.ProtoJson;
import dev.praetor.protocol.RpcException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Damaged messages and files are either rejected with the documented exception, or usable. */
final class AutoConfigFuzzTest {

    private static final int ROUNDS = 5_000;
    private static final EnrollmentServers NO_SERVERS = new EnrollmentServers(List.of(), "8300", true);
    private static final byte[] FILE = """
        {"Config": {"Datacenter": "dc1", "NodeName": "n", "ACL": {"Enabled": true, "Tokens": {"Agent": "secret"}},
          "Gossip": {"Encryption": {"Key": "secret", "VerifyIncoming": true}, "RetryJoinLAN": ["127.0.0.1:8301"]},
          "TLS": {"VerifyServerHostname": true, "MinVersion": "tls12"}},
         "CARoots": {"TrustDomain": "t.consul", "QueryMeta": {"Index": "7"}, "Roots": [{"ID": "r", "Active": true,
          "SerialNumber": "18446744073709551615", "NotAfter": "2036-01-01T00:00:00Z", "PrivateKeyBits": 256,
          "IntermediateCerts": ["a", "b"]}]},
         "Certificate": {"CertPEM": "c", "PrivateKeyPEM": "secret", "ValidBefore": "2030-01-01T00:00:00Z"},
         "ExtraCACertificates": ["x"], "Unknown": 1}
        """.getBytes(UTF_8);

    private final Random random = new Random(Seed.VALUE);

    private static AutoConfigResponse parse(byte[] json) {
        return ProtoJson.fromTree(RESPONSE, JsonTree.parse(json) instanceof Map<?, ?> object ? object : Map.of());
    }

    private byte[] mutate(byte[] original) {
        byte[] bytes =
                Arrays.copyOf(original, random.nextInt(8) == 0 ? 1 + random.nextInt(original.length) : original.length);
        for (int count = 1 + random.nextInt(3); count > 0; count--) {
            bytes[random.nextInt(bytes.length)] =
                    random.nextBoolean() ? (byte) random.nextInt() : original[random.nextInt(original.length)];
        }
        return bytes;
    }

    private <T> void fuzz(MessageType<T> type, T seed, Consumer<T> use) {
        byte[] encoded = type.encode(seed);
        int rejected = 0;
        for (int round = 0; round < ROUNDS; round++) {
            try {
                T message = AutoConfigProto.decode(type, Bytes.wrap(mutate(encoded)));
                assertThat(type.decode(type.encode(message))).isEqualTo(message);
                use.accept(message);
            } catch (RpcException e) {
                assertThat(e).hasMessageStartingWith("malformed auto-config message");
                rejected++;
            }
        }
        assertThat(rejected).isStrictlyBetween(0, ROUNDS);
    }

    private static void use(AutoConfigResponse response) {
        assertThat(JsonTree.parse(response.configFile(NO_SERVERS))).isInstanceOf(Map.class);
        assertThat(response.certificates().connectCaRoots().all())
                .isEqualTo(response.caRoots().roots());
        assertThat(ProtoJson.fromTree(RESPONSE, ProtoJson.toTree(RESPONSE, response)))
                .isEqualTo(response);
    }

    @Test
    void readsTheFileFormat() {
        AutoConfigResponse response = parse(FILE);
        assertThat(response.caRoots().roots().getFirst().serialNumber()).isEqualTo(-1);
        assertThat(response.caRoots().roots().getFirst().privateKeyBits()).isEqualTo(256);
        assertThat(new String(response.configFile(NO_SERVERS), UTF_8))
                .contains("\"agent\":\"secret\"", "\"encrypt_verify_outgoing\":false", "\"TLSv1_2\"");
        assertThat(response.toString()).doesNotContain("secret");
    }

    @Test
    void serversCanSendOnlyPlainJoinAddresses() {
        AutoConfigResponse response = parse("""
            {"Config": {"Gossip": {"RetryJoinLAN": ["exec=/bin/true", " exec=true", "10.0.0.1:8301",
              "{{ print `exec` `=true` }}", "provider=k8s kubeconfig=/tmp/plugin", "[fd00::1]:8301"]}}}
            """.getBytes(UTF_8));

        assertThat(new String(response.configFile(NO_SERVERS), UTF_8))
                .contains("\"retry_join\":[\"10.0.0.1:8301\",\"[fd00::1]:8301\"]");
    }

    @Test
    void theConfiguredServersAreJoinedOnTheGossipPort() {
        var configured = new EnrollmentServers(
                List.of("servers.test", "127.0.0.1:9300", "[fd00::1]:8300", "fd00::2", "exec=/bin/servers"),
                "8300",
                true);

        assertThat(parse(FILE).config().gossip().joinEntries(configured))
                .containsExactly(
                        "127.0.0.1:8301", "servers.test:8301", "[fd00::1]:8301", "[fd00::2]:8301", "exec=/bin/servers");
        assertThat(new AutoConfigResponse.Gossip(null, List.of()).joinEntries(configured))
                .containsExactly("servers.test", "127.0.0.1", "fd00::1", "fd00::2", "exec=/bin/servers");
    }

    @Test
    void requests() {
        fuzz(REQUEST, new AutoConfigProto.Request("dc1", "node", "", "a.b.c", "csr", "default"), _ -> {});
    }

    @Test
    void responses() {
        fuzz(RESPONSE, parse(FILE), AutoConfigFuzzTest::use);
    }

    @Test
    void files() {
        int rejected = 0;
        for (int round = 0; round < ROUNDS; round++) {
            try {
                use(parse(mutate(FILE)));
            } catch (JsonSyntaxException | BadMessageException e) {
                rejected++;
            }
        }
        assertThat(rejected).isStrictlyBetween(0, ROUNDS);
    }
}
