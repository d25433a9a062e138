package dev.praetor.interop.xds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.xds.TestMesh.Node;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends requests into the mesh and out of it through real gateways, each with a token of its own. */
@Tag("slow")
final class GatewayTrafficTest {
    private static final String ROOT = "11111111-1111-1111-1111-111111111111";

    private final TestMesh mesh;
    private final Path directory;

    GatewayTrafficTest(@TempDir Path directory) {
        mesh = new TestMesh(directory);
        this.directory = directory;
    }

    @AfterEach
    void stop() {
        mesh.close();
    }

    @Test
    void carriesRequestsFromIngressAndApiGatewaysThroughATerminatingGateway() throws IOException {
        int dnsPort = mesh.freePort();
        Node agent = mesh.startAgent(
                Executable.path(),
                "server",
                "-server",
                "-bootstrap",
                "-dns-port=" + dnsPort,
                "-hcl=acl { enabled = true default_policy = \"deny\" tokens { initial_management = \"%s\" agent = \"%s\" dns = \"%s\" } }"
                        .formatted(ROOT, ROOT, ROOT));
        int ingressPort = mesh.freePort();
        int apiPort = mesh.freePort();
        put(agent, "/v1/agent/service/register", """
            {"Name": "shop", "Address": "127.0.0.1", "Port": %d}\
            """.formatted(mesh.startApplication()));
        """
        {"Kind": "proxy-defaults", "Name": "global", "Config": {"protocol": "http"}}
        {"Kind": "terminating-gateway", "Name": "terminating", "Services": [{"Name": "shop"}]}
        {"Kind": "ingress-gateway", "Name": "ingress", "Listeners": [{"Port": %d, "Protocol": "http", "Services": [{"Name": "shop", "Hosts": ["127.0.0.1"]}]}]}
        {"Kind": "api-gateway", "Name": "api", "Listeners": [{"Name": "web", "Port": %d, "Protocol": "http"}]}
        {"Kind": "http-route", "Name": "shop", "Parents": [{"Name": "api"}], "Rules": [{"Services": [{"Name": "shop"}]}]}
        {"Kind": "service-intentions", "Name": "shop", "Sources": [{"Name": "ingress", "Action": "allow"}, {"Name": "api", "Action": "allow"}]}
        """.formatted(ingressPort, apiPort).lines().forEach(entry -> put(agent, "/v1/config", entry));
        startGateway(
                agent, "terminating", "service \"shop\" { policy = \"write\" } service \"rpc\" { policy = \"write\" }");
        startGateway(agent, "ingress", "");
        startGateway(agent, "api", "mesh = \"read\"");
        mesh.awaitStatus(ingressPort, "/", 200);
        mesh.awaitStatus(apiPort, "/", 200);

        put(agent, "/v1/config", """
            {"Kind": "http-route", "Name": "broken", "Parents": [{"Name": "api"}], "Rules": [{
              "Matches": [{"Path": {"Match": "prefix", "Value": "/broken"}}],
              "Filters": {"Headers": [{"Set": {"Host": "a.localhost"}}]}, "Services": [{"Name": "shop"}]}]}\
            """);
        mesh.awaitStatus(apiPort, "/broken", 503);

        put(agent, "/v1/config", """
            {"Kind": "service-intentions", "Name": "shop", "Sources": [{"Name": "api", "Action": "allow"}]}\
            """);
        mesh.awaitStatus(ingressPort, "/", 403);
        mesh.awaitStatus(apiPort, "/", 200);

        followsTheIntentOfEntriesWhereEnvoyDiffers(agent, apiPort);
        servesTheOptionsOfCurrentClients(agent, dnsPort);
    }

    /** The requests have neither header, and would use Envoy's default curves. */
    private void followsTheIntentOfEntriesWhereEnvoyDiffers(Node agent, int port) {
        HttpResponse<String> mismatch = agent.agent().put("/v1/config?token=" + ROOT, """
            {"Kind": "mesh", "TLS": {"Incoming": {"ECDHCurves": ["P-384"]}, "Outgoing": {"ECDHCurves": ["P-256"]}}}\
            """);
        assertThat(mismatch.statusCode() + " " + mismatch.body())
                .startsWith("500 ")
                .contains("share no curve");
        """
        {"Kind": "mesh", "TLS": {"Incoming": {"ECDHCurves": ["P-384"]}}}
        {"Kind": "service-intentions", "Name": "shop", "Sources": [{"Name": "api", "Permissions": [{"Action": "deny", "HTTP": {"PathPrefix": "/api/admin", "Header": [{"Name": "x-role", "Exact": "admin", "Invert": true}]}}, {"Action": "allow", "HTTP": {"PathPrefix": "/"}}]}]}
        {"Kind": "http-route", "Name": "shop", "Parents": [{"Name": "api"}], "Rules": [{"Matches": [{"Headers": [{"Match": "exact", "Name": "x-canary", "Value": "yes", "Invert": true}]}], "Filters": {"URLRewrite": {"Path": "/api"}}, "Services": [{"Name": "shop", "Limits": {"PassiveHealthCheck": {"BaseEjectionTime": "0s"}}}]}]}
        """.lines().forEach(entry -> put(agent, "/v1/config", entry));

        mesh.awaitStatus(port, "/admin", 403);
        Map.of("/cart", "/api/cart", "/", "/api")
                .forEach((path, rewritten) -> TestMesh.eventually(
                        () -> assertThat(mesh.get(port, path).headers().firstValue("X-Path"))
                                .hasValue(rewritten)));
    }

