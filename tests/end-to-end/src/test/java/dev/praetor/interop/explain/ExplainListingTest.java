package dev.praetor.interop.explain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a listing explanation says why an entry is in the catalog and gives a command that removes it. */
@Tag("slow")
final class ExplainListingTest {

    private static final Pattern COMMAND = Pattern.compile("\"Command\":\"((?:[^\"\\\\]|\\\\.)*)\"");

    @TempDir
    private Path directory;

    private TestAgent client(TestAgent server) throws IOException {
        Path data = Files.createDirectories(directory.resolve("client"));
        return TestAgent.start(
                directory,
                List.of("-node", "client", "-data-dir", data.toString(), "-retry-join", server.lanAddress()));
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(100));
    }

    private static String explain(TestAgent agent, String query) {
        return agent.get("/v1/praetor/explain/listing?" + query).body();
    }

    /** Runs the explanation's command in a shell that points at the agent. */
    private static void runSuggestedCommand(String explanation, TestAgent agent)
            throws IOException, InterruptedException {
        Matcher command = COMMAND.matcher(explanation);
        assertThat(command.find()).as(explanation).isTrue();
        String line = command.group(1).replaceAll("\\\\(.)", "$1");
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", line).redirectErrorStream(true);
        shell.environment().putAll(agent.environment());
        shell.environment()
                .merge("PATH", Path.of(Executable.path()).getParent().toString(), (path, root) -> root + ":" + path);
        Process process = shell.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as("%s: %s", line, output).isZero();
    }

    private static void awaitGone(TestAgent server, String path, String name) {
        await().until(() -> !server.get("/v1/catalog/" + path).body().contains("\"" + name + "\""));
    }

    @Test
    void suggestedCommandRemovesTheInstance() throws IOException, InterruptedException {
        ExternalProgram.require("curl");
        try (TestAgent server = TestAgent.start(directory, List.of("-dev", "-node", "server"));
                TestAgent client = client(server)) {
            server.put("/v1/catalog/register", """
                {"Node": "outside", "Address": "10.0.0.7", "Service": {"ID": "it's", "Service": "db"}, "Checks": [
                  {"CheckID": "c", "Name": "c", "ServiceID": "it's", "Definition": {"DeregisterCriticalServiceAfter": "90m"}}]}
                """);
            String outside = explain(client, "node=outside&id=it%27s");
            assertThat(outside)
                    .contains("until a client deregisters it", "\"DeregisterAfter\":\"1h30m0s\"", "\"By\":\"catalog\"");
            runSuggestedCommand(outside, server);
            awaitGone(server, "services", "db");

            client.put("/v1/agent/service/register", "{\"Name\": \"web\"}");
            await().until(() -> server.get("/v1/catalog/services").body().contains("\"web\""));
            String held = explain(client, "node=client&id=web");
            assertThat(held).contains("\"Agent\":\"alive\"", "\"By\":\"agent\"");
            runSuggestedCommand(held, client);
            awaitGone(server, "services", "web");

            client.kill();
            await().until(() -> explain(server, "node=client").contains("force-leave"));
            String failed = explain(server, "node=client&pretty");
            assertThat(failed).contains("\"failed\"").containsPattern("\"Until\": \"2[^\"]+Z\"");
            runSuggestedCommand(failed.replace("\": \"", "\":\""), server);
            awaitGone(server, "nodes", "client");
            assertThat(server.get("/v1/praetor/explain/listing?node=client").statusCode())
                    .isEqualTo(404);
        }
    }
}
