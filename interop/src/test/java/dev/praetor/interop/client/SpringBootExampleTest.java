package dev.praetor.interop.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.praetor.build.Ports;
import dev.praetor.interop.agent.EnrolledCluster;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@code examples/spring-boot} without local agents, over HTTPS and with the example's own policies. The {@code
 * spring} profile builds it. To save a JVM, the green instance of {@code orders} is a web server in this process.
 */
@Tag("slow")
@Tag("soak")
final class SpringBootExampleTest {

    private static final Path EXAMPLE = Executable.root().resolve("examples/spring-boot");
    private static final List<String> SERVERS = List.of(EnrolledCluster.FIRST, "s2", "s3");
    private static final Duration STARTUP = Duration.ofMinutes(4);

    /** Keeps the leader in place while two applications start on the same machine. */
    private static final String TIMING = "performance { raft_multiplier = 3 }\n";

    private final HttpClient http = HttpClient.newHttpClient();
    private final List<Process> applications = new ArrayList<>();
    private final int shopPort = Ports.free(1).getFirst();

    private @Nullable HttpServer greenServer;

    @TempDir
    private Path directory;

    @AfterEach
    void stop() {
        applications.forEach(Process::destroyForcibly);
        http.shutdownNow();
        if (greenServer != null) {
            greenServer.stop(0);
        }
    }

    @Test
    void noCallFailsDuringARollingRestartAndABlueGreenSwitch() throws Exception {
        Assumptions.assumeTrue(Files.exists(jar("shop")), "the example is not built; run Maven with -Pspring");
        try (EnrolledCluster cluster = new EnrolledCluster(directory);
                ScheduledExecutorService customer = Executors.newSingleThreadScheduledExecutor()) {
            cluster.init(TIMING + "agentless { agent_api = true }");
            cluster.join("s2", true, TIMING);
            cluster.join("s3", true, TIMING);
            Process blue = start(cluster, "orders", "--color=blue");
            startGreen(cluster);
            start(cluster, "shop", "--server.port=" + shopPort);
            awaitPrice("100 from blue");

            Set<String> responses = ConcurrentHashMap.newKeySet();
            ScheduledFuture<?> calls =
                    customer.scheduleWithFixedDelay(() -> responses.add(price()), 0, 250, TimeUnit.MILLISECONDS);
            boolean discount = false;
            for (String server : SERVERS) {
                patiently().until(() -> cluster.get("operator/autopilot/health").contains("\"FailureTolerance\":1"));
                cluster.agent(server).terminate();
                TestAgent restarted = cluster.launch(server);
                patiently()
                        .until(() -> restarted.get("/v1/status/leader").body().contains("127.0.0.1"));
                discount = !discount;
                put(cluster, "kv/config/shop/features/discount", Boolean.toString(discount));
                awaitPrice((discount ? 90 : 100) + " from blue");
            }
            put(cluster, "kv/config/shop/praetor/discovery/services/orders/tags", "green");
            awaitPrice("90 from green");
            blue.destroy();
            blue.waitFor();
            calls.cancel(false);

            assertThat(responses).isNotEmpty().isSubsetOf("100 from blue", "90 from blue", "90 from green");
            // An instance that did not deregister would stay for longer than this waits.
            await().untilAsserted(() -> assertThat(cluster.get("catalog/service/orders"))
                    .contains("green")
                    .doesNotContain("blue"));
            patiently()
                    .untilAsserted(() -> assertThat(cluster.get("health/service/shop?passing"))
                            .contains("\"Node\":\"agentless\""));
        }
    }

    private static Path jar(String service) {
        return EXAMPLE.resolve(service).resolve("target").resolve(service + ".jar");
    }

    private Process start(EnrolledCluster cluster, String service, String option) throws IOException {
        String rules = Files.readString(EXAMPLE.resolve(service + ".hcl")).replaceAll("#.*", "");
        String addresses = SERVERS.stream()
                .map(server -> "https://127.0.0.1:" + cluster.httpsPort(server))
                .collect(Collectors.joining(","));
        ProcessBuilder builder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:CompileThresholdScaling=8",
                        "-Xmx192m",
                        "-jar",
                        jar(service).toString(),
                        "--server.address=127.0.0.1",
                        "--praetor.tls.ca-file=" + cluster.file(EnrolledCluster.FIRST, "ca.pem"),
                        // Leaves room for a busy machine.
                        "--praetor.timeout=15s",
                        "--praetor.service.heartbeat=10s",
                        option)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()));
        builder.environment().put("PRAETOR_ADDRESSES", addresses);
        builder.environment().put("PRAETOR_TOKEN", cluster.token(rules));
        Process process = builder.start();
        applications.add(process);
        return process;
    }

    private void startGreen(EnrolledCluster cluster) throws IOException {
        HttpServer green = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        greenServer = green;
        green.createContext("/quote", exchange -> {
            byte[] quote = "{\"price\": 100, \"color\": \"green\"}".getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, quote.length);
            exchange.getResponseBody().write(quote);
            exchange.close();
        });
        green.start();
        put(cluster, "catalog/register", """
            {"Node": "external", "Address": "127.0.0.1", "Service": {"Service": "orders", "Tags": ["green"], "Port": %d}}
            """.formatted(green.getAddress().getPort()));
    }

    private Path log() {
        return directory.resolve("applications.log");
    }

    private static ConditionFactory patiently() {
        return await().atMost(STARTUP)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions();
    }

    private static void put(EnrolledCluster cluster, String path, String body) throws IOException {
        String token = Files.readString(cluster.file(EnrolledCluster.FIRST, "management.token"))
                .strip();
        TestAgent agent = cluster.agent(EnrolledCluster.FIRST);
        patiently()
                .untilAsserted(() -> assertThat(agent.put("/v1/" + path + "?token=" + token, body)
                                .body()
                                .strip())
                        .isEqualTo("true"));
    }

    private void awaitPrice(String expected) {
        patiently()
                .failFast(() -> assertThat(applications)
                        .as("%s", Files.readString(log()))
                        .allMatch(Process::isAlive))
                .untilAsserted(() ->
                        assertThat(price()).as("%s", Files.readString(log())).isEqualTo(expected));
    }

    /** Returns the response body, or the failure. */
    private String price() {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + shopPort + "/price"))
                .timeout(Duration.ofMinutes(1))
                .build();
        return http.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .handle((response, failure) -> failure == null ? response.body().strip() : failure.toString())
                .join();
    }
}
