package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A reload names the changed settings that need a restart, and the agent keeps reporting what it enforces. */
final class ReloadWarningTest {

    private static final String ACL = "acl { enabled = true default_policy = \"%s\" }";

    @Test
    void changedDefaultPolicyIsNamedAndNotAdvertised(@TempDir Path directory) throws IOException, InterruptedException {
        Path file = Files.writeString(directory.resolve("acl.hcl"), ACL.formatted("allow"));
        try (TestAgent agent = TestAgent.start(directory, List.of("-dev", "-config-file", file.toString()))) {
            Files.writeString(file, ACL.formatted("deny"));

            ProcessBuilder command = new ProcessBuilder(Executable.path(), "reload").redirectErrorStream(true);
            command.environment().putAll(agent.environment());
            Process reload = command.start();
            assertThat(new String(reload.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .contains("Warning: these changed settings take effect only after a restart: acl.default_policy\n");
            assertThat(reload.waitFor()).isZero();

            HttpResponse<String> write = agent.put("/v1/kv/a", "b");
            assertThat(write.statusCode()).isEqualTo(200);
            assertThat(write.headers().firstValue("X-Consul-Default-Acl-Policy"))
                    .contains("allow");
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(agent.log())
                            .contains("Changed settings take effect only after a restart", "acl.default_policy"));

            Files.writeString(file, ACL.formatted("allow"));
            assertThat(agent.put("/v1/agent/reload", "").headers().firstValue("X-Praetor-Warning"))
                    .isEmpty();
        }
    }

    @Test
    void aValueThatWouldFailTheNextStartFailsTheReload(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("agent.hcl"), "");
        try (TestAgent agent = TestAgent.start(directory, List.of("-dev", "-config-file", file.toString()))) {
            Map<String, String> errors = Map.of(
                    "log_level = \"purple\"", "Invalid log level: purple",
                    "enable_syslog = true syslog_facility = \"x\"", "invalid syslog_facility: X",
                    "encrypt = \"YWJj\"", "key size must be",
                    "acl { default_policy = \"Deny\" }", "Unsupported default ACL policy: Deny");
            for (Map.Entry<String, String> error : errors.entrySet()) {
                Files.writeString(file, error.getKey() + "\nservice { name = \"web\" }");

                HttpResponse<String> reload = agent.put("/v1/agent/reload", "");

                assertThat(reload.statusCode()).isEqualTo(500);
                assertThat(reload.body()).contains(error.getValue());
                assertThat(agent.get("/v1/agent/services").body()).doesNotContain("web");
            }
        }
    }
}
