package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.build.Ports;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Agents from {@code init} and {@code join} through routine maintenance. Every start uses new ports. */
@Tag("slow")
final class EnrolledAgentsTest {

    private static final String NEW_KEY = "MDEyMzQ1Njc4OWFiY2RlZg==";

    private final List<TestAgent> agents = new ArrayList<>();
    private final int dnsPort = Ports.free(1).getFirst();
    private String token = "";

    @TempDir
    private Path directory;

    @AfterEach
    void stop() {
        agents.forEach(TestAgent::close);
    }

    @Test
    void clientServesDnsAfterMissingAKeyRotationAndLosingItsDataAndItsFirstServer() throws IOException {
        run(Map.of(), "init", "-dns", configure("s1", -1));
        token = Files.readString(directory.resolve("s1/management.token")).strip();
        TestAgent first = start("s1");
        run(Map.of(), "join", configure("c1", dnsPort), run(first, "join-token", "create"));
        run(Map.of(), "join", configure("s2", -1), run(first, "join-token", "create", "-server"));
        TestAgent second = start("s2");
        TestAgent client = start("c1");

        await().until(() -> lookUp().contains("NOERROR"));
        assertThat(client.get("/v1/catalog/nodes").body().strip()).isEqualTo("[]");
        assertThat(client.get("/v1/praetor/grpc").statusCode()).isEqualTo(403);
        run(first, "setup", "dns", "-disable");
        await().until(() ->
                lookUp().contains("NXDOMAIN") && get(client, "praetor/doctor").contains("praetor setup dns"));

        await().until(() ->
                Files.readString(directory.resolve("c1/cluster/servers")).contains(second.lanAddress()));
        client.terminate();
        Files.move(directory.resolve("c1/data"), directory.resolve("lost"));
        String oldKey =
                Files.readString(directory.resolve("c1/cluster/gossip.keyring")).replaceAll("[^\\w+/=]", "");
        long beforeJoin = raftIndex(first, "last_log_index");
        run(Map.of(), "join", configure("c2", -1), run(first, "join-token", "create"));
        for (String step : List.of("-install=" + NEW_KEY, "-use=" + NEW_KEY, "-remove=" + oldKey)) {
            await().untilAsserted(() -> run(first, "keyring", step));
        }
        await().until(() -> raftIndex(first, "last_snapshot_index") > beforeJoin);
        run(first, "setup", "dns");
        await().until(() -> get(first, "status/peers").contains(","));
        await().until(() -> !get(first, "operator/raft/configuration").contains("\"Voter\":false"));
        run(first, "leave");
        first.awaitExit();

        TestAgent returned = start("c1");
        await().until(() -> lookUp().contains("NOERROR"));
        assertThat(directory.resolve("c1/data/serf/local.keyring"))
                .content()
                .contains(NEW_KEY)
                .doesNotContain(oldKey);
        await().untilAsserted(() -> assertThat(get(returned, "praetor/doctor"))
                .contains("\"membership\",\"Level\":\"ok\"", "\"dns\",\"Level\":\"ok\""));
    }

    @Test
    void serverKeepsItsNameAndFailsTheLostMachinesOfASnapshot() throws IOException {
        run(Map.of(), "init", configure("s1", -1));
        token = Files.readString(directory.resolve("s1/management.token")).strip();
        Files.writeString(directory.resolve("s1/rename.hcl"), "node_name = \"other\"");
        TestAgent server = start("s1");
        assertThat(directory.resolve("s1/cluster/node-name")).hasContent("s1");
        server.put("/v1/catalog/register?token=" + token, """
            {"Node": "lost", "Address": "127.0.0.9", "Check": {"CheckID": "serfHealth", "Name": "a", "Status": "passing"}}
            """);

        server.put("/v1/catalog/deregister?token=" + token, "{\"Node\": \"s1\", \"ServiceID\": \"consul\"}");
        run(server, "snapshot", "save", "lost.snap");
        run(server, "snapshot", "restore", "lost.snap");

        // A full pass would also register the server, but it would remove the lost node.
        await().until(() -> get(server, "catalog/service/consul").contains("\"Node\":\"s1\""));
        await().untilAsserted(() -> assertThat(get(server, "health/state/critical"))
                .contains("\"Node\":\"lost\"")
                .doesNotContain("\"Node\":\"s1\""));
    }