    /** The entries have the shape in which Consul 2.0's Go client sends them. The gRPC service is the agent's own. */
    private void servesTheOptionsOfCurrentClients(Node agent, int dnsPort) throws IOException {
        int port = mesh.freePort();

        put(agent, "/v1/agent/service/register", """
            {"Name": "rpc", "Address": "127.0.0.1", "Port": %d}\
            """.formatted(agent.grpcPort()));
        """
        {"Kind": "proxy-defaults", "Name": "global", "Config": {"protocol": "http", "max_request_headers_kb": 96, "envoy_server_header_name": "edge"}}
        {"Kind": "service-defaults", "Name": "rpc", "Protocol": "grpc"}
        {"Kind": "terminating-gateway", "Name": "terminating", "Services": [{"Name": "shop"}, {"Name": "rpc"}]}
        {"Kind": "service-intentions", "Name": "rpc", "Sources": [{"Name": "api", "Action": "allow"}]}
        {"Kind": "api-gateway", "Name": "api", "TLS": {"Enabled": true}, "Listeners": [{"Name": "web", "Port": %d, "Protocol": "grpc"}]}
        {"Kind": "http-route", "Name": "rpc", "Parents": [{"Name": "api"}], "Rules": [{"Matches": [{"Path": {"Match": "prefix", "Value": "/hashicorp"}}], "Services": [{"Name": "rpc"}]}]}
        """.formatted(port).lines().forEach(entry -> put(agent, "/v1/config", entry));
        put(agent, "/v1/config", """
            {"Kind": "http-route", "Name": "shop", "Parents": [{"Name": "api"}], "Rules": [{
              "Matches": [{"Path": {"Match": "prefix", "Value": "/v1"}, "Headers": [{"Match": "present", "Name": "x-beta", "Invert": true}]}],
              "Filters": {"URLRewrite": {"Path": "/"}, "ExtProc": null, "ExtAuthz": null},
              "Services": [{"Name": "shop", "Weight": 100}, {"Name": "idle", "Weight": 0}]}]}\
            """);
        Files.writeString(
                directory.resolve("ca.pem"),
                agent.agent().get("/v1/connect/ca/roots?pem=true").body());
        Files.write(directory.resolve("empty.grpc"), new byte[5]);

        TestMesh.eventually(
                () -> assertThat(curl(port, "/v1/a")).contains("HTTP/2 200", "x-path: /a\r", "server: edge"));
        assertThat(curl(port, "/v1")).contains("x-path: /\r");
        assertThat(curl(port, "/v1/a", "-H", "x-beta: 1")).contains("HTTP/2 404");
        TestMesh.eventually(() -> assertThat(curl(port, "/v1/a", "--http1.1", "-H", "cookie: " + "x".repeat(80 << 10)))
                .contains("HTTP/1.1 200"));
        assertThat(curl(port, "/v1/a", "--http1.1", "-H", "cookie: " + "x".repeat(100 << 10)))
                .contains("HTTP/1.1 431");
        TestMesh.eventually(() -> assertThat(curl(
                        port,
                        "/hashicorp.consul.dataplane.DataplaneService/GetSupportedDataplaneFeatures",
                        "-H",
                        "content-type: application/grpc",
                        "-H",
                        "te: trailers",
                        "-H",
                        "x-consul-token: " + ROOT,
                        "--data-binary",
                        "@empty.grpc"))
                .contains("grpc-status: 0"));
        assertThat(ExternalProgram.run(
                        directory,
                        Map.of(),
                        "dig",
                        "@127.0.0.1",
                        "-p",
                        "" + dnsPort,
                        "+short",
                        "shop.api-gateway.consul",
                        "SRV"))
                .startsWith("1 1 " + port + " ")
                .hasLineCount(1);
    }

    /** Returns the response's headers. Verifies the gateway's certificate for a name that DNS resolves to it. */
    private String curl(int port, String path, String... options) {
        String authority = "shop.api-gateway.consul:" + port;
        List<String> command = new ArrayList<>(List.of(
                "curl",
                "-sS",
                "-m",
                "10",
                "--noproxy",
                "*",
                "-D",
                "-",
                "-o",
                "/dev/null",
                "--cacert",
                "ca.pem",
                "--resolve",
                authority + ":127.0.0.1",
                "https://" + authority + path));
        command.addAll(List.of(options));
        return ExternalProgram.run(directory, Map.of(), command.toArray(String[]::new));
    }

    private static void put(Node agent, String path, String body) {
        agent.put(path + "?token=" + ROOT, body);
    }

    /** Registers a gateway that is named after its kind, with that service identity and some more rules. */
    private void startGateway(Node agent, String kind, String rules) throws IOException {
        String token =
                UUID.nameUUIDFromBytes(kind.getBytes(StandardCharsets.UTF_8)).toString();
        put(agent, "/v1/acl/policy", """
            {"Name": "%s", "Rules": "%s"}\
            """.formatted(kind, rules.replace("\"", "\\\"")));
        put(agent, "/v1/acl/token", """
            {"SecretID": "%s", "Policies": [{"Name": "%s"}], "ServiceIdentities": [{"ServiceName": "%s"}]}\
            """.formatted(token, kind, kind));
        mesh.startEnvoy(
                agent,
                "-register",
                "-gateway=" + kind,
                "-service=" + kind,
                "-token=" + token,
                "-address=127.0.0.1:" + mesh.freePort());
    }
}
