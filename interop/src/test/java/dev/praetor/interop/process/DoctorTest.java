package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.base.JavaRuntime;
import dev.praetor.interop.agent.DefaultDenyAgents;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code doctor} against a server and a client agent with default-deny ACLs. */
@Tag("slow")
final class DoctorTest {
    private static final String NO_ACCESS = "aaaaaaaa-0000-4000-8000-000000000002";

    @TempDir
    private Path directory;

    @Test
    void comparesGcPausesWithTheElectionTimeout() {
        List<String> flags = List.of(
                "-server",
                "-bootstrap",
                "-node=s1",
                "-data-dir=" + directory.resolve("data"),
                "-hcl=performance { raft_multiplier = 3 }");
        try (TestAgent server = TestAgent.start(directory, flags)) {
            await().untilAsserted(() ->
                    assertThat(server.get("/v1/praetor/doctor").body()).containsPattern("s1 \\d+ of 900 ms"));
        }
    }

    /** The launcher does not decode escapes. */
    @Test
    void reportsAServerThatTheLauncherTookForAClient() throws IOException {
        Path config = Files.writeString(directory.resolve("role.json"), "{\"\\u0073erver\": true}");
        List<String> flags = List.of("-bootstrap", "-config-file=" + config, "-data-dir=" + directory.resolve("data"));
        try (TestAgent server = TestAgent.start(directory, flags)) {
            assertThat(server.log()).contains("is a server with a client agent's JVM options");
            assertThat(server.get("/v1/praetor/doctor").body()).contains("Start the agent with the -server flag");
        }
    }

    @Test
    void reportsEveryCheckWithAndWithoutAServer() throws IOException {
        Path data = Files.createDirectories(directory.resolve("client"));
        try (TestAgent server = DefaultDenyAgents.server(directory);
                TestAgent client = DefaultDenyAgents.client(null, directory, data, server)) {
            DefaultDenyAgents.createToken(server, NO_ACCESS, "agent_prefix \"\" { policy = \"read\" }");
            ExternalProgram.Result healthy = run(client, "doctor");
            assertThat(levels(healthy))
                    .containsExactly(
                            "ok leader",
                            "warn quorum",
                            "ok versions",
                            "ok settings",
                            "ok clock",
                            "ok store",
                            "ok gc",
                            JavaRuntime.current().isPatched() ? "ok runtime" : "warn runtime",
                            "ok certificates",
                            "warn tls",
                            "warn gossip",
                            "ok acl",
                            "warn backup");
            assertThat(healthy.status()).isEqualTo(healthy.output().contains("fail  disk") ? 2 : 1);

            ExternalProgram.Result recover = run(client, "operator", "raft", "recover", "-yes");
            assertThat(recover.output()).contains("409", "quorum is not lost");
            assertThat(recover.status()).isEqualTo(1);

            // These requests put the tokens into the client's cache.
            assertThat(client.get("/v1/agent/self" + DefaultDenyAgents.AS_ROOT).statusCode())
                    .isEqualTo(200);
            assertThat(client.get("/v1/agent/self?token=" + NO_ACCESS).statusCode())
                    .isEqualTo(200);
            server.kill();
            ExternalProgram.Result alone = run(client, "doctor");
            assertThat(levels(alone)).hasSize(12).contains("fail leader", "warn clock", "ok acl");
            assertThat(alone.status()).isEqualTo(2);
            assertThat(client.get("/v1/praetor/doctor?token=" + NO_ACCESS).statusCode())
                    .isEqualTo(403);
        }
    }

    /** Omits the disk check, whose result depends on the machine. */
    private static List<String> levels(ExternalProgram.Result result) {
        assertThat(result.output()).containsPattern("(ok  |fail)  disk");
        return result.output()
                .lines()
                .filter(line -> !line.startsWith(" "))
                .map(line -> line.split(" +", 3))
                .filter(words -> !words[1].equals("disk"))
                .map(words -> words[0] + " " + words[1])
                .toList();
    }

    private ExternalProgram.Result run(TestAgent agent, String... arguments) {
        Map<String, String> environment = new HashMap<>(agent.environment());
        environment.put("CONSUL_HTTP_TOKEN", DefaultDenyAgents.ROOT);
        return ExternalProgram.runToExit(
                Duration.ofSeconds(60),
                directory,
                environment,
                Stream.concat(Stream.of(Executable.path()), Stream.of(arguments))
                        .toList());
    }
}