    @Test
    void agentRemovesItsOwnLeftoversThatAreHiddenFromDns() throws IOException {
        run(Map.of(), "init", "-dns", configure("s1", -1));
        token = Files.readString(directory.resolve("s1/management.token")).strip();
        TestAgent server = start("s1");
        await().until(() -> get(server, "acl/tokens").contains("praetor-agent-dns"));
        run(
                server,
                "acl",
                "policy",
                "update",
                "-name=praetor-agent-dns",
                "-rules=node_prefix \"\" { policy = \"read\" } service \"db\" { policy = \"deny\" }");
        for (String node : List.of("s1", "external")) {
            assertThat(server.put("/v1/catalog/register?token=" + token, """
                {"Node": "%s", "Address": "127.0.0.1", "SkipNodeUpdate": true, "Service": {"Service": "db"}}
                """.formatted(node))
                            .statusCode())
                    .isEqualTo(200);
        }
        run(server, "reload");
        await().untilAsserted(() -> assertThat(get(server, "catalog/service/db"))
                .contains("\"external\"")
                .doesNotContain("\"s1\""));

        token = Files.readString(directory.resolve("s1/cluster/agent.token")).strip();
        assertThat(get(server, "catalog/node-services/external"))
                .contains("\"external\"")
                .doesNotContain("\"db\"");
    }

    private String configure(String node, int dns) throws IOException {
        Path config = Files.createDirectory(directory.resolve(node));
        Files.writeString(
                config.resolve("own.hcl"), """
                    node_name = "%s"
                    bind_addr = "127.0.0.1"
                    performance { leave_drain_time = "100ms" }
                    autopilot { server_stabilization_time = "1s" }
                    ports { https = %d  dns = %d  grpc = -1  grpc_tls = -1 }
                    """.formatted(node, Ports.free(1).getFirst(), dns));
        return "-config-dir=" + config;
    }

    private TestAgent start(String node) {
        TestAgent agent =
                TestAgent.launch(Executable.path(), directory, List.of("-config-dir=" + directory.resolve(node)));
        agents.add(agent);
        await().ignoreExceptions()
                .untilAsserted(() ->
                        assertThat(get(agent, "catalog/nodes")).as(agent::log).contains("\"Node\":\"" + node));
        return agent;
    }

    private String get(TestAgent agent, String path) {
        return agent.get("/v1/" + path + "?token=" + token).body();
    }

    private long raftIndex(TestAgent server, String name) {
        return Long.parseLong(get(server, "agent/self").replaceFirst("(?s)^.*\"" + name + "\":\"(\\d+)\".*", "$1"));
    }

    private String lookUp() {
        return ExternalProgram.runToExit(
                        Duration.ofSeconds(60),
                        directory,
                        Map.of(),
                        List.of("dig", "@127.0.0.1", "-p", String.valueOf(dnsPort), "consul.service.consul"))
                .output();
    }

    private String run(TestAgent agent, String... arguments) {
        return run(Map.of("CONSUL_HTTP_ADDR", agent.url(), "CONSUL_HTTP_TOKEN", token), arguments);
    }

    private String run(Map<String, String> environment, String... arguments) {
        ExternalProgram.Result result = ExternalProgram.runToExit(
                Duration.ofSeconds(60),
                directory,
                environment,
                Stream.concat(Stream.of(Executable.path()), Stream.of(arguments))
                        .toList());
        assertThat(result.status()).as(result.output()).isZero();
        return result.output().strip();
    }
}
