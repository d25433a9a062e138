package dev.praetor.interop.xds;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.praetor.base.json.JsonTree;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.xds.TestMesh.Node;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends requests through sidecars and an API gateway that are set up as by the controllers of Consul's Helm chart 2.0.3:
 * in the catalog of a node without an agent, each with the token of its own login. A JWT auth method replaces that of
 * Kubernetes.
 */
@Tag("slow")
@Tag("soak")
final class HelmChartTrafficTest {
    private static final String ROOT = "11111111-1111-1111-1111-111111111111";
    private static final String NODE = "worker-virtual";

    /** Starts the proxy of a pod. */
    private interface Launcher {
        void start(String proxyId, String bearerToken, int adminPort) throws IOException;
    }

    private final TestMesh mesh;
    private final Path directory;
    private final KeyPair issuer;

    HelmChartTrafficTest(@TempDir Path directory) throws GeneralSecurityException {
        mesh = new TestMesh(directory);
        this.directory = directory;
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        issuer = generator.generateKeyPair();
    }

    @AfterEach
    void stop() {
        mesh.close();
    }

    @Test
    void carriesRequestsThroughEnvoy() throws Exception {
        Node server = startServer();
        carriesRequests(server, (proxyId, bearerToken, adminPort) -> {
            String login = KeyedCluster.json(Map.of("AuthMethod", "pods", "BearerToken", bearerToken));
            String token = field(server.agent().post("/v1/acl/login", login), "SecretID");
            mesh.startEnvoy(server, adminPort, "-node-name=" + NODE, "-proxy-id=" + proxyId, "-token=" + token);
        });
    }

    @Test
    void carriesRequestsThroughConsulDataplane() throws Exception {
        String dataplane = System.getenv().getOrDefault("DATAPLANE_BINARY", "");
        assumeTrue(!dataplane.isEmpty(), "set DATAPLANE_BINARY to the path of consul-dataplane");
        Node server = startServer();
        Map<String, Process> pods = new HashMap<>();
        carriesRequests(
                server,
                (proxyId, bearerToken, adminPort) -> pods.put(
                        proxyId,
                        mesh.startDataplane(
                                dataplane,
                                server,
                                adminPort,
                                "-service-node-name=" + NODE,
                                "-proxy-service-id=" + proxyId,
                                "-credential-type=login",
                                "-login-auth-method=pods",
                                "-login-bearer-token-path="
                                        + Files.writeString(directory.resolve(proxyId + ".jwt"), bearerToken),
                                "-login-meta=pod=default/" + proxyId)));

        assertThat(get(server, "/v1/acl/tokens").body()).contains("default/edge-0");
        pods.get("edge-0").destroy();
        TestMesh.eventually(() -> assertThat(get(server, "/v1/acl/tokens").body())
                .contains("default/web-0")
                .doesNotContain("default/edge-0"));
    }

