package dev.praetor.interop.process;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.praetor.build.Ports;
import dev.praetor.interop.agent.DnsLookup;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the shipped alert rules on metrics from three servers and a client agent, first while they are healthy and then
 * in each rule's failure. The rules wait for up to an hour, so {@link AlertRules} replays a few scrapes for that long.
 *
 * <p>A busy test machine causes real elections and slow commits. Therefore each observation is repeated until it holds,
 * which a wrong rule or metric never does, and the healthy cluster is judged by its typical latencies.
 */
@Tag("slow")
@Tag("soak")
final class AlertRulesTest {

    private static final String TOKEN = "aaaaaaaa-0000-4000-8000-000000000001";
    private static final String AS_ROOT = "?token=" + TOKEN;
    private static final List<String> SERVERS = List.of("s1", "s2", "s3");
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final String TELEMETRY = """
        -hcl=telemetry {
          prometheus_retention_time = "1h", disable_hostname = true, prefix_filter = ["+consul.rpc.server.call"]
        }\
        """;

    @TempDir
    private Path directory;

    private final Map<String, TestAgent> agents = new TreeMap<>();
    private final Set<String> fired = new HashSet<>();
    private final DnsLookup dns = new DnsLookup(Ports.free(1).getFirst());
    private AlertRules rules;

    @AfterEach
    void stop() {
        agents.values().forEach(TestAgent::close);
    }

    @Test
    void eachAlertFiresInItsFailureAndNoneOnAHealthyCluster() throws IOException {
        ExternalProgram.require("promtool");
        rules = new AlertRules(directory);
        startCluster();

        eventually(this::countsEachRequestOnce);
        eventually(() -> rules.assertSilent(AlertRules.recurring(List.of(load(), load(), load(), load()), 70)));

        slowMachines();
        faultyDisks();
        conditionalSeries();
        failingServices();
        blockedRegistration();
        frequentElections();
        neglectedServer();
        failingServers();
        assertThat(fired).as("rules with a firing case").containsExactlyInAnyOrderElementsOf(rules.names());
    }

    private void startCluster() throws IOException {
        Files.createDirectory(directory.resolve("services"));
        for (String name : SERVERS) {
            start(name, "-server", "-bootstrap-expect=3");
        }
        start("client", "-config-dir=" + directory.resolve("services"), "-dns-port=" + dns.port());
        eventually(() ->
                assertThat(scrape().sum("consul_autopilot_failure_tolerance")).isPositive());
    }

    private void start(String name, String... more) {
        List<String> flags = new ArrayList<>(List.of(more));
        flags.addAll(List.of("-node=" + name, "-data-dir=" + directory.resolve(name), TELEMETRY));
        // TestAgent shortens Raft's timeouts, so restore the default.
        flags.add("""
            -hcl=performance { raft_multiplier = 5 }
            acl { enabled = true, default_policy = "deny", tokens { initial_management = "%1$s", agent = "%1$s" } }
            """.formatted(TOKEN));
        agents.values().forEach(other -> flags.add("-retry-join=" + other.lanAddress()));
        flags.add("-retry-interval=1s");
        agents.put(name, TestAgent.launch(Executable.path(), directory, flags));
    }

    /** Whichever agent a request enters by, one server runs the endpoint. */
    private void countsEachRequestOnce() {
        Scrape before = scrape();
        for (TestAgent agent : agents.values()) {
            assertThat(agent.put("/v1/kv/counted" + AS_ROOT, "x").body()).isEqualTo("true");
            assertThat(agent.get("/v1/health/service/counted" + AS_ROOT).statusCode())
                    .isEqualTo(200);
        }
        Scrape after = scrape();
        for (String metric : List.of("consul_kvs_apply_count", "consul_health_service_query")) {
            assertThat(after.sum(metric) - before.sum(metric)).as(metric).isEqualTo(agents.size());
        }
        String[] onLeader = {"method=\"KVS.Apply\"", "leader=\"true\""};
        String calls = "consul_rpc_server_call_count";
        assertThat(after.sum(calls, onLeader) - before.sum(calls, onLeader)).isEqualTo(agents.size());
        assertThat(after.sum(calls, "method=\"KVS.Apply\"", "leader=\"false\"")).isPositive();
    }

