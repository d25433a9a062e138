package dev.praetor.interop.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.praetor.build.Ports;
import dev.praetor.interop.agent.EnrolledCluster;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.ExternalProgram.Result;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs docs/develop/nginx.md on three servers from {@code init}, and three client agents with a real nginx each. */
@Tag("slow")
@Tag("soak")
final class NginxGuideTest {

    private final List<NginxMachine> machines = new ArrayList<>();
    private final List<AutoCloseable> started = new ArrayList<>();

    @TempDir
    private Path directory;

    private EnrolledCluster cluster;
    private String upstream;

    @BeforeEach
    void followTheGuide() throws IOException {
        ExternalProgram.require("nginx");
        cluster = new EnrolledCluster(directory);
        started.add(cluster);
        cluster.init("");
        cluster.join("s2", true, "");
        cluster.join("s3", true, "");
        upstream = startApplication(200);
        shell("export CONSUL_HTTP_TOKEN_FILE=s1/management.token\n" + NginxMachine.block("tokens"))
                .assertSuccess();
        commit(upstream);
        shell(NginxMachine.block("store")).assertSuccess();
        for (String node : List.of("app-1", "app-2", "app-3")) {
            cluster.join(node, false, "");
            NginxMachine machine = new NginxMachine(directory.resolve("edge-" + node), cluster.agent(node));
            started.add(machine);
            machines.add(machine);
            machine.start(directory.resolve("edge.token"));
        }
        awaitStoredVersion(200);
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : started.reversed()) {
            each.close();
        }
    }

    @Test
    void aBadCommitReachesOneInstanceAndAGoodOneReachesAll() throws IOException {
        machines.forEach(NginxMachine::startRequests);

        commit(upstream + "; nonsense");
        failOnOneInstance("-check (nginx) failed with exit code 1");
        assertThat(machines)
                .allSatisfy(machine -> assertThat(machine.takeFailures()).isEmpty());

        commit("127.0.0.1:" + Ports.free());
        NginxMachine canary = failOnOneInstance("critical");
        assertThat(canary.takeFailures()).contains("502");
        assertThat(machines)
                .filteredOn(machine -> !machine.equals(canary))
                .allSatisfy(machine -> assertThat(machine.takeFailures()).isEmpty());

        commit(startApplication(202));
        shell(NginxMachine.block("rollout")).assertSuccess();
        awaitStoredVersion(202);
    }

    /** Runs a job that must fail and leave no trace, and returns the only machine that saw its candidate. */
    private NginxMachine failOnOneInstance(String message) {
        String keys = cluster.get("kv/edge/?recurse");
        machines.forEach(NginxMachine::takeLog);
        Result job = shell(NginxMachine.block("rollout"));
        assertThat(job.status()).as(job.output()).isEqualTo(1);
        assertThat(job.output()).contains(message, "Nothing was stored").doesNotContain("nonsense");
        assertThat(cluster.get("kv/edge/?recurse")).isEqualTo(keys);
        awaitStoredVersion(200);
        List<NginxMachine> reached = machines.stream()
                .filter(machine -> machine.takeLog().matches("(?s).*(Applied|Rejected).*"))
                .toList();
        assertThat(reached).hasSize(1);
        return reached.getFirst();
    }

    private void awaitStoredVersion(int status) {
        await().untilAsserted(() -> {
            assertThat(cluster.get("praetor/config-reports?prefix=edge/").split("},"))
                    .hasSize(3)
                    .allSatisfy(report -> assertThat(report)
                            .contains("applied", "passing", "\"Pending\":false", "\"Candidate\":\"none\""));
            assertThat(machines).extracting(NginxMachine::request).containsOnly(String.valueOf(status));
        });
    }

    /** The machines share this host, so each has its port in a file outside the mirrored version. */
    private void commit(String address) throws IOException {
        String template = NginxMachine.block("nginx.conf");
        assertThat(template).contains("10.0.0.5:8080", "listen 80;");
        Files.writeString(
                Files.createDirectories(directory.resolve("config/edge")).resolve("nginx.conf"),
                template.replace("10.0.0.5:8080", address).replace("listen 80;", "include ../../machine.conf;"));
    }

    private String startApplication(int status) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(status, -1);
            exchange.close();
        });
        server.start();
        started.add(() -> server.stop(0));
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    private Result shell(String script) {
        Map<String, String> environment =
                NginxMachine.environment(directory, cluster.agent(machines.isEmpty() ? "s1" : "app-3"));
        return ExternalProgram.runToExit(Duration.ofMinutes(5), directory, environment, List.of("sh", "-ec", script));
    }
}
