package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.praetor.build.Ports;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.RealConsul;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests WAN federation through mesh gateways, between Praetor datacenters and with real Consul. */
@Tag("slow")
@Tag("soak")
final class GatewayFederationTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Pattern GATEWAY_PORT = Pattern.compile("\"Port\": ?(\\d+)");
    private static final Pattern SERVER_PORT = Pattern.compile("\"ServerPort\": ?(\\d+)");

    @TempDir
    private Path directory;

    private final List<TestAgent> agents = new ArrayList<>();
    private final List<SniForwarder> gateways = new ArrayList<>();

    /** The gateway ports of dc1 and dc2, before and after they move. */
    private final List<Integer> ports = Ports.free(4);

    private final AtomicInteger primaryGateway = new AtomicInteger(ports.getFirst());
    private final List<HttpServer> mocks = new ArrayList<>();

    @AfterEach
    void stop() throws IOException {
        agents.reversed().forEach(TestAgent::close);
        mocks.forEach(mock -> mock.stop(0));
        stopGateways();
    }

    @Test
    void recoversAfterAllGatewaysHaveMoved() throws Exception {
        federate(this::praetor, this::praetor, "provider=k8s kubeconfig=" + startKubernetes());

        stopGateways();
        for (TestAgent agent : agents) {
            await().atMost(TIMEOUT).until(() -> aliveMembers(agent) == 1);
        }
        startGateways(2);

        assertFederated("moved");
    }

    @Tag("consul")
    @Test
    void joinsAConsulPrimary() throws Exception {
        RealConsul consul = RealConsul.require();
        federate(flags -> TestAgent.start(consul, directory, flags), this::praetor, "localhost:" + ports.getFirst());
    }

    @Tag("consul")
    @Test
    void acceptsAConsulSecondary() throws Exception {
        RealConsul consul = RealConsul.require();
        federate(this::praetor, flags -> TestAgent.start(consul, directory, flags), "localhost:" + ports.getFirst());
    }

    /** Starts a Kubernetes API whose only pod is the primary's current gateway, and returns its kubeconfig. */
    private Path startKubernetes() throws IOException {
        HttpServer api = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        api.createContext("/api/v1/namespaces/default/pods", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody()
                        .write("""
                            {"items": [{"metadata": {"annotations": {"consul.hashicorp.com/auto-join-port": "%d"}},
                                        "status": {"phase": "Running", "podIP": "127.0.0.1"}}]}
                            """.formatted(primaryGateway.get()).getBytes(StandardCharsets.UTF_8));
            }
        });
        api.start();
        mocks.add(api);
        return Files.writeString(
                directory.resolve("kubeconfig"), """
                    {"current-context": "test", "contexts": [{"name": "test", "context": {"cluster": "test"}}],
                     "clusters": [{"name": "test", "cluster": {"server": "http://127.0.0.1:%d"}}]}
                    """.formatted(api.getAddress().getPort()));
    }

    private TestAgent praetor(List<String> flags) {
        return TestAgent.start(directory, flags);
    }

    private void federate(
            Function<List<String>, TestAgent> primary,
            Function<List<String>, TestAgent> secondary,
            String primaryGateways)
            throws IOException, InterruptedException {
        ExternalProgram.run(directory, Map.of(), Executable.path(), "tls", "ca", "create");
        agents.add(primary.apply(flags("dc1", "")));
        startGateway("dc1", agents.getFirst(), ports.get(0));
        agents.add(secondary.apply(flags("dc2", "primary_gateways = [\"" + primaryGateways + "\"]")));
        startGateway("dc2", agents.getLast(), ports.get(1));
        assertFederated("first");
    }

    private List<String> flags(String datacenter, String extra) throws IOException, InterruptedException {
        // The node's name is part of the SNI name, where the JDK allows no underscore.
        String node = "s_" + datacenter;
        ExternalProgram.run(
                directory,
                Map.of(),
                Executable.path(),
                "tls",
                "cert",
                "create",
                "-server",
                "-dc",
                datacenter,
                "-node",
                node);
        return List.of(
                "-dev", "-datacenter", datacenter, "-node", node, "-hcl", """
                    primary_datacenter = "dc1"
                    retry_interval_wan = "1s"
                    connect { enable_mesh_gateway_wan_federation = true }
                    gossip_wan {
                      probe_interval = "1s"
                      probe_timeout = "500ms"
                      suspicion_mult = 3
                    }
                    ca_file = "%1$s/consul-agent-ca.pem"
                    cert_file = "%1$s/%2$s-server-consul-0.pem"
                    key_file = "%1$s/%2$s-server-consul-0-key.pem"
                    verify_outgoing = true
                    verify_server_hostname = true
                    %3$s
                    """.formatted(directory, datacenter, extra));
    }

    private void startGateways(int firstPort) throws IOException {
        primaryGateway.set(ports.get(firstPort));
        startGateway("dc1", agents.getFirst(), ports.get(firstPort));
        startGateway("dc2", agents.getLast(), ports.get(firstPort + 1));
    }

    /** Like a real gateway, it knows another datacenter's gateway only from its own server's federation states. */
    private void startGateway(String datacenter, TestAgent server, int port) throws IOException {
        int serverPort = find(SERVER_PORT, server.get("/v1/agent/self").body());
        gateways.add(new SniForwarder(
                port,
                target -> target.equals(datacenter)
                        ? serverPort
                        : find(
                                GATEWAY_PORT,
                                server.get("/v1/internal/federation-state/" + target + "?stale&dc=" + datacenter)
                                        .body())));
        assertThat(server.put("/v1/agent/service/register", """
            {"Kind": "mesh-gateway", "Name": "gateway", "Address": "127.0.0.1", "Port": %d,
             "Meta": {"consul-wan-federation": "1"}}
            """.formatted(port)).statusCode())
                .isEqualTo(200);
    }

    private void stopGateways() throws IOException {
        for (SniForwarder gateway : gateways) {
            gateway.close();
        }
        gateways.clear();
    }

    /** Checks gossip and RPCs in both directions. */
    private void assertFederated(String value) {
        for (int position = 0; position < 2; position++) {
            TestAgent local = agents.get(position);
            String remote = "dc" + (2 - position);
            await().atMost(TIMEOUT).untilAsserted(() -> {
                assertThat(aliveMembers(local)).isEqualTo(2);
                assertThat(local.put("/v1/kv/key?dc=" + remote, value).body()).startsWith("true");
            });
            assertThat(agents.get(1 - position).get("/v1/kv/key?raw").body()).isEqualTo(value);
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(local.get("/v1/health/service/gateway?index=1&wait=5s&dc=" + remote)
                                    .headers()
                                    .firstValue("X-Consul-Query-Backend"))
                            .hasValue("streaming"));
            // A server has a coordinate for the other only after a ping and its ack, which travel as packets.
            await().atMost(TIMEOUT)
                    .until(() -> local.get("/v1/coordinate/datacenters").body().contains("s_" + remote));
        }
    }

    private static long aliveMembers(TestAgent agent) {
        return Pattern.compile("\"Status\": ?1\\b")
                .matcher(agent.get("/v1/agent/members?wan=1").body())
                .results()
                .count();
    }

    private static int find(Pattern port, String json) {
        Matcher found = port.matcher(json);
        return found.find() ? Integer.parseInt(found.group(1)) : 0;
    }
}
