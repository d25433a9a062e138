package dev.praetor.interop.doctor;

import static dev.praetor.interop.doctor.RemedyScenarios.createToken;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.build.Ports;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.Prerequisites;
import dev.praetor.interop.agent.TestAgent;
import dev.praetor.interop.fault.cluster.FaultLibrary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Causes each alert's condition, and sees a real Prometheus fire and clear it. Prometheus has the scrape jobs and token
 * policies of the manual, and finds three servers from {@code init} and {@code join}. Another job, the lab, has agents
 * without ACLs.
 */
@Tag("slow")
@Tag("soak")
final class AlertRulesTest {
    private static final String CLUSTER = "job='praetor-dc1'";
    private static final String LAB = "job='praetor-lab'";

    private final int httpsPort = Ports.free(1).getFirst();
    private final List<Node> servers = new ArrayList<>();
    private final Map<Node, TestAgent> processes = new HashMap<>();
    private final List<AutoCloseable> others = new ArrayList<>();
    private final Set<String> cleared = new HashSet<>();

    @TempDir
    private Path directory;

    private FaultLibrary faults;
    private Prometheus prometheus;
    private Node s1;
    private Doctor doctor;

    @AfterEach
    void stop() throws Exception {
        processes.values().forEach(TestAgent::kill);
        for (AutoCloseable each : others) {
            each.close();
        }
    }

    @Test
    void eachAlertFiresInItsFailureAndClearsAfterIt() throws Exception {
        Prerequisites.variable("PROMETHEUS_BINARY");
        ExternalProgram.require("cc");
        faults = FaultLibrary.compile(directory).orElseThrow();

        startMonitoring();
        eventually(this::countsEachRequestOnce);
        discoversServices();
        failingBackups();
        narrowTokens();
        failingServices();
        blockedRegistration();
        slowServers();
        frequentElections();
        failingServers();
        neglectedAgents();
        assertThat(cleared).containsExactlyInAnyOrderElementsOf(prometheus.ruleNames());
    }

    /** The other servers join while Prometheus runs, as a replacement does. */
    private void startMonitoring() throws IOException {
        s1 = launch(server().init());
        doctor = s1.doctor();
        Files.copy(s1.file("ca.pem"), directory.resolve("ca.pem"));
        Path token = Files.writeString(directory.resolve("metrics.token"), "wrong");
        Files.writeString(
                directory.resolve("discovery.token"),
                createToken(doctor, "discovery", manual("hcl").getLast()));
        scrapeInLab();
        String jobs = String.join("", manual("yaml").subList(0, 2))
                .replace("10.0.0.", "127.0.0.")
                .replace("8501", String.valueOf(httpsPort))
                .replace("        datacenter:", "        refresh_interval: 1s\n        datacenter:");
        prometheus = new Prometheus(directory, jobs + """
              - job_name: praetor-lab
                metrics_path: /v1/agent/metrics
                params: {format: [prometheus]}
                file_sd_configs: [{files: [lab.json], refresh_interval: 1s}]
            """);
        others.add(prometheus);

        Alert blind = fires("PraetorServersDown", "");
        Files.writeString(token, createToken(doctor, "metrics", manual("hcl").getFirst()));
        blind.clears();

        Alert alone = fires("PraetorAdvice", "problem='too-few-servers'");
        launch(server().joinAsServer(s1));
        launch(server().joinAsServer(s1));
        alone.clears();
        awaitHealthy();
    }

    /** A busy test machine causes real pauses, which {@code doctor} remembers for ten minutes. */
    private void awaitHealthy() {
        eventually(() -> {
            assertThat(prometheus.query("consul_praetor_checked{" + CLUSTER + "} == 1"))
                    .hasSize(3);
            assertThat(prometheus.query("consul_autopilot_failure_tolerance{" + CLUSTER + "} == 1"))
                    .isNotEmpty();
            assertThat(prometheus.query(
                            "ALERTS{severity!='info',problem!='long-gc-pause',alertname!~'.*Slow.*|.*Elections'}"))
                    .isEmpty();
        });
    }