    /** Sends ordinary requests, including denied and invalid ones, through the client agent. Then scrapes. */
    private Scrape load() {
        TestAgent client = agent("client");
        for (int i = 0; i < 5; i++) {
            assertThat(List.of(
                            client.put("/v1/kv/a" + AS_ROOT, "value " + i).statusCode(),
                            client.put("/v1/agent/service/register" + AS_ROOT, "{\"Name\": \"web\"}")
                                    .statusCode(),
                            client.get("/v1/health/service/web" + AS_ROOT).statusCode(),
                            client.get("/v1/kv/a").statusCode(),
                            client.get("/v1/kv/a?token=unknown").statusCode(),
                            client.put("/v1/agent/service/register", "{\"Name\": \"db\"}")
                                    .statusCode(),
                            client.get("/v1/kv/missing" + AS_ROOT).statusCode(),
                            client.get("/v1/query/missing/execute" + AS_ROOT).statusCode(),
                            client.put("/v1/kv/a" + AS_ROOT + "&acquire=none", "")
                                    .statusCode()))
                    .containsExactly(200, 200, 200, 403, 403, 403, 404, 404, 500);
        }
        return withTypicalLatencies(scrape());
    }

    /** The worst latencies measure the other processes on this machine, so medians and means replace them. */
    private static Scrape withTypicalLatencies(Scrape real) {
        Scrape typical = real.with(
                "consul_runtime_max_gc_pause_ns",
                series -> real.beside(series, "consul_runtime_total_gc_pause_ns")
                        / real.beside(series, "consul_runtime_total_gc_runs"));
        for (String summary : List.of("consul_raft_commitTime", "consul_raft_leader_lastContact")) {
            typical = typical.with(summary, series -> real.beside(series.replace("\"0.99\"", "\"0.5\""), summary));
        }
        return typical;
    }

    /** A test cannot cause these cheaply, so it changes the values of the real series. */
    private void slowMachines() {
        Scrape real = scrape();
        List<Scrape> slow = Collections.nCopies(15, real.with("consul_raft_commitTime", _ -> 150));
        assertThatThrownBy(() -> rules.assertSilent(slow)).hasMessageContaining("PraetorSlowCommits");
        assertFires("PraetorSlowCommits", real, () -> real.with("consul_raft_commitTime", _ -> 150));
        assertFires("PraetorSlowFollowers", real, () -> real.with("consul_raft_leader_lastContact", _ -> 250));
        assertFires("PraetorLongGcPause", real, () -> real.with("consul_runtime_max_gc_pause_ns", _ -> 400e6));
        assertFires(
                "PraetorFileDescriptorsLow",
                real,
                () -> real.with("process_open_fds", series -> 0.9 * real.beside(series, "process_max_fds")));
    }

    /** The tests of {@code doctor} show that the real failures produce these series. */
    private void conditionalSeries() {
        assertFiresWith("PraetorReplicaDiffers", "consul_praetor_replica_differs", 1);
        assertFiresWith("PraetorDatacenterUnreachable", "consul_praetor_federation_servers", 0);
        assertFiresWith("PraetorReplicationStopped", "consul_praetor_replication_failing", 1);
        assertFiresWith("PraetorPeeringBroken", "consul_praetor_peering_broken", 1);
        assertFiresWith("PraetorMeshCaFailing", "consul_praetor_mesh_ca_failing", 1);
        assertFiresWith("PraetorLeafRenewalFailing", "consul_leaf_certs_cert_renewal_failure", 1);
        assertFiresWith("PraetorGatewayCertificateExpiring", "consul_praetor_mesh_inline_certificate_expiry", 86400);
        assertFiresWith("PraetorAgentTokenExpiring", "consul_praetor_agent_token_expiry", 0);
        assertFiresWith("PraetorProxyDenied", "consul_xds_server_denied", 1);
    }

    private void assertFiresWith(String alert, String metric, double value) {
        Scrape real = scrape();
        Map<String, Double> values = new TreeMap<>(real.values());
        values.put(metric + "{job=\"dc1\",instance=\"s1\"}", value);
        assertFires(alert, real, () -> new Scrape(values, real.counters()));
    }

