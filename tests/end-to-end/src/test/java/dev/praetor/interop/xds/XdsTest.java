package dev.praetor.interop.xds;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.protobuf.MessageReader;
import dev.praetor.base.protobuf.MessageWriter;
import dev.praetor.build.Ports;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.TestAgent;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tests permissions, errors and status of a server's xDS and dataplane services, without Envoy. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class XdsTest {

    private static final String ROOT = "11111111-1111-1111-1111-111111111111";
    private static final String ADS = "envoy.service.discovery.v3.AggregatedDiscoveryService/";
    private static final String DATAPLANE = "hashicorp.consul.dataplane.DataplaneService/";
    private static final String CLUSTER = "type.googleapis.com/envoy.config.cluster.v3.Cluster";
    private static final String LISTENER = "type.googleapis.com/envoy.config.listener.v3.Listener";

    private TestAgent agent;
    private ManagedChannel channel;
    private Path reloadable;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        reloadable = Files.writeString(directory.resolve("reloadable.hcl"), "");
        int port = Ports.free(1).getFirst();
        agent = TestAgent.launch(
                Executable.path(),
                directory,
                List.of(
                        "-dev",
                        "-config-file=" + reloadable,
                        "-grpc-port=" + port,
                        "-hcl=acl { enabled = true default_policy = \"deny\" tokens { initial_management = \"%s\" agent = \"%s\" } }"
                                .formatted(ROOT, ROOT)));
        eventually(
                () -> assertThat(agent.get("/v1/acl/token/self?token=" + ROOT).statusCode())
                        .isEqualTo(200));
        channel = Grpc.newChannelBuilderForAddress("127.0.0.1", port, InsecureChannelCredentials.create())
                .build();
    }

    @AfterAll
    void stop() {
        channel.shutdownNow();
        agent.close();
    }

    private static void eventually(Runnable assertion) {
        Awaitility.await().atMost(Duration.ofSeconds(60)).ignoreExceptions().untilAsserted(assertion::run);
    }

    private void put(String path, String token, String body) {
        HttpResponse<String> response = agent.put(path + "?token=" + token, body);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    private static String accessorOf(String secret) {
        return UUID.nameUUIDFromBytes(secret.getBytes(ISO_8859_1)).toString();
    }

    private String tokenFor(String service) {
        String secret = UUID.randomUUID().toString();
        put("/v1/acl/token", ROOT, """
            {"AccessorID": "%s", "SecretID": "%s", "ServiceIdentities": [{"ServiceName": "%s"}]}
            """.formatted(accessorOf(secret), secret, service));
        return secret;
    }

    private void deleteToken(String secret) {
        assertThat(agent.delete("/v1/acl/token/" + accessorOf(secret) + "?token=" + ROOT)
                        .statusCode())
                .isEqualTo(200);
    }

    private void registerInCatalog(String service) {
        registerInCatalog(service, 21000);
    }

    private void registerInCatalog(String service, int port) {
        put("/v1/catalog/register", ROOT, """
            {"Node": "remote", "Address": "127.0.0.2", "Service": {"Kind": "connect-proxy", "Service": "%s-sidecar-proxy",
             "Port": %d, "Proxy": {"DestinationServiceName": "%s", "Config": {"own_key": "own_value"}}}}
            """.formatted(service, port, service));
    }

    private void deny(String source, String destination) {
        put("/v1/config", ROOT, """
            {"Kind": "service-intentions", "Name": "%s", "Sources": [{"Name": "*", "Action": "allow"}, {"Name": "%s", "Action": "deny"}]}
            """.formatted(destination, source));
    }

    private String statuses(String service, String token) {
        return agent.get("/v1/praetor/connect/proxies?service=" + service + "&token=" + token)
                .body();
    }

    private RawCall subscribe(String node, String service, String token, String type) {
        return new RawCall(channel, ADS + "DeltaAggregatedResources", token)
                .send(new MessageWriter()
                        .message(
                                1,
                                "",
                                (out, _) -> out.string(1, service + "-sidecar-proxy")
                                        .message(
                                                3,
                                                "",
                                                (struct, _) -> struct.message(
                                                        1,
                                                        "",
                                                        (entry, _) -> entry.string(1, "node_name")
                                                                .message(
                                                                        2,
                                                                        node,
                                                                        (value, name) -> value.string(3, name))))
                                        .bytes(1000, new byte[50_000]))
                        .string(2, type));
    }

    /** Acknowledges or rejects the next listener response, and returns its bytes as text. */
    private static String nextListeners(RawCall call, @Nullable String error) throws InterruptedException {
        byte[] response = call.next();
        MessageWriter reply = new MessageWriter().string(2, LISTENER);
        MessageReader in = MessageReader.unmetered(response);
        for (int field = in.next(); field != 0; field = in.next()) {
            if (field == 5) {
                reply.string(6, in.string());
            }
        }
        call.send(error == null ? reply : reply.message(7, error, (status, text) -> status.string(2, text)));
        return new String(response, ISO_8859_1);
    }

    @Test
    void servesACatalogProxyOnceItIsRegisteredAndReportsItsStatus() throws InterruptedException {
        String token = tokenFor("late");
        try (RawCall call = subscribe("remote", "late", token, LISTENER)) {
            eventually(
                    () -> assertThat(statuses("", ROOT)).contains("waiting for the registration of proxy \\\"late-"));
            registerInCatalog("late");
            assertThat(nextListeners(call, null)).contains("public_listener:", "PRIVATE KEY");
            eventually(() -> assertThat(statuses("late", token)).contains("synced"));
            assertThat(statuses("", "").strip()).isEqualTo("[]");

            deny("mallory", "late");
            assertThat(nextListeners(call, "no such filter")).contains("svc/mallory");
            eventually(() -> assertThat(statuses("late", token)).contains("rejected", "no such filter"));
        }
        eventually(() -> assertThat(statuses("late", ROOT).strip()).isEqualTo("[]"));
    }

    @Test
    void limitsTheRateOfUpdatesButNotOfNewStreamsOrIntentions() throws IOException, InterruptedException {
        registerInCatalog("limited");
        try (RawCall first = subscribe("remote", "limited", ROOT, LISTENER);
                RawCall second = subscribe("remote", "limited", ROOT, LISTENER)) {
            nextListeners(first, null);
            nextListeners(second, null);
            eventually(() -> assertThat(statuses("limited", ROOT)).doesNotContain("syncing", "waiting"));
            reload("xds { update_max_per_second = 0.0001 }");
            registerInCatalog("limited", 21001);
            eventually(
                    () -> assertThat(first.hasMessage() || second.hasMessage()).isTrue());
            try (RawCall third = subscribe("remote", "limited", ROOT, LISTENER)) {
                assertThat(nextListeners(third, null)).contains(":21001");
            }
            assertThat(first.hasMessage()).isNotEqualTo(second.hasMessage());

            nextListeners(first.hasMessage() ? first : second, null);
            deny("mallory", "limited");
            assertThat(nextListeners(first, null)).contains("svc/mallory");
            assertThat(nextListeners(second, null)).contains("svc/mallory");

            eventually(() -> assertThat(statuses("limited", ROOT)).doesNotContain("syncing"));
            registerInCatalog("limited", 21002);
            eventually(() -> assertThat(statuses("limited", ROOT)).contains("syncing"));
            reload("");
            assertThat(nextListeners(first, null)).contains(":21002");
            assertThat(nextListeners(second, null)).contains(":21002");
        } finally {
            reload("");
        }
    }

    @Test
    void closesADeregisteredProxyWhenItsIntentionsChange() throws InterruptedException {
        registerInCatalog("gone");
        try (RawCall call = subscribe("remote", "gone", tokenFor("gone"), LISTENER)) {
            nextListeners(call, null);
            put("/v1/catalog/deregister", ROOT, "{\"Node\": \"remote\", \"ServiceID\": \"gone-sidecar-proxy\"}");
            eventually(() -> assertThat(statuses("gone", ROOT)).contains("waiting for the registration"));
            assertThat(call.hasMessage()).isFalse();

            deny("mallory", "gone");
            assertThat(nextListeners(call, null))
                    .as("a removal")
                    .contains("public_listener:")
                    .doesNotContain("tcp_proxy");
            registerInCatalog("gone");
            assertThat(nextListeners(call, null)).contains("svc/mallory");
        }
    }

    private void reload(String settings) throws IOException {
        Files.writeString(reloadable, settings);
        put("/v1/agent/reload", ROOT, "");
    }

    @Test
    void rejectsTokensWithoutWritePermission() {
        registerInCatalog("guarded");
        RawCall other = subscribe("remote", "guarded", tokenFor("other"), CLUSTER);
        assertThat(other.end()).startsWith("PERMISSION_DENIED").contains("'service:write' on \"guarded\"");
        assertThat(other.hasMessage()).isFalse();
        assertThat(subscribe("remote", "guarded", "", CLUSTER).end()).startsWith("PERMISSION_DENIED");
        assertThat(subscribe("remote", "guarded", UUID.randomUUID().toString(), CLUSTER)
                        .end())
                .isEqualTo("UNAUTHENTICATED: ACL not found");
    }

    @Test
    void deletingATokenEndsOnlyItsOwnStream() throws InterruptedException {
        registerInCatalog("shared");
        String deleted = tokenFor("shared");
        RawCall first = subscribe("remote", "shared", deleted, LISTENER);
        nextListeners(first, null);
        try (RawCall second = subscribe("remote", "shared", tokenFor("shared"), LISTENER)) {
            nextListeners(second, null);
            deleteToken(deleted);
            deny("mallory", "shared");

            assertThat(first.end()).isEqualTo("UNAUTHENTICATED: ACL not found");
            assertThat(first.hasMessage()).isFalse();
            assertThat(nextListeners(second, null)).contains("svc/mallory");
        }
    }

    @Test
    void fallsBackToTheStreamsTokenWhenTheRegistrationsIsDeleted() throws InterruptedException {
        String registrar = tokenFor("local");
        put("/v1/agent/service/register", registrar, """
            {"Name": "local", "Port": 8080, "Connect": {"SidecarService": {"Check": {"TTL": "1h"}}}}
            """);
        assertThat(statuses("local", ROOT)).contains("disconnected");
        try (RawCall call = subscribe("", "local", tokenFor("local"), LISTENER)) {
            nextListeners(call, null);
            deleteToken(registrar);
            deny("mallory", "local");
            assertThat(nextListeners(call, null)).contains("svc/mallory");
            eventually(() -> assertThat(statuses("local", ROOT)).contains("synced"));
        }
    }

    @Test
    void sendsATerminatingGatewayOnlyTheKeysThatItsStreamMayRead() throws InterruptedException {
        put("/v1/config", ROOT, """
            {"Kind": "terminating-gateway", "Name": "egress", "Services": [{"Name": "egress-sidecar-proxy"}, {"Name": "bank"}]}
            """);
        put("/v1/agent/service/register", ROOT, """
            {"Kind": "terminating-gateway", "ID": "egress-sidecar-proxy", "Name": "egress", "Port": 8443}
            """);
        // A service identity also grants write access to the name of the service's sidecar.
        try (RawCall call = subscribe("", "egress", tokenFor("egress"), LISTENER)) {
            eventually(() ->
                    assertThat(statuses("egress", ROOT)).contains("failed to read the leaf certificate of \\\"bank"));
            assertThat(nextListeners(call, null))
                    .contains("egress-sidecar-proxy.default.dc1")
                    .doesNotContain("bank.default.dc1");
        }
    }

    @Test
    void doesNotAdvertiseATlsPortWithoutACertificate(@TempDir Path directory) {
        List<Integer> ports = Ports.free(2);
        try (TestAgent dev = TestAgent.launch(
                Executable.path(),
                directory,
                List.of("-dev", "-grpc-port=" + ports.get(0), "-grpc-tls-port=" + ports.get(1)))) {
            eventually(() -> assertThat(dev.get("/v1/agent/self").body().replaceAll("\\s", ""))
                    .contains("\"Ports\":{\"Plaintext\":" + ports.get(0) + ",\"TLS\":-1}"));
        }
    }

    @Test
    void rejectsUnsupportedClients() {
        assertThat(new RawCall(channel, ADS + "StreamAggregatedResources", ROOT).end())
                .startsWith("UNKNOWN: not implemented");
        assertThat(subscribe("", "web", ROOT, "").end()).isEqualTo("INVALID_ARGUMENT: type URL is required for ADS");
        MessageWriter old = new MessageWriter()
                .message(
                        1,
                        "",
                        (node, _) -> node.string(6, "envoy")
                                .message(
                                        8,
                                        "",
                                        (build, _) -> build.message(
                                                1,
                                                "",
                                                (version, _) ->
                                                        version.number(1, 1).number(2, 30))))
                .string(2, CLUSTER);
        assertThat(new RawCall(channel, ADS + "DeltaAggregatedResources", ROOT)
                        .send(old)
                        .end())
                .isEqualTo("INVALID_ARGUMENT: Envoy 1.30.0 is too old and is not supported by Consul");
    }

    private RawCall bootstrapParams(String node, String proxyId, String token) {
        return new RawCall(channel, DATAPLANE + "GetEnvoyBootstrapParams", token)
                .send(new MessageWriter().string(2, node).string(6, proxyId))
                .finish();
    }

    @Test
    void servesBootstrapParamsWithCentralConfiguration() throws InterruptedException {
        registerInCatalog("dp");
        put("/v1/config", ROOT, "{\"Kind\": \"service-defaults\", \"Name\": \"dp\", \"Protocol\": \"http2\"}");
        Map<Integer, String> fields = new HashMap<>();
        MessageReader in = MessageReader.unmetered(
                bootstrapParams("remote", "dp-sidecar-proxy", tokenFor("dp")).next());
        for (int field = in.next(); field != 0; field = in.next()) {
            fields.put(field, in.string());
        }
        assertThat(fields.remove(6)).contains("own_value", "http2");
        assertThat(fields).isEqualTo(Map.of(2, "dp", 3, "default", 4, "default", 5, "dc1", 8, "remote", 10, "dp"));

        assertThat(bootstrapParams("remote", "dp-sidecar-proxy", "").end())
                .startsWith("PERMISSION_DENIED")
                .contains("'service:read' on \"dp-sidecar-proxy\"");
        assertThat(bootstrapParams("remote", "nope", ROOT).end()).isEqualTo("NOT_FOUND: Service not found");
        assertThat(bootstrapParams("nope", "nope", ROOT).end()).isEqualTo("NOT_FOUND: node not found");
        assertThat(bootstrapParams("", "nope", ROOT).end()).startsWith("INVALID_ARGUMENT: Node ID or name required");
    }

    @Test
    void listsDataplaneFeaturesForAnyToken() throws InterruptedException {
        String method = DATAPLANE + "GetSupportedDataplaneFeatures";
        assertThat(new RawCall(channel, method, tokenFor("any"))
                        .send(new MessageWriter())
                        .finish()
                        .next())
                .asHexString()
                .isEqualTo("0A04080110010A04080210010A04080310010A020804");
        assertThat(new RawCall(channel, method, "")
                        .send(new MessageWriter())
                        .finish()
                        .end())
                .startsWith("UNAUTHENTICATED: An ACL token must be provided");
    }
}
