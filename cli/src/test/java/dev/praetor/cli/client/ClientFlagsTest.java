package dev.praetor.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.cli.FakeAgent;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClientFlagsTest {

    @Test
    void trimsWhitespaceFromEnvironmentVariables() {
        try (FakeAgent agent = new FakeAgent().respond("PUT /v1/agent/leave", "")) {
            agent.withEnv("CONSUL_HTTP_ADDR", " " + agent.address() + "\r")
                    .withEnv("CONSUL_HTTP_TOKEN", "abc\r\n")
                    .withEnv("CONSUL_HTTP_SSL", "false\r")
                    .withEnv("CONSUL_NAMESPACE", "\r");
            assertThat(agent.run("leave").error()).isEmpty();
            assertThat(agent.requests()).containsExactly("PUT /v1/agent/leave");
            assertThat(agent.lastHeader("X-Consul-Token")).isEqualTo("abc");
        }
    }

    @Test
    void rejectsAMultilineToken() {
        try (FakeAgent agent = new FakeAgent().withEnv("CONSUL_HTTP_TOKEN", "abc\r\nX-Other: 1")) {
            assertThat(agent.run("leave").error())
                    .contains("the ACL token contains a newline or another control character");
            assertThat(agent.requests()).isEmpty();
        }
    }

    @Test
    void warnsAboutAnEmptyTokenFileAndUsesTheNextSource(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("token"), "\n");
        try (FakeAgent agent = new FakeAgent().respond("PUT /v1/agent/leave", "")) {
            assertThat(agent.run("leave", "-token-file=" + file, "-token=abc").error())
                    .isEqualTo("Warning: the token file \"" + file + "\" is empty and is ignored\n");
            assertThat(agent.lastHeader("X-Consul-Token")).isEqualTo("abc");
        }
    }

    @Test
    void readsUtf16TokenFiles(@TempDir Path directory) throws IOException {
        Path file = Files.write(directory.resolve("token"), "\ufeffabc\r\n".getBytes(StandardCharsets.UTF_16LE));
        try (FakeAgent agent = new FakeAgent().respond("PUT /v1/agent/leave", "")) {
            agent.run("leave", "-token-file=" + file);
            assertThat(agent.lastHeader("X-Consul-Token")).isEqualTo("abc");
        }
    }
}
