package dev.praetor.interop.packages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.interop.agent.Profile;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An upgrade replaces the files of a running agent, which may be restarted much later. */
@Tag("slow")
@Tag("soak")
final class ReplacedFilesTest {

    @Test
    void agentKeepsWorkingWithoutItsJarsAndTheRuntimesProcessHelper(@TempDir Path directory) throws IOException {
        Profile.require("packages");
        Path home = Files.createDirectory(directory.resolve("praetor"));
        String archive = HostSystem.builtPackage("-linux-x64.tar.gz").toString();
        HostSystem.run(home, "tar", "--strip-components=1", "-xzf", archive);
        List<String> flags =
                List.of("-dev", "-enable-script-checks", "-hcl=telemetry { prometheus_retention_time = \"1m\" }");
        try (TestAgent agent = TestAgent.start(home.resolve("praetor").toString(), directory, flags)) {
            HostSystem.run(home, "sh", "-c", "rm lib/*.jar runtime/lib/jspawnhelper");

            agent.put("/v1/agent/check/register", """
                {"Name": "script", "Args": ["echo", "still running"], "Interval": "1s"}
                """);
            await().untilAsserted(() ->
                    assertThat(agent.get("/v1/agent/checks").body()).contains("still running"));
            for (String path : List.of("/ui/", "/v1/agent/metrics?format=prometheus", "/v1/praetor/openapi.json")) {
                assertThat(agent.get(path).statusCode()).as(path).isEqualTo(200);
            }
        }
    }
}
