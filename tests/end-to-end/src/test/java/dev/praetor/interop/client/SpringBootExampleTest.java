package dev.praetor.interop.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.praetor.build.Ports;
import dev.praetor.interop.agent.EnrolledCluster;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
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
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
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
 * Runs {@code examples/spring-boot} with its own policies, mostly over HTTPS without local agents. The {@code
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

    private static final String UPSTREAM = "praetor.discovery.services.orders.tags: ";
    private static final String ON_SALE = "spring.config.activate.on-profile: sale\n";
    private static final String JOB_RULES = """
        key_prefix "config/shop/" { policy = "write" }
        service "shop" { policy = "read" }
        """;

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
            Process blue = start(cluster, SERVERS, "orders", "--color=blue");
            startGreen(cluster);
            start(cluster, SERVERS, "shop", "--server.port=" + shopPort);
            awaitPrice("100 from blue");

            Set<String> responses = ConcurrentHashMap.newKeySet();
            ScheduledFuture<?> calls = customer.scheduleWithFixedDelay(
                    () -> responses.add(price(shopPort)), 0, 250, TimeUnit.MILLISECONDS);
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

    @Test
    void adviceAboutImportedKeysWorks() throws Exception {
        Assumptions.assumeTrue(Files.exists(jar("shop")), "the example is not built; run Maven with -Pspring");
        try (EnrolledCluster cluster = new EnrolledCluster(directory)) {
            cluster.init(TIMING + "agentless { agent_api = true }");
            startGreen(cluster);
            String imports = "--spring.config.import=praetor:config/shop/";
            Process withoutKeys = startShop(cluster, imports);
            awaitAdvice("There are no keys under config/shop/. Create one");
            withoutKeys.waitFor();
            applications.remove(withoutKeys);
            replaceKeys(cluster, Map.of("features.discount", "true"));
            Process shop = startShop(cluster, imports);
            awaitPrice("90 from green");

            String on = "features.discount: true";
            String off = "features.discount: false";
            replaceKeys(cluster, Map.of("data", off));
            awaitAdvice("has no extension. Rename it to application.yml");
            replaceKeys(cluster, Map.of("application.yml", off));
            awaitPrice("100 from green");

            replaceKeys(cluster, Map.of("shop.yml", on, "shop-prod.yml", off));
            awaitAdvice("such as config/shop/shop-prod.yml to application-prod.yml");
            replaceKeys(cluster, Map.of("shop.yml", on, "application-prod.yml", off));
            awaitPrice("90 from green");

            replaceKeys(cluster, Map.of("a.yml", off, "b.yml", on));
            awaitAdvice("Keep each property in one of them");
            replaceKeys(cluster, Map.of("a.yml", off, "b.yml", "unrelated: 1"));
            awaitPrice("100 from green");

            replaceKeys(cluster, Map.of("features/discount", "true", "features.discount", "false"));
            awaitAdvice("set the same property. Delete one");
            replaceKeys(cluster, Map.of("features/discount", "true"));
            awaitPrice("90 from green");

            replaceKeys(cluster, Map.of("application.yml", off + "\nspring.profiles.active: sale"));
            awaitAdvice("Set profiles and imports in the application, and conditions in a document");
            replaceKeys(cluster, Map.of("application.yml", off + "\n---\n" + ON_SALE + on));
            awaitPrice("100 from green");
            shutDown(shop);
            shop = startShop(cluster, imports, "--spring.profiles.active=sale");
            awaitPrice("90 from green");

            String sale = "praetor:config/shop/sale/";
            replaceKeys(cluster, Map.of("application.yml", "spring.config.import: " + sale));
            awaitAdvice("sets spring.config.import, which has no effect in an imported key");
            replaceKeys(cluster, Map.of("application.yml", off, "sale/features/discount", "true"));
            awaitPrice("100 from green");
            shutDown(shop);
            startShop(cluster, imports + "," + sale);
            awaitPrice("90 from green");
        }
    }

    @Test
    void adviceAboutDeletedKeysWorks() throws Exception {
        Assumptions.assumeTrue(Files.exists(jar("shop")), "the example is not built; run Maven with -Pspring");
        try (EnrolledCluster cluster = new EnrolledCluster(directory)) {
            cluster.init(TIMING + "agentless { agent_api = true }");
            startGreen(cluster);
            // The shop's token can read only its own keys.
            String[] options = {
                "--spring.config.import=praetor-consul:", "--spring.cloud.consul.config.prefix=config/shop"
            };
            replaceKeys(cluster, Map.of("shop/features/discount", "true"));
            Process shop = startShop(cluster, options);
            awaitPrice("90 from green");

            replaceKeys(cluster, Map.of());
            awaitAdvice("were deleted. Restore them, or restart the application to run without them");
            awaitRejection(cluster, true);
            assertThat(price(shopPort)).isEqualTo("90 from green");
            replaceKeys(cluster, Map.of("shop/features/discount", "true"));
            awaitRejection(cluster, false);

            replaceKeys(cluster, Map.of());
            awaitRejection(cluster, true);
            shutDown(shop);
            startShop(cluster, options);
            awaitPrice("100 from green");
        }
    }

    /** Starts a shop that calls the green instance of {@code orders}, whatever its keys are. */
    private Process startShop(EnrolledCluster cluster, String... options) throws IOException {
        List<String> all = new ArrayList<>(List.of(options));
        all.add("--server.port=" + shopPort);
        all.add("--" + UPSTREAM.replace(": ", "=green"));
        String address = "https://127.0.0.1:" + cluster.httpsPort(EnrolledCluster.FIRST);
        return start(cluster, address, "shop", all.toArray(String[]::new));
    }

    private void shutDown(Process application) throws InterruptedException {
        applications.remove(application);
        application.destroy();
        application.waitFor();
    }

    private static void awaitRejection(EnrolledCluster cluster, boolean rejected) {
        patiently().untilAsserted(() -> {
            String reports = cluster.get("praetor/config-reports");
            assertThat(reports).contains("config/shop/shop/");
            assertThat(reports.contains("rejected")).as(reports).isEqualTo(rejected);
        });
    }

    private void awaitAdvice(String advice) {
        patiently().untilAsserted(() -> assertThat(log()).content().contains(advice));
    }

    /** Replaces all of the shop's keys in one transaction. */
    private static void replaceKeys(EnrolledCluster cluster, Map<String, String> keys) {
        StringJoiner operations = new StringJoiner(",", "[", "]");
        operations.add("{\"KV\": {\"Verb\": \"delete-tree\", \"Key\": \"config/shop/\"}}");
        keys.forEach((key, value) -> operations.add(
                """
                {"KV": {"Verb": "set", "Key": "config/shop/%s", "Value": "%s"}}
                """.formatted(key, Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8)))));
        HttpResponse<String> response = cluster.agent(EnrolledCluster.FIRST)
                .put("/v1/txn?token=" + cluster.managementToken(), operations.toString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    @Test
    void syncRollsBackAChangeThatTheInstancesRejectAndNoCallFails() throws Exception {
        Assumptions.assumeTrue(Files.exists(jar("shop")), "the example is not built; run Maven with -Pspring");
        ExternalProgram.require("python3");
        try (EnrolledCluster cluster = new EnrolledCluster(directory);
                ScheduledExecutorService customer = Executors.newSingleThreadScheduledExecutor()) {
            cluster.init(TIMING + "agentless { agent_api = true }");
            startGreen(cluster);
            String token = cluster.token(JOB_RULES);
            sync(cluster, token, "features.discount: false").assertSuccess();
            int secondPort = Ports.free(1).getFirst();
            start(cluster, List.of(EnrolledCluster.FIRST), "shop", "--server.port=" + shopPort);
            start(cluster, List.of(EnrolledCluster.FIRST), "shop", "--server.port=" + secondPort);
            startPython(cluster);
            awaitPrice("100 from green");
            patiently()
                    .untilAsserted(() -> assertThat(
                                    cluster.get("praetor/config-reports").split("\"Health\":\"passing\"", -1))
                            .as("%s", Files.readString(log()))
                            .hasSize(1 + 3));
            Set<String> responses = ConcurrentHashMap.newKeySet();
            ScheduledFuture<?> calls = customer.scheduleWithFixedDelay(
                    () -> responses.addAll(List.of(price(shopPort), price(secondPort))), 0, 250, TimeUnit.MILLISECONDS);

            ExternalProgram.Result invalid = sync(cluster, token, "features.discount: perhaps");
            assertThat(invalid.status()).isEqualTo(1);
            assertThat(invalid.output())
                    .containsPattern("shop\\S+ on \\S+ +rejected +.*features.discount")
                    .doesNotContainPattern("rejected.*perhaps")
                    .contains("Rolled back at index");
            assertThat(cluster.run("kv", "get", "config/shop/application.yml")).contains("discount: false");

            assertThat(sync(cluster, token, "features.discount: true")
                            .assertSuccess()
                            .lines())
                    .filteredOn(line -> line.endsWith(" applied"))
                    .hasSize(3);
            assertThat(List.of(price(shopPort), price(secondPort))).containsOnly("90 from green");

            assertThat(sync(cluster, token, "features.discount: true\nserver.compression.enabled: true")
                            .assertSuccess()
                            .lines())
                    .filteredOn(line -> line.matches(".*restart-needed +server.compression.enabled"))
                    .hasSize(2);
            calls.cancel(false);
            assertThat(responses).isNotEmpty().isSubsetOf("100 from green", "90 from green");
        }
    }

    @Test
    void aBadChangeReachesOnlyOneOfThreeInstances() throws Exception {
        Assumptions.assumeTrue(Files.exists(jar("shop")), "the example is not built; run Maven with -Pspring");
        try (EnrolledCluster cluster = new EnrolledCluster(directory);
                ScheduledExecutorService customer = Executors.newScheduledThreadPool(3)) {
            cluster.init(TIMING);
            cluster.join("s2", true, TIMING);
            cluster.join("s3", true, TIMING);
            startGreen(cluster);
            String token = cluster.token(JOB_RULES);
            sync(cluster, token, "features.discount: false").assertSuccess();
            List<Integer> ports = Ports.free(3);
            for (int port : ports) {
                startWithAgent(cluster, port);
            }
            awaitStoredVersion(cluster, ports);
            TestAgent agent = cluster.agent("app-" + ports.getFirst());
            String keys = cluster.get("kv/config/shop/?recurse");
            Set<Integer> failed = ConcurrentHashMap.newKeySet();
            List<ScheduledFuture<?>> calls = new ArrayList<>();
            for (int port : ports) {
                Runnable call = () -> {
                    if (!price(port).endsWith("0 from green")) {
                        failed.add(port);
                    }
                };
                calls.add(customer.scheduleWithFixedDelay(call, 0, 250, TimeUnit.MILLISECONDS));
            }

            // The job's own syntax check would keep this error from reaching any instance.
            ExternalProgram.Result syntax = sync(agent, token, UPSTREAM + "[", "-canary=1", "-syntax=*.yml=none");
            assertThat(syntax.status()).as(syntax.output()).isEqualTo(1);
            assertThat(syntax.output()).containsPattern("shop-\\d+ on \\S+ +rejected");
            awaitStoredVersion(cluster, ports);
            assertThat(log()).content().containsOnlyOnce("Rejected a configuration change");
            assertThat(failed).isEmpty();

            ExternalProgram.Result upstream = sync(agent, token, UPSTREAM + "typo", "-canary=1", "-observe=2m");
            assertThat(upstream.status()).as(upstream.output()).isEqualTo(1);
            awaitStoredVersion(cluster, ports);
            assertThat(failed).hasSize(1);
            assertThat(upstream.output())
                    .containsPattern("app-" + failed.iterator().next() + " +critical");
            assertThat(cluster.get("kv/config/shop/?recurse")).isEqualTo(keys);

            sync(agent, token, UPSTREAM + "green\nfeatures.discount: true", "-canary=1", "-observe=3s")
                    .assertSuccess();
            assertThat(ports).map(this::price).containsOnly("90 from green");
            calls.forEach(call -> call.cancel(false));
            assertThat(failed).hasSize(1);
        }
    }

    /** Starts a shop with a client agent of its own, which checks that the shop can get a price. */
    private void startWithAgent(EnrolledCluster cluster, int port) throws IOException {
        cluster.join("app-" + port, false, "");
        TestAgent agent = cluster.agent("app-" + port);
        start(cluster, agent.url(), "shop", "--server.port=" + port, "--praetor.service.id=shop-" + port);
        String path = "/v1/agent/check/register?token=" + cluster.token(rules("shop"));
        String check = """
            {"Name": "price", "ServiceID": "shop-%d", "HTTP": "http://127.0.0.1:%d/price", "Interval": "1s"}
            """.formatted(port, port);
        patiently()
                .untilAsserted(() -> assertThat(agent.put(path, check).statusCode())
                        .as("%s", Files.readString(log()))
                        .isEqualTo(200));
    }

    private void awaitStoredVersion(EnrolledCluster cluster, List<Integer> ports) {
        patiently().untilAsserted(() -> {
            assertThat(ports).map(this::price).containsOnly("100 from green");
            assertThat(cluster.get("praetor/config-reports").split(",(?=\\{\"Node\")"))
                    .hasSameSizeAs(ports)
                    .allSatisfy(report -> assertThat(report).contains("applied", "passing", "\"Candidate\":\"none"));
        });
    }

    private ExternalProgram.Result sync(EnrolledCluster cluster, String token, String settings) throws IOException {
        return sync(
                cluster.agent(EnrolledCluster.FIRST),
                token,
                UPSTREAM + "green\n" + settings,
                "-observe=1s",
                "-rollback");
    }

    private ExternalProgram.Result sync(TestAgent agent, String token, String settings, String... flags)
            throws IOException {
        Path files = Files.createDirectories(directory.resolve("shop-config"));
        Files.writeString(files.resolve("application.yml"), settings + "\n");
        List<String> command = new ArrayList<>(List.of(Executable.path(), "kv", "sync", "-prune", "-yes", "-wait=3m"));
        command.addAll(List.of(flags));
        command.addAll(List.of(files.toString(), "config/shop/"));
        return ExternalProgram.runToExit(
                STARTUP, directory, Map.of("CONSUL_HTTP_ADDR", agent.url(), "CONSUL_HTTP_TOKEN", token), command);
    }

    /** Starts a third instance, which follows the keys and reports over plain HTTP. */
    private void startPython(EnrolledCluster cluster) throws IOException {
        String program = """
            import json, os, urllib.request
            def call(path, body=None):
                return urllib.request.urlopen(urllib.request.Request(
                    os.environ["ADDRESS"] + "/v1/" + path, body and json.dumps(body).encode(),
                    {"X-Consul-Token": os.environ["TOKEN"]}, method="PUT" if body else "GET"))
            call("agent/service/register", {"Name": "shop", "ID": "python"})
            index = 0
            while True:
                index = int(call(f"kv/config/shop/?recurse&index={index}").headers["X-Consul-Index"])
                call("praetor/config-reports",
                     {"ServiceID": "python", "Prefix": "config/shop/", "Index": index, "Status": "applied"})
            """;
        ProcessBuilder builder = new ProcessBuilder("python3", "-c", program)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()));
        builder.environment()
                .put("ADDRESS", cluster.agent(EnrolledCluster.FIRST).url());
        builder.environment().put("TOKEN", cluster.token(rules("shop")));
        builder.environment().put("no_proxy", "*");
        applications.add(builder.start());
    }

    private static String rules(String service) throws IOException {
        return Files.readString(EXAMPLE.resolve(service + ".hcl")).replaceAll("#.*", "");
    }

    private static Path jar(String service) {
        return EXAMPLE.resolve(service).resolve("target").resolve(service + ".jar");
    }

    private Process start(EnrolledCluster cluster, List<String> servers, String service, String option)
            throws IOException {
        String addresses = servers.stream()
                .map(server -> "https://127.0.0.1:" + cluster.httpsPort(server))
                .collect(Collectors.joining(","));
        return start(cluster, addresses, service, option);
    }

    private Process start(EnrolledCluster cluster, String addresses, String service, String... options)
            throws IOException {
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
                        "--praetor.service.heartbeat=10s")
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()));
        builder.command().addAll(List.of(options));
        builder.environment().put("PRAETOR_ADDRESSES", addresses);
        builder.environment().put("PRAETOR_TOKEN", cluster.token(rules(service)));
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
                .untilAsserted(() -> assertThat(price(shopPort))
                        .as("%s", Files.readString(log()))
                        .isEqualTo(expected));
    }

    /** Returns the response body, or the failure. */
    private String price(int port) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/price"))
                .timeout(Duration.ofMinutes(1))
                .build();
        return http.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .handle((response, failure) -> failure == null ? response.body().strip() : failure.toString())
                .join();
    }
}
