package dev.praetor.interop.xds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Ports;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the {@code troubleshoot} commands against an Envoy sidecar with explicit and transparent upstreams. */
@Tag("slow")
@Tag("soak")
final class TroubleshootTest {

    @TempDir
    private Path directory;

    private final Queue<Integer> ports = new ArrayDeque<>(Ports.free(8));
    private final int grpcPort = ports.remove();
    private final int adminPort = ports.remove();

    @Test
    void followsUpstreamsToTheirEndpoints() throws IOException, InterruptedException {
        String envoy = EnvoyBinary.path();
        try (TestAgent agent =
                TestAgent.launch(Executable.path(), directory, List.of("-dev", "-grpc-port=" + grpcPort))) {
            configure(agent);
            Path bootstrap = Files.writeString(
                    directory.resolve("web.json"),
                    run(
                            agent.environment(),
                            "connect",
                            "envoy",
                            "-bootstrap",
                            "-sidecar-for=web",
                            "-grpc-addr=127.0.0.1:" + grpcPort,
                            "-admin-bind=127.0.0.1:" + adminPort));
            Process process = new ProcessBuilder(
                            envoy, "-c", bootstrap.toString(), "--disable-hot-restart", "--concurrency", "1")
                    .redirectErrorStream(true)
                    .redirectOutput(directory.resolve("envoy.log").toFile())
                    .start();
            try {
                checkCommands(agent);
            } finally {
                process.destroyForcibly().waitFor();
            }
        }
    }

    private void checkCommands(TestAgent agent) {
        eventually(() -> assertThat(troubleshoot("upstreams"))
                .contains("(explicit upstreams only) (2)\n\n  api\n  cache\n")
                .containsPattern("240\\.0\\.0\\.\\d+ +false +db\\.default\\.dc1"));
        eventually(() -> assertThat(troubleshoot("proxy", "-upstream-envoy-id=api"))
                .contains(
                        "Certificates are valid",
                        "Envoy has 0 rejected configurations",
                        "Route for upstream \"api\" found",
                        "Healthy endpoints for aggregate cluster \"api.default",
                        "Upstream resources are valid")
                .doesNotContain(" ! "));
        assertThat(troubleshoot("proxy", "-upstream-envoy-id=cache"))
                .contains(" ! No healthy endpoints for cluster \"cache.default")
                .doesNotContain("Upstream resources are valid");
        assertThat(troubleshoot("proxy", "-upstream-envoy-id=typo")).contains(" ! No listener for upstream \"typo\"");

        String address = agent.get("/v1/catalog/connect/db").body().replaceAll("(?s).*\"(240\\.[0-9.]+)\".*", "$1");
        assertThat(troubleshoot("proxy", "-upstream-ip=" + address))
                .contains("Healthy endpoints for cluster \"db.default");
        put(agent, "/v1/agent/check/fail/service:db-sidecar-proxy", "");
        eventually(() -> assertThat(troubleshoot("proxy", "-upstream-ip=" + address))
                .contains(" ! No healthy endpoints for cluster \"db.default"));

        assertThat(troubleshoot("ports", "-host=127.0.0.1", "-ports=" + adminPort))
                .contains("TCP: Port " + adminPort + " on 127.0.0.1 is open.");
    }

    /** The service api has no instances and fails over to backup. The service cache has none either. */
    private void configure(TestAgent agent) {
        for (String service : List.of("api", "backup")) {
            put(agent, "/v1/config", """
                {"Kind": "service-defaults", "Name": "%s", "Protocol": "http"}
                """.formatted(service));
        }
        put(agent, "/v1/config", """
            {"Kind": "service-resolver", "Name": "api", "Failover": {"*": {"Service": "backup"}}}
            """);
        register(agent, "backup", "");
        register(agent, "db", "");
        register(agent, "web", """
            "Mode": "transparent", "TransparentProxy": {"OutboundListenerPort": %d}, "Upstreams": [
              {"DestinationName": "api", "LocalBindPort": %d}, {"DestinationName": "cache", "LocalBindPort": %d}]
            """.formatted(ports.remove(), ports.remove(), ports.remove()));
    }

    private void register(TestAgent agent, String service, String proxy) {
        put(agent, "/v1/agent/service/register", """
            {"Name": "%s", "Port": 1, "Address": "127.0.0.1", "Connect": {"SidecarService": {
              "Port": %d, "Check": {"TTL": "1h", "Status": "passing"}, "Proxy": {%s}}}}
            """.formatted(service, ports.remove(), proxy));
    }

    private static void put(TestAgent agent, String path, String body) {
        eventually(() -> {
            HttpResponse<String> response = agent.put(path, body);
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        });
    }

    private String troubleshoot(String... arguments) {
        return run(Map.of("ENVOY_ADMIN_ENDPOINT", "127.0.0.1:" + adminPort), "troubleshoot", arguments);
    }

    private String run(Map<String, String> environment, String name, String... arguments) {
        List<String> command = new ArrayList<>(List.of(Executable.path(), name));
        command.addAll(List.of(arguments));
        return ExternalProgram.run(directory, environment, command.toArray(String[]::new));
    }

    private static void eventually(ThrowingRunnable assertion) {
        Awaitility.await().atMost(Duration.ofMinutes(1)).ignoreExceptions().untilAsserted(assertion);
    }
}
