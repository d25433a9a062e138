package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.interop.agent.EnrolledCluster;
import dev.praetor.interop.agent.Executable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs competing deploys with narrow tokens on a cluster from {@code init}, before and after its leader dies. */
@Tag("slow")
@Tag("soak")
final class GuardedDrainTest {

    private static final String WRITE_WEB = "service \"web\" { policy = \"write\" }\n";
    private static final String READ_NODES = "node_prefix \"\" { policy = \"read\" }";
    private static final List<String> TARGETS =
            List.of("-node=c1 -service=web-1", "-node=c1 -service=web-2", "-node=agentless -service=web-3");

    private final EnrolledCluster cluster;

    private record Result(int code, String output) {}

    GuardedDrainTest(@TempDir Path directory) {
        cluster = new EnrolledCluster(directory);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void onlyOneOfSeveralDeploysGetsTheSpareInstance() throws IOException, InterruptedException {
        cluster.init("");
        cluster.join("s2", true, "agentless { agent_api = true }");
        cluster.join("s3", true, "");
        cluster.join("c1", false, "");
        await().until(() -> cluster.get("operator/autopilot/health").contains("\"FailureTolerance\":1"));
        String writer = cluster.token(WRITE_WEB);
        String deployer = cluster.token(WRITE_WEB + READ_NODES);
        String operator = cluster.token("node \"c1\" { policy = \"write\" }");
        register("c1", "web-1", writer);
        register("c1", "web-2", writer);
        register("s2", "web-3", writer);
        String servers = Stream.of("s1", "s2", "s3")
                .map(node -> cluster.agent(node).url())
                .collect(Collectors.joining(","));
        await().until(() -> passing(servers, deployer) == 3);

        String client = cluster.agent("c1").url();
        assertThat(run(client, operator, "maint -enable -min-passing=3").output())
                .contains("a service that the token cannot read")
                .doesNotContain("web");
        assertThat(run(client, writer, "maint -enable -service=web-1 -min-passing=3")
                        .output())
                .contains("2 passing instances of \"web\"");
        assertThat(run(client, writer, "maint -enable -service=web-1 -min-passing=2")
                        .code())
                .isZero();
        assertThat(run(client, writer, "maint -disable -node=c1 -service=web-1 -wait=1m")
                        .output())
                .contains("node:read");
        assertThat(run(client, operator, "maint -disable -node=c1 -wait=1m").output())
                .contains("service:read on all");
        assertThat(run(client, deployer, "maint -disable -service=web-1 -wait=1m")
                        .code())
                .isZero();

        List<Result> results = compete(servers, deployer);
        assertThat(results).filteredOn(result -> result.code() == 0).hasSize(1);
        assertThat(results)
                .filteredOn(result -> result.output().contains("the minimum is 2"))
                .hasSize(2);
        assertThat(passing(servers, deployer)).isEqualTo(2);
        restore(servers, deployer);

        // A drain that meets the failure may have an unknown outcome, but the minimum must hold.
        cluster.agent(EnrolledCluster.FIRST).kill();
        assertThat(compete(servers, deployer))
                .filteredOn(result -> result.code() == 0)
                .hasSizeLessThan(2);
        await().until(() -> run(servers, deployer, "maint -enable -min-passing=2 " + TARGETS.get(0))
                .output()
                .matches("(?s).*(now enabled|the minimum is 2).*"));
        assertThat(passing(servers, deployer)).isEqualTo(2);
        restore(servers, deployer);
    }

    private List<Result> compete(String addresses, String token) throws IOException, InterruptedException {
        List<Process> drains = new ArrayList<>();
        for (String target : TARGETS) {
            drains.add(start(addresses, token, "maint -enable -min-passing=2 " + target));
        }
        List<Result> results = new ArrayList<>();
        for (Process drain : drains) {
            results.add(finish(drain));
        }
        return results;
    }

    private static void restore(String addresses, String token) throws IOException, InterruptedException {
        for (String target : TARGETS) {
            Result result = run(addresses, token, "maint -disable -wait=1m " + target);
            assertThat(result.code()).as(result.output()).isZero();
        }
        assertThat(passing(addresses, token)).isEqualTo(3);
    }

    private void register(String node, String id, String token) {
        String body = "{\"ID\": \"%s\", \"Name\": \"web\", \"Address\": \"192.0.2.1\"}".formatted(id);
        await().until(() -> cluster.agent(node)
                        .put("/v1/agent/service/register?token=" + token, body)
                        .statusCode()
                == 200);
    }

    private static long passing(String addresses, String token) throws IOException, InterruptedException {
        return run(addresses, token, "catalog instances web")
                .output()
                .lines()
                .filter(line -> line.endsWith(" passing"))
                .count();
    }

    private static Result run(String addresses, String token, String line) throws IOException, InterruptedException {
        return finish(start(addresses, token, line));
    }

    private static Process start(String addresses, String token, String line) throws IOException {
        ProcessBuilder command = new ProcessBuilder(
                        Stream.concat(Stream.of(Executable.path()), Stream.of(line.split(" ", -1)))
                                .toList())
                .redirectErrorStream(true);
        command.environment().putAll(Map.of("CONSUL_HTTP_ADDR", addresses, "CONSUL_HTTP_TOKEN", token));
        return command.start();
    }

    private static Result finish(Process process) throws IOException, InterruptedException {
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Result(process.waitFor(), output);
    }
}