    /** Whichever server a request enters by, one server runs the endpoint. The checks of a scrape count as neither. */
    private void countsEachRequestOnce() {
        String calls = "consul_rpc_server_call_count\\{.*leader=\"%s\".*method=\"KVS.Apply\".*";
        List<String> series =
                List.of("consul_kvs_apply_count", "consul_health_service_query(\\{.*)?", calls.formatted(true));
        List<Double> before = series.stream().map(this::total).toList();
        for (Node server : servers) {
            assertThat(server.put("/v1/kv/counted", "x")).isEqualTo(200);
            assertThat(server.get("/v1/health/service/counted").join()).isEqualTo("[]");
        }
        assertThat(series.stream().map(this::total))
                .isEqualTo(before.stream().map(count -> count + 3).toList());
        assertThat(total(calls.formatted(false))).isPositive();
    }

    private double total(String series) {
        return servers.stream()
                .flatMap(server -> server.metrics().lines())
                .filter(line -> line.matches(series + " \\S+"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    private void discoversServices() {
        int port = Ports.free(1).getFirst();
        put("/v1/agent/service/register", "{\"Name\": \"web\", \"Port\": " + port + "}");
        eventually(() -> assertThat(prometheus.query("up{job='services',service='web'}"))
                .singleElement()
                .asString()
                .contains("127.0.0.1:" + port));
    }

    private void failingBackups() throws IOException {
        Alert none = fires("PraetorAdvice", "problem='no-backup'");
        Path backups = directory.resolve("backups");
        s1.configure("backup", """
            snapshot_agent {
              embedded = true
              snapshot { interval = "3s" }
              backup_destinations { local_storage = [{ path = "%s" }] }
            }
            """.formatted(backups));
        doctor.prepare("reload");
        none.clears();

        eventually(() -> assertThat(backups).isNotEmptyDirectory());
        Files.move(backups, directory.resolve("moved"));
        Files.writeString(backups, "not a directory");
        Alert overdue = fires("PraetorWarning", "problem='backup-overdue'");
        eventually(() -> assertThat(prometheus.annotations())
                .contains(
                        "praetor-dc1 has the problem backup-overdue", "for the fix, on s1. Agents that report it: 3."));
        Files.delete(backups);
        overdue.clears();
    }

    private void narrowTokens() throws IOException {
        String rules = manual("hcl").getFirst();
        setPolicy(rules.replaceAll("operator.*", ""));
        Alert unchecked = fires("PraetorNotChecked", CLUSTER);
        setPolicy(rules + "service \"web\" { policy = \"deny\" }");
        unchecked.clears();

        Alert hidden = fires("PraetorWarning", "problem='catalog-hidden'");
        eventually(() -> assertThat(prometheus.query("{" + CLUSTER + ",__name__=~'consul_praetor_.*'}"))
                .noneMatch(series -> series.contains("web")));
        Alert noLeader = fires(
                "PraetorLeaderNotScraped",
                CLUSTER,
                () -> setPolicy(rules + "node \"s%d\" { policy = \"deny\" }".formatted(servers.indexOf(leader()) + 1)));
        setPolicy(rules);
        noLeader.clears();
        hidden.clears();
        // The check would be critical after the server's restart.
        put("/v1/agent/check/deregister/wake", "");
    }

    /** Also changes a server's check, because discovery reads its targets again only when their index changes. */
    private void setPolicy(String rules) {
        doctor.prepare("acl", "policy", "update", "-name=metrics", "-rules=" + rules);
        put("/v1/agent/check/register", """
            {"ID": "wake", "Name": "%s", "TTL": "1h", "Status": "passing"}
            """.formatted(UUID.randomUUID()));
    }

    private void failingServices() {
        String report = """
            {"ServiceID": "web", "Prefix": "config/web/", "Index": 1, "Status": "%s", "Reason": "%s"}
            """;
        put("/v1/praetor/config-reports", report.formatted("rejected", "no port"));
        Alert rejected = fires("PraetorConfigRejected", "service='web'");
        put("/v1/praetor/config-reports", report.formatted("applied", ""));
        rejected.clears();

        // PostgresExampleTest shows that real databases report this.
        for (int number = 1; number <= 2; number++) {
            put("/v1/catalog/register", """
                {"Node": "db%1$d", "Address": "127.0.0.1", "Service": {"Service": "pg"}, "Check": {"Name": "role",
                 "ServiceID": "pg", "Type": "postgresql", "Status": "passing",
                 "Output": "PostgreSQL db%1$d:5432: Success (primary), system 7, timeline 2, started %1$d"}}
                """.formatted(number));
        }
        Alert primaries = fires("PraetorTwoPrimaries", "service='pg'");
        put("/v1/catalog/deregister", "{\"Node\": \"db2\"}");
        primaries.clears();

        put("/v1/agent/service/maintenance/web?enable=true", "");
        Alert down = fires("PraetorNoHealthyInstance", "service='web'");

        // The alert outlasts the last instance and the leader.
        put("/v1/agent/service/deregister/web", "");
        Node former = leader();
        eventually(() -> {
            if (leader().equals(former)) {
                former.send("POST", "/v1/operator/raft/transfer-leader", "");
            }
            assertThat(prometheus.query("consul_praetor_service_instances{service='web',status='passing'} == 0"))
                    .singleElement()
                    .asString()
                    .doesNotContain("\"s" + (servers.indexOf(former) + 1) + "\"");
        });
        fires("PraetorNoHealthyInstance", "service='web'");
        put("/v1/agent/service/register", "{\"Name\": \"web\"}");
        down.clears();
    }

    private void blockedRegistration() throws IOException {
        s1.configure("service", "service { name = \"db\" }");
        doctor.prepare("reload");
        Alert blocked = fires("PraetorWarning", "problem='registration-rejected'");
        s1.configure("service", "");
        doctor.prepare("reload");
        blocked.clears();
    }

    private void slowServers() throws IOException {
        for (Node server : servers) {
            server.delaySyncs(150_000);
        }
        Alert commits = fires("PraetorSlowCommits", CLUSTER, () -> put("/v1/kv/slow", "x"));
        for (Node server : servers) {
            server.delaySyncs(0);
        }
        commits.clears();

        TestAgent follower = process(servers.get((servers.indexOf(leader()) + 1) % 3));
        follower.signal("STOP");
        Alert contact = fires("PraetorSlowFollowers", CLUSTER);
        follower.signal("CONT");
        contact.clears();
        awaitHealthy();
    }

    private void frequentElections() {
        fires("PraetorFrequentElections", CLUSTER, () -> leader().send("POST", "/v1/operator/raft/transfer-leader", ""))
                .clears();
    }

    private void failingServers() throws IOException {
        Node s2 = servers.get(1);
        Node s3 = servers.get(2);
        process(s3).kill();
        List<Alert> alerts = new ArrayList<>(List.of(
                fires("PraetorAgentDown", "instance='s3'"), fires("PraetorWarning", "problem='server-unhealthy'")));

        // Autopilot removes the server from Raft and from the catalog, so Prometheus drops the target.
        doctor.prepare("operator", "autopilot", "set-config", "-cleanup-dead-servers=true");
        alerts.add(fires("PraetorWarning", "problem='server-missing'"));

        process(s2).kill();
        alerts.add(fires("PraetorNoLeader", CLUSTER));
        process(s1).kill();
        alerts.add(fires("PraetorServersDown", CLUSTER));

        for (Node server : servers) {
            launch(server);
        }
        awaitHealthy();
        alerts.forEach(Alert::clears);
    }

    private void neglectedAgents() throws Exception {
        processes.values().forEach(TestAgent::kill);
        TestAgent small = TestAgent.withHeap("128m", directory, List.of("-dev"));
        others.add(small);
        Node client = new Node(directory, "client", "127.0.0.1").start();
        others.add(client);
        scrapeInLab(small.httpPort(), client.port("http"));

        Alert cutOff = fires("PraetorAgentCutOff", LAB);
        assertThat(client.put("/v1/agent/join/" + small.lanAddress(), "")).isEqualTo(200);
        cutOff.clears();

        String value = "x".repeat(256 << 10);
        Alert full = fires("PraetorFailure", "problem='store-full'", () -> {
            while (small.put("/v1/kv/" + UUID.randomUUID(), value).statusCode() == 200) {
                // Fills the store.
            }
        });
        small.delete("/v1/kv/?recurse");
        full.clears();

        String pid = String.valueOf(small.process().pid());
        Alert descriptors = fires("PraetorFileDescriptorsLow", LAB, () -> {
            try (Stream<Path> open = Files.list(Path.of("/proc", pid, "fd"))) {
                ExternalProgram.run(
                        directory, Map.of(), "prlimit", "--pid", pid, "--nofile=" + (open.count() + 4) + ":");
            }
        });
        ExternalProgram.run(directory, Map.of(), "prlimit", "--pid", pid, "--nofile=1024:");
        descriptors.clears();

        Node foreign = new Node(directory, "foreign", "127.0.0.1").dev().start();
        others.add(foreign);
        Alert split = fires("PraetorSplitCluster", LAB, () -> foreign.put("/v1/agent/join/" + small.lanAddress(), ""));
        foreign.close();
        split.clears();
    }

    private void scrapeInLab(int... ports) throws IOException {
        List<String> targets = new ArrayList<>();
        for (int port : ports) {
            targets.add("\"127.0.0.1:" + port + "\"");
        }
        Files.writeString(directory.resolve("lab.json"), "[{\"targets\": " + targets + "}]");
    }

    private static List<String> manual(String language) throws IOException {
        return Pattern.compile("(?s)```" + language + "\n(.*?)```")
                .matcher(Files.readString(Executable.root().resolve("docs/operate/monitoring/metrics.md")))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    /** The filter is for {@link #countsEachRequestOnce}. It replaces the retention time that other tests set. */
    private Node server() throws IOException {
        String address = "127.0.0." + (servers.size() + 1);
        Node server = new Node(directory, "s" + (servers.size() + 1), address)
                .configure("z", """
                    addresses { https = "%s" }
                    ports { https = %d }
                    performance { raft_multiplier = 5 }
                    telemetry { prometheus_retention_time = "0s", prefix_filter = ["+consul.rpc.server.call"] }
                    """.formatted(address, httpsPort));
        servers.add(server);
        return server;
    }

    private Node launch(Node server) throws IOException {
        processes.put(server, server.launch(faults));
        return server;
    }

    private TestAgent process(Node server) {
        return requireNonNull(processes.get(server));
    }

    private Node leader() {
        return await().ignoreExceptions()
                .atMost(Duration.ofMinutes(1))
                .until(
                        () -> servers.stream()
                                .filter(server ->
                                        s1.get("/v1/status/leader").join().contains(server.address("server")))
                                .findFirst()
                                .orElseThrow(),
                        _ -> true);
    }

    private void put(String path, String body) {
        eventually(() -> assertThat(s1.put(path, body)).isEqualTo(200));
    }

    private Alert fires(String name, String labels) {
        return fires(name, labels, () -> {});
    }

    /** @param provoke runs before each attempt */
    private Alert fires(String name, String labels, ThrowingRunnable provoke) {
        eventually(() -> {
            provoke.run();
            assertThat(prometheus.query("ALERTS{alertstate='firing',alertname='%s',%s}".formatted(name, labels)))
                    .as("%s{%s} among %s", name, labels, prometheus.query("ALERTS"))
                    .isNotEmpty();
        });
        return () -> {
            eventually(() -> assertThat(prometheus.query("ALERTS{alertname='%s',%s}".formatted(name, labels)))
                    .isEmpty());
            cleared.add(name);
        };
    }

    private interface Alert {
        void clears();
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofMinutes(3))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions()
                .untilAsserted(assertion);
    }
}