    private void carriesRequests(Node server, Launcher launcher) throws Exception {
        int application = mesh.startApplication();
        int upstream = mesh.freePort();
        int listener = mesh.freePort();
        int shop = mesh.freePort();
        int shopAdmin = mesh.freePort();
        configure(server, """
            {"Kind": "proxy-defaults", "Name": "global", "Config": {"protocol": "http"}}
            {"Kind": "mesh", "TLS": {"Incoming": {"TLSMinVersion": "TLSv1_3"}}}
            {"Kind": "service-intentions", "Name": "shop", "Sources": [{"Name": "web", "Action": "allow"}, {"Name": "edge", "Action": "allow"}]}
            {"Kind": "api-gateway", "Name": "edge", "TLS": {"Enabled": false}, "Meta": {"k8s-name": "edge", "k8s-namespace": "default"}, \
             "Listeners": [{"Name": "http", "Hostname": "", "Port": %d, "Protocol": "http", "TLS": {"Certificates": null}}], \
             "Status": {"Conditions": null}, "CreateIndex": 0, "ModifyIndex": 0}
            """.formatted(listener));
        route(server, 100, 0);
        registerPod(server, "shop", application, shop, "");
        // This proxy never starts, so a request that is sent to it fails.
        registerPod(server, "canary", application, mesh.freePort(), "");
        registerPod(server, "web", application, mesh.freePort(), """
            {"DestinationType": "service", "DestinationName": "shop", "LocalBindPort": %d, "MeshGateway": {}}\
            """.formatted(upstream));
        register(server, "edge-0", """
            "Kind": "api-gateway", "Service": "edge", "Port": 0\
            """);
        launcher.start("shop-0-sidecar-proxy", bearerToken("shop"), shopAdmin);
        launcher.start("web-0-sidecar-proxy", bearerToken("web"), mesh.freePort());
        launcher.start("edge-0", bearerToken("edge"), mesh.freePort());

        mesh.awaitStatus(upstream, "/", 200);
        mesh.awaitStatus(listener, "/v1", 200);
        assertThat(mesh.get(listener, "/v2").statusCode()).isEqualTo(404);
        // If the weight 0 became 1, the canary would get one of these with a probability of 99%.
        for (int i = 0; i < 500; i++) {
            assertThat(mesh.get(listener, "/v1/a").headers().firstValue("X-Path"))
                    .contains("/a");
        }
        route(server, 0, 100);
        mesh.awaitStatus(listener, "/v1/a", 503);

        assertThat(mesh.get(shopAdmin, "/stats?filter=ssl.curves").body())
                .contains(".ssl.curves.X25519MLKEM768: ")
                .hasLineCount(1);
        assertAcceptsClassicCurves(server, shop);

        configure(server, """
            {"Kind": "service-intentions", "Name": "shop", "Sources": [{"Name": "edge", "Action": "allow"}]}
            """);
        mesh.awaitStatus(upstream, "/", 403);
    }

    /** Calls a sidecar as older proxies and applications with their own TLS would. */
    private void assertAcceptsClassicCurves(Node server, int port) throws IOException {
        HttpResponse<String> leaf = get(server, "/v1/agent/connect/ca/leaf/web");
        Files.writeString(directory.resolve("web.pem"), field(leaf, "CertPEM") + field(leaf, "PrivateKeyPEM"));
        for (String curve : List.of("X25519", "P-256")) {
            String command = "curl -sSik -m 10 --noproxy * --http1.1 --cert web.pem --curves %s https://127.0.0.1:%d/"
                    .formatted(curve, port);
            assertThat(ExternalProgram.run(directory, Map.of(), command.split(" ", -1)))
                    .startsWith("HTTP/1.1 200");
        }
    }

    private Node startServer() {
        Node server = mesh.startAgent(
                Executable.path(),
                "server",
                "-dev",
                "-hcl=acl { enabled = true default_policy = \"deny\" tokens { initial_management = \"%s\" agent = \"%s\" } }"
                        .formatted(ROOT, ROOT));
        String key = "-----BEGIN PUBLIC KEY-----\n"
                + Base64.getMimeEncoder().encodeToString(issuer.getPublic().getEncoded())
                + "\n-----END PUBLIC KEY-----\n";
        put(server, "/v1/acl/auth-method", """
            {"Name": "pods", "Type": "jwt",
             "Config": {"JWTValidationPubKeys": [%s], "JWTSupportedAlgs": ["ES256"], "ClaimMappings": {"sub": "account"}}}
            """.formatted(KeyedCluster.json(key)));
        put(server, "/v1/acl/policy", KeyedCluster.json(Map.of("Name", "edge", "Rules", """
            mesh = "read"
            node_prefix "" { policy = "read" }
            service_prefix "" { policy = "read" }
            service "edge" { policy = "write" }
            """)));
        put(server, "/v1/acl/role", """
            {"Name": "edge", "Policies": [{"Name": "edge"}]}
            """);
        """
        {"AuthMethod": "pods", "Selector": "value.account != edge", "BindType": "service", "BindName": "${value.account}"}
        {"AuthMethod": "pods", "Selector": "value.account == edge", "BindType": "role", "BindName": "edge"}
        """.lines().forEach(rule -> put(server, "/v1/acl/binding-rule", rule));
        return server;
    }

