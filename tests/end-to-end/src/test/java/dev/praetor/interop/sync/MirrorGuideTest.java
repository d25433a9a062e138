package dev.praetor.interop.sync;

import static dev.praetor.interop.sync.MirroredProgram.block;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.praetor.build.Ports;
import dev.praetor.interop.agent.EnrolledCluster;
import dev.praetor.interop.agent.ExternalProgram.Result;
import dev.praetor.interop.agent.Postgres;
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
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs docs/develop/nginx.md for each program, on three machines of a cluster from {@code init}. It starts from the
 * configuration of the program's package.
 */
@Tag("slow")
@Tag("soak")
@ParameterizedClass
@MethodSource("dev.praetor.interop.sync.MirroredProgram#all")
final class MirrorGuideTest {

    private record BadChange(int upstream, String line, String message) {}

    private final MirroredProgram program;
    private final List<MirrorMachine> machines = new ArrayList<>();
    private final List<AutoCloseable> started = new ArrayList<>();

    @TempDir
    private Path directory;

    private EnrolledCluster cluster;
    private int upstream;
    private String stock;

    MirrorGuideTest(MirroredProgram program) {
        this.program = program;
    }

    @BeforeEach
    void followTheGuide() throws IOException {
        cluster = new EnrolledCluster(directory);
        started.add(cluster);
        cluster.init("");
        addMachine(EnrolledCluster.FIRST);
        for (String node : List.of("app-1", "app-2")) {
            cluster.join(node, false, "");
            addMachine(node);
        }
        upstream = program.name().equals("pgbouncer") ? startDatabase() : startApplication();
        Files.copy(cluster.file(EnrolledCluster.FIRST, "ca.pem"), directory.resolve("ca.pem"));
        job("export CONSUL_HTTP_TOKEN_FILE=s1/management.token\n" + block("tokens"))
                .assertSuccess();
        job(block("copy").replace("nginx", program.name())).assertSuccess();
        stock = Files.readString(directory.resolve("config/edge").resolve(program.file()));
        commit(1, upstream, "");
        job(block("store")).assertSuccess();
        onAll("cp '" + directory + "/edge.token' /etc/praetor-mirror/edge/token; umask 077\n"
                + block("setup").replace("nginx", program.name()));
        awaitVersion(1);
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : started.reversed()) {
            each.close();
        }
    }

    @Test
    void aBadCommitReachesOneInstanceAndAGoodOneReachesAll() throws IOException {
        String location = " at " + program.file() + ":"
                + (config(1, upstream, "MARK")
                                .lines()
                                .map(String::strip)
                                .toList()
                                .indexOf("MARK")
                        + 1);
        for (BadChange change : List.of(
                new BadChange(
                        upstream,
                        "nonsense here;",
                        "-check (/usr/lib/praetor/mirror/" + program + ") failed with exit code 1" + location),
                new BadChange(upstream, program.ignored(), "-reload ("),
                new BadChange(Ports.free(), "", "critical"))) {
            failOnOneInstance(change);
            onAll("systemctl restart " + program);
            awaitVersion(1);
        }

        failWithThePathsOfThePackage();

        onAll("touch /run/dependency");
        commit(3, upstream, program.dependent());
        job("echo 'Not configuration.' >config/edge/README; echo >>config/edge/" + program.secondFile())
                .assertSuccess();
        assertThat(job(block("rollout")).assertSuccess()).contains("has not tried them: edge/README\n");
        awaitVersion(3);

        // The program can no longer start on version 3.
        onAll("systemctl stop " + program + "; rm /run/dependency");
        awaitReports("critical");
        commit(4, upstream, "");
        job(block("rollout").replace("-canary=1", "")).assertSuccess();
        awaitReports("the program is not running");
        onAll("systemctl start " + program);
        awaitVersion(4);
        onAll("systemctl reload " + program);
    }

    /** Undoes the guide's change of the paths, and edits a file that the program would then take from the package. */
    private void failWithThePathsOfThePackage() throws IOException {
        commit(1, upstream, "");
        Result job = job("""
            cp -r config/edge config/undone
            find config/undone -type f -exec sed -i 's|/etc/praetor-mirror/edge/current/|/etc/%s/|' {} +
            echo >>config/undone/%s
            """.formatted(program, program.secondFile())
                + block("rollout").replace("config/edge", "config/undone"));
        assertThat(job.status()).as(job.output()).isEqualTo(1);
        assertThat(job.output())
                .containsPattern("exit code 1 at " + program + "\\.\\w+:\\d+")
                .contains("Nothing was stored");
        awaitVersion(1);
    }

    private void failOnOneInstance(BadChange change) throws IOException {
        String keys = cluster.get("kv/edge/?recurse");
        String log = "/run/units/praetor-mirror@edge.log";
        onAll(": >" + log + "; touch /run/probing; (while [ -e /run/probing ]; do " + program.probe()
                + " || echo FAILED; sleep 0.5; done) >/run/probes 2>&1 &");
        commit(2, change.upstream(), change.line());
        Result job = job(block("rollout"));
        onAll("rm /run/probing");
        assertThat(job.status()).as(job.output()).isEqualTo(1);
        assertThat(job.output())
                .contains(change.message(), "Nothing was stored")
                .doesNotContain("nonsense");
        assertThat(cluster.get("kv/edge/?recurse")).isEqualTo(keys);
        awaitVersion(1);
        List<MirrorMachine> untouched = machines.stream()
                .filter(machine -> !machine.run("cat " + log).matches("(?s).*(Applied|Rejected).*"))
                .toList();
        assertThat(untouched).hasSize(2);
        assertThat(change.message().startsWith("-check") ? machines : untouched)
                .allSatisfy(
                        machine -> assertThat(machine.run("cat /run/probes")).matches("[1\n]+"));
    }

    private void awaitVersion(int version) {
        for (MirrorMachine machine : machines) {
            await().pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(() -> assertThat(
                                    machine.attempt(program.probe()).output().strip())
                            .as(this::logs)
                            .isEqualTo(String.valueOf(version)));
        }
        awaitReports("applied", "passing");
    }

    private void awaitReports(String... parts) {
        await().pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(cluster.get("praetor/config-reports?prefix=edge/")
                                .split("\"ServiceID\""))
                        .filteredOn(report -> report.contains("\"Status\""))
                        .as(this::logs)
                        .hasSize(3)
                        .allSatisfy(report -> assertThat(report)
                                .contains(parts)
                                .contains("\"Pending\":false", "\"Candidate\":\"none\"")));
    }

    private String logs() {
        return machines.stream()
                .map(machine -> machine.run("tail /run/units/*.log"))
                .toList()
                .toString();
    }

    private void commit(int version, int port, String line) throws IOException {
        Path files = directory.resolve("config/edge");
        Files.writeString(files.resolve("htpasswd"), "a:{PLAIN}b\n");
        Files.writeString(files.resolve("userlist.txt"), "\"monitor\" \"secret\"\n");
        Files.writeString(files.resolve(program.file()), config(version, port, line));
    }

    private String config(int version, int port, String line) {
        return program.config()
                .replace("EXTRA", line)
                .replace("UPSTREAM", String.valueOf(port))
                .replace("VERSION", String.valueOf(version))
                .replace("STOCK", stock);
    }

    private void addMachine(String node) throws IOException {
        String port = String.valueOf(Ports.free());
        MirrorMachine machine = new MirrorMachine(
                directory.resolve("machine-" + node),
                Map.of("PORT", port, "CONSUL_HTTP_ADDR", cluster.agent(node).url()));
        started.add(machine);
        machines.add(machine);
        machine.write("/run/listen", program.listen().replace("PORT", port));
        machine.write("/etc/praetor-mirror/edge/service.hcl", program.service().replaceAll("\\b(80|6432)\\b", port));
    }

    private int startApplication() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
        started.add(() -> server.stop(0));
        return server.getAddress().getPort();
    }

    private int startDatabase() throws IOException {
        int port = Ports.free();
        String prefix = "PGDATA=/run/postgresql/data setpriv --reuid postgres " + Postgres.binDirectory();
        MirrorMachine machine = machines.getFirst();
        machine.run(prefix + "/initdb -A trust -U monitor --no-locale");
        machine.run(prefix + "/pg_ctl start -o '-h 127.0.0.1 -p " + port + "'");
        started.add(() -> machine.run(prefix + "/pg_ctl stop"));
        return port;
    }

    private void onAll(String script) {
        machines.forEach(machine -> machine.run(script));
    }

    private Result job(String script) throws IOException {
        String connect =
                block("connect").replace("10.0.0.1:8501", "127.0.0.1:" + cluster.httpsPort(EnrolledCluster.FIRST));
        return machines.getFirst().attempt("cd '" + directory + "'\n" + connect + script);
    }
}