    /** {@code DiskDoctorTest} shows that real faults raise these gauges. */
    private void faultyDisks() {
        Scrape real = scrape();
        assertFires("PraetorDiskStalled", real, () -> real.with("consul_praetor_storage_stalled", _ -> 1));
        assertFires("PraetorDataDamaged", real, () -> real.with("consul_praetor_storage_damaged", _ -> 1));
        assertFires("PraetorDataSetAside", real, () -> real.with("consul_praetor_storage_set_aside", _ -> 1));
        assertFires(
                "PraetorRaftSnapshotFailing", real, () -> real.with("consul_praetor_storage_snapshot_failing", _ -> 1));
    }

    private void failingServices() {
        TestAgent client = agent("client");
        Scrape healthy = scrape();
        String report = """
            {"ServiceID": "web", "Prefix": "config/web/", "Index": 1, "Status": "rejected", "Reason": "no port"}
            """;
        eventually(() -> assertThat(client.put("/v1/praetor/config-reports" + AS_ROOT, report)
                        .statusCode())
                .isEqualTo(200));
        assertFires("PraetorConfigRejected", healthy, this::scrape);

        // PostgresExampleTest shows that real databases report this.
        for (int number = 1; number <= 2; number++) {
            String primary = """
                {"Node": "db%1$d", "Address": "127.0.0.1", "Service": {"Service": "pg"}, "Check": {"Name": "role",
                 "ServiceID": "pg", "Type": "postgresql", "Status": "passing",
                 "Output": "PostgreSQL db%1$d:5432: Success (primary), system 7, timeline 2, started %1$d"}}
                """.formatted(number);
            eventually(() -> assertThat(client.put("/v1/catalog/register" + AS_ROOT, primary)
                            .statusCode())
                    .isEqualTo(200));
        }
        assertFires("PraetorTwoPrimaries", healthy, this::scrape);

        eventually(() -> assertThat(client.put("/v1/agent/service/maintenance/web" + AS_ROOT + "&enable=true", "")
                        .statusCode())
                .isEqualTo(200));
        assertFires("PraetorNoHealthyInstance", healthy, this::scrape);

        // The alert outlasts the last instance and the leader.
        assertThat(client.put("/v1/agent/service/deregister/web" + AS_ROOT, "").statusCode())
                .isEqualTo(200);
        String former = leader();
        eventually(() -> {
            if (leader().equals(former)) {
                agent(former).post("/v1/operator/raft/transfer-leader" + AS_ROOT, "");
            }
            Scrape now = scrape();
            assertThat(now.sum("consul_praetor_service_instances", "service=\"web\""))
                    .isZero();
            assertThat(now.values().keySet())
                    .filteredOn(series -> series.startsWith("consul_praetor_service_"))
                    .isNotEmpty()
                    .noneMatch(series -> series.contains("instance=\"" + former + "\""));
        });
        assertFires("PraetorNoHealthyInstance", healthy, this::scrape);
    }

    private void blockedRegistration() throws IOException {
        Scrape before = scrape();
        Files.writeString(directory.resolve("services/db.hcl"), "service { name = \"db\" }");
        eventually(() -> assertThat(
                        agent("client").put("/v1/agent/reload" + AS_ROOT, "").statusCode())
                .isEqualTo(200));
        assertFires("PraetorRegistrationBlocked", before, this::scrape);
    }

    private void frequentElections() {
        Scrape before = scrape();
        for (int i = 0; i < 6; i++) {
            eventually(() -> assertThat(agent(leader())
                            .post("/v1/operator/raft/transfer-leader" + AS_ROOT, "")
                            .statusCode())
                    .isEqualTo(200));
        }
        assertFiresOn("PraetorFrequentElections", () -> {
            List<Scrape> timeline = new ArrayList<>(Collections.nCopies(30, before));
            timeline.addAll(Collections.nCopies(30, scrape()));
            return timeline;
        });
    }

