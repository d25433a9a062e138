package dev.praetor.interop.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.build.Ports;
import dev.praetor.interop.agent.EnrolledCluster;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.Prerequisites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Spring Cloud Consul and python-consul register with the servers through HAProxy, as in
 * docs/develop/agentless.md#a-load-balancer-for-the-servers.
 */
@Tag("slow")
@Tag("soak")
final class AgentlessClientsTest {

    private static final Path APPLICATION = Executable.root().resolve("tests/end-to-end/spring/target/application.jar");

    private static final List<String> SERVERS = List.of(EnrolledCluster.FIRST, "s2", "s3");
    private static final String SETTINGS = """
        agentless { agent_api = true, check_cidrs = ["127.0.0.1/32"] }
        performance { raft_multiplier = 5 }
        """;

    private final Path directory;
    private final EnrolledCluster cluster;
    private final List<Process> processes = new ArrayList<>();
    private final int balancerPort = Ports.free(1).getFirst();
    private final int springPort = Ports.free(1).getFirst();

    AgentlessClientsTest(@TempDir Path directory) {
        this.directory = directory;
        cluster = new EnrolledCluster(directory);
    }

    @AfterEach
    void stop() throws InterruptedException {
        for (Process process : processes) {
            process.destroyForcibly().waitFor();
        }
        cluster.close();
    }

    @Test
    void noInstanceTurnsCriticalWhileEachServerIsKilledInTurn() throws IOException {
        installClients();
        cluster.init(SETTINGS);
        cluster.join("s2", true, SETTINGS);
        cluster.join("s3", true, SETTINGS);
        awaitThreeVoters();
        startBalancer();
        Process spring = startSpring();
        String token = tokenFor("worker");
        start(
                "python",
                "venv/bin/python",
                "worker.py",
                String.valueOf(balancerPort),
                token,
                "http://127.0.0.1:" + springPort + "/greeting");
        eventually()
                .untilAsserted(() -> assertThat(checks())
                        .as(log("python"))
                        .contains("service:orders", "service:worker-ttl", "service:worker-http")
                        .doesNotContain("critical"));
        String before = checks();
        int logged = log("haproxy").length();

        for (String server : SERVERS) {
            cluster.agent(server).kill();
            awaitHeartbeats();
            cluster.start(server);
            awaitThreeVoters();
        }

        // Elections restart TTLs. Once this one has run out, only heartbeats can have kept the others passing.
        String control = "/v1/agent/service/register?token=" + tokenFor("silent");
        eventually()
                .until(() -> cluster.agent("s2")
                                .put(
                                        control,
                                        "{\"Name\":\"silent\",\"Check\":{\"TTL\":\"20s\",\"Status\":\"passing\"}}")
                                .statusCode()
                        == 200);
        eventually().until(() -> cluster.get("health/checks/silent").contains("critical"));
        assertThat(checks()).as("the checks, including their ModifyIndex").isEqualTo(before);
        assertThat(log("haproxy").substring(logged))
                .as("a restarting server must not deny that a token or check exists")
                .doesNotContain("403 /v1/agent/", "404 /v1/agent/");

        spring.destroyForcibly();
        eventually().until(() -> cluster.get("health/state/critical").contains("service:worker-http"));
    }

    private void installClients() {
        Prerequisites.assume(Files.isRegularFile(APPLICATION), "the application is not built");
        ExternalProgram.require("haproxy");
        ExternalProgram.require("python3");
        ExternalProgram.copy("python-consul", directory);
        ExternalProgram.run(directory, Map.of(), "python3", "-m", "venv", "venv");
        ExternalProgram.run(directory, Map.of(), "venv/bin/pip", "install", "-q", "-r", "requirements.txt");
    }

    private String checks() {
        return cluster.get("health/node/agentless?consistent&filter=ServiceName!%3Dsilent");
    }

    private String tokenFor(String service) {
        return cluster.token(
                "service \"" + service + "\" { policy = \"write\" } node \"agentless\" { policy = \"read\" }");
    }

    private void awaitThreeVoters() {
        eventually().until(() -> cluster.get("operator/autopilot/state").contains("\"FailureTolerance\":1"));
    }

    /** Waits until the balancer has logged two more successful heartbeats of each client. */
    private void awaitHeartbeats() throws IOException {
        int seen = log("haproxy").length();
        for (String check : List.of("orders", "worker-ttl")) {
            eventually()
                    .untilAsserted(
                            () -> assertThat(log("haproxy").substring(seen).lines())
                                    .filteredOn(line -> line.startsWith("200 /v1/agent/check/") && line.contains(check))
                                    .hasSizeGreaterThan(1));
        }
    }

    private void startBalancer() throws IOException {
        StringBuilder config =
                new StringBuilder("""
                    global
                      maxconn 100
                    listen praetor
                      bind 127.0.0.1:%d
                      mode http
                      balance roundrobin
                      log stdout format raw local0
                      log-format "%%ST %%HP %%s"
                      timeout connect 5s
                      timeout client 11m
                      timeout server 11m
                      option redispatch 1
                      option httpchk GET /v1/status/leader
                      http-check expect rstring :[0-9]+
                      timeout check 2s
                      default-server check inter 1s fall 3 rise 1 on-marked-down shutdown-sessions ssl ca-file %s
                    """.formatted(balancerPort, cluster.file(EnrolledCluster.FIRST, "ca.pem")));
        for (String server : SERVERS) {
            config.append("  server %s 127.0.0.1:%d\n".formatted(server, cluster.httpsPort(server)));
        }
        Files.writeString(directory.resolve("haproxy.cfg"), config);
        start("haproxy", "haproxy", "-db", "-f", "haproxy.cfg");
    }

    private Process startSpring() throws IOException {
        Files.writeString(directory.resolve("application.properties"), """
            spring.application.name=orders
            server.port=%d
            spring.cloud.consul.port=%d
            spring.cloud.consul.config.acl-token=%s
            spring.cloud.consul.discovery.acl-token=%s
            spring.cloud.consul.discovery.heartbeat.enabled=true
            spring.cloud.consul.discovery.heartbeat.reregister-service-on-failure=true
            spring.cloud.consul.discovery.heartbeat.ttl=20s
            spring.cloud.consul.discovery.heartbeat.interval-ratio=0.1
            spring.cloud.consul.discovery.heartbeat.use-actuator-health=false
            """.formatted(
                        springPort,
                        balancerPort,
                        cluster.token("key_prefix \"config/\" { policy = \"read\" }"),
                        tokenFor("orders")));
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        // Spring exits if an election fails one of its requests during startup.
        for (int attempt = 0; attempt < 3; attempt++) {
            Process spring = start(
                    "spring",
                    java,
                    "-XX:+UseSerialGC",
                    "-XX:TieredStopAtLevel=1",
                    "-Xmx192m",
                    "-jar",
                    APPLICATION.toString());
            eventually().until(() -> !spring.isAlive() || log("spring").contains("Started Application"));
            if (spring.isAlive()) {
                return spring;
            }
        }
        throw new AssertionError(log("spring"));
    }

    private Process start(String name, String... command) throws IOException {
        processes.add(new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(name + ".log").toFile())
                .start());
        return processes.getLast();
    }

    private String log(String name) throws IOException {
        return Files.readString(directory.resolve(name + ".log"));
    }

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofMillis(250));
    }
}