    private String bearerToken(String account) throws GeneralSecurityException {
        long now = Instant.now().getEpochSecond();
        Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
        String signed = Stream.of(Map.of("alg", "ES256"), Map.of("sub", account, "iat", now, "exp", now + 3600))
                .map(part -> base64.encodeToString(KeyedCluster.json(part).getBytes(UTF_8)))
                .collect(Collectors.joining("."));
        Signature signature = Signature.getInstance("SHA256withECDSAinP1363Format");
        signature.initSign(issuer.getPrivate());
        signature.update(signed.getBytes(UTF_8));
        return signed + "." + base64.encodeToString(signature.sign());
    }

    private static void route(Node server, int shopWeight, int canaryWeight) {
        String filters = """
            "Filters": {"Headers": [], "URLRewrite": %s, "RetryFilter": null, "TimeoutFilter": null, "JWT": null,
                        "ExtProc": null, "ExtAuthz": null},
            "ResponseFilters": {"Headers": []}
            """;
        String none = filters.formatted("null");
        put(server, "/v1/config", """
            {"Kind": "http-route", "Name": "shop", "Parents": [{"Kind": "api-gateway", "Name": "edge", "SectionName": ""}],
             "Rules": [{%s,
                        "Matches": [{"Headers": [], "Method": "", "Path": {"Match": "prefix", "Value": "/v1"}, "Query": []}],
                        "Services": [{"Name": "shop", "Weight": %d, %s}, {"Name": "canary", "Weight": %d, %s}]}],
             "Hostnames": [], "Meta": {"k8s-name": "shop", "k8s-namespace": "default"},
             "CreateIndex": 0, "ModifyIndex": 0, "Status": {"Conditions": null}}
            """.formatted(
                        filters.formatted("{\"Path\": \"/\"}"), shopWeight, none, canaryWeight, none));
    }

    private static void registerPod(Node server, String service, int port, int proxyPort, String upstreams) {
        register(server, service + "-0", """
            "Service": "%s", "Port": %d\
            """.formatted(service, port));
        register(server, service + "-0-sidecar-proxy", """
            "Kind": "connect-proxy", "Service": "%1$s-sidecar-proxy", "Port": %2$d,
            "Proxy": {"DestinationServiceName": "%1$s", "DestinationServiceID": "%1$s-0", "LocalServiceAddress": "127.0.0.1",
                      "LocalServicePort": %3$d, "Upstreams": [%4$s], "MeshGateway": {}, "Expose": {}}\
            """.formatted(service, proxyPort, port, upstreams));
    }

    private static void register(Node server, String id, String fields) {
        put(server, "/v1/catalog/register", """
            {"ID": "", "Node": "%1$s", "Address": "127.0.0.2", "TaggedAddresses": null, "NodeMeta": {"synthetic-node": "true"},
             "Datacenter": "", "Checks": null, "SkipNodeUpdate": true,
             "Service": {"ID": "%2$s", %3$s, "Address": "127.0.0.1", "Tags": null, "Weights": {"Passing": 0, "Warning": 0},
                         "Meta": {"k8s-namespace": "default", "synthetic-node": "true"}, "EnableTagOverride": false},
             "Check": {"Node": "", "CheckID": "default/%2$s", "Name": "Kubernetes Readiness Check", "Status": "passing",
                       "ServiceID": "%2$s", "Type": "kubernetes-readiness"}}
            """.formatted(NODE, id, fields));
    }

    private static void configure(Node server, String entries) {
        entries.lines().forEach(entry -> put(server, "/v1/config", entry));
    }

    private static void put(Node server, String path, String body) {
        server.put(path + "?token=" + ROOT, body);
    }

    private static HttpResponse<String> get(Node server, String path) {
        return server.agent().get(path + "?token=" + ROOT);
    }

    private static String field(HttpResponse<String> response, String name) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return String.valueOf(((Map<?, ?>) JsonTree.parse(response.body().getBytes(UTF_8))).get(name));
    }
}