    /** A server of another cluster, with expiring certificates and a small heap. */
    private void neglectedServer() throws IOException {
        ExternalProgram.run(directory, Map.of(), Executable.path(), "tls", "ca", "create", "-days=10");
        String settings = """
            -hcl=tls { https { cert_file = "%1$s/consul-agent-ca.pem", key_file = "%1$s/consul-agent-ca-key.pem" } }
            connect { ca_config { leaf_cert_ttl = "24h", intermediate_cert_ttl = "100h", root_cert_ttl = "240h" } }
            """.formatted(directory);
        try (TestAgent other = TestAgent.withHeap("128m", directory, List.of("-dev", TELEMETRY, settings))) {
            Callable<Scrape> scrape = () -> Scrape.of(Map.of("other", other), "");
            Scrape before = Scrape.of(Map.of("other", other), "");
            assertFires("PraetorCertificateExpiring", before, scrape);
            assertFires("PraetorMeshRootExpiring", before, scrape);

            String value = "x".repeat(256 << 10);
            eventually(() -> {
                int status = 200;
                while (status == 200) {
                    status = other.put("/v1/kv/" + UUID.randomUUID(), value).statusCode();
                }
                assertThat(status).isEqualTo(507);
            });
            assertFires("PraetorStoreFilling", before, scrape);
            assertFires("PraetorStoreFull", before, scrape);

            eventually(() -> assertThat(
                            other.put("/v1/agent/join/" + agent("s1").lanAddress(), "")
                                    .statusCode())
                    .isEqualTo(200));
            assertFires("PraetorSplitCluster", scrape(), this::scrape);
        }
    }

    private void failingServers() {
        // Otherwise autopilot removes the failed server, and the rest is healthy again.
        String path = "/v1/operator/autopilot/configuration" + AS_ROOT;
        eventually(() -> {
            String kept = agent("s1").get(path).body().replaceFirst("(CleanupDeadServers\": ?)true", "$1false");
            assertThat(agent("s1").put(path, kept).statusCode()).isEqualTo(200);
        });
        eventually(() -> assertThat(dns.addresses("missing.service.consul")).isEqualTo("NXDOMAIN"));
        Scrape before = scrape();

        agent("s1").kill();
        assertFires("PraetorAgentDown", before, this::scrape);
        assertFires("PraetorServerUnhealthy", before, this::scrape);
        assertFires("PraetorNoFailureTolerance", before, this::scrape);
        eventually(() -> assertThat(scrape().sum("consul_members_servers", "instance=\"s3\""))
                .as("live servers")
                .isEqualTo(2));

        agent("s2").kill();
        assertFires("PraetorNoLeader", before, this::scrape);

        agent("s3").kill();
        Scrape allDown = scrape();
        assertThat(agent("client").get("/v1/kv/a" + AS_ROOT).statusCode()).isEqualTo(500);
        assertFires("PraetorClientRpcFailing", allDown, this::scrape);
        assertFires("PraetorDnsUsesLastResults", allDown, () -> {
            assertThat(dns.addresses("missing.service.consul")).isEqualTo("NXDOMAIN");
            return scrape();
        });

        // The alert outlasts every range in the rules, and needs no agent that still runs.
        agent("client").kill();
        assertFiresOn("PraetorServersDown", () -> AlertRules.recurring(List.of(before, scrape()), 25 * 60));
    }

    /** Asserts that an alert fires if the change between two scrapes persists for a quarter of an hour. */
    private void assertFires(String alert, Scrape before, Callable<Scrape> after) {
        assertFiresOn(alert, () -> AlertRules.recurring(List.of(before, after.call()), 15));
    }

    private void assertFiresOn(String alert, Callable<List<Scrape>> timeline) {
        eventually(() -> rules.assertFiring(alert, timeline.call()));
        fired.add(alert);
    }

    private String leader() {
        Scrape now = scrape();
        return SERVERS.stream()
                .filter(name -> now.sum("consul_server_isLeader", "instance=\"" + name + "\"") == 1)
                .findFirst()
                .orElseThrow();
    }

    /** Retries, because an agent cannot resolve the token before the first election. */
    private Scrape scrape() {
        return await().atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInSameThread()
                .ignoreExceptions()
                .until(() -> Scrape.of(agents, TOKEN), _ -> true);
    }

    private TestAgent agent(String name) {
        return requireNonNull(agents.get(name));
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions()
                .untilAsserted(assertion);
    }
}
