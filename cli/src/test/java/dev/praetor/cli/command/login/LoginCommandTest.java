package dev.praetor.cli.command.login;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.cli.FakeAgent;
import dev.praetor.cli.FakeAgent.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code login} and {@code logout}. The expected output and requests are those of Consul 1.21.4. */
class LoginCommandTest {

    private final FakeAgent agent = new FakeAgent().withEnv("CONSUL_HTTP_TOKEN", "old");

    @TempDir
    private Path directory;

    private Path bearer;
    private Path sink;

    @BeforeEach
    void setUp() throws IOException {
        bearer = Files.writeString(directory.resolve("bearer"), " jwt\r\n");
        sink = directory.resolve("sink");
        agent.respond("POST /v1/acl/login", "{\"SecretID\":\"secret\"}");
    }

    @AfterEach
    void close() {
        agent.close();
    }

    private CommandResult login(String... flags) {
        return agent.run(
                Stream.concat(Stream.of("login", "-method=m"), Stream.of(flags)).toArray(String[]::new));
    }

    private List<String> files() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    @Test
    void writesATokenFileReadableOnlyByItsOwner() throws IOException {
        Files.writeString(sink, "a longer text that stood there before");
        Files.setPosixFilePermissions(sink, PosixFilePermissions.fromString("rw-r--r--"));
        assertThat(login("-bearer-token-file=" + bearer, "-token-sink-file=" + sink, "-meta=pod=p"))
                .isEqualTo(new CommandResult(0, "", ""));
        assertThat(agent.lastRequest())
                .isEqualTo(
                        "POST /v1/acl/login {\"AuthMethod\":\"m\",\"BearerToken\":\"jwt\",\"Meta\":{\"pod\":\"p\"}}");
        assertThat(sink).hasContent("secret");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(sink)))
                .isEqualTo("rw-------");
        assertThat(files()).containsExactly("bearer", "sink");
    }

    @Test
    void doesNotSendAnExistingToken() {
        login("-bearer-token-file=" + bearer, "-token-sink-file=" + sink, "-token-file=/none");
        assertThat(agent.lastHeader("X-Consul-Token")).isEqualTo("null");
    }

    @Test
    void keepsTheOldTokenWhenTheLoginFails() throws IOException {
        Files.writeString(sink, "before");
        agent.respond("POST /v1/acl/login", 403, "Permission denied");
        assertThat(login("-bearer-token-file=" + bearer, "-token-sink-file=" + sink))
                .isEqualTo(new CommandResult(
                        1, "", "Error logging in: Unexpected response code: 403 (Permission denied)\n"));
        agent.respond("POST /v1/acl/login", "{}");
        assertThat(login("-bearer-token-file=" + bearer, "-token-sink-file=" + sink)
                        .error())
                .isEqualTo("Error logging in: the response contains no token\n");
        assertThat(sink).hasContent("before");
        assertThat(files()).containsExactly("bearer", "sink");
    }

    @Test
    void doesNotLogInWhenTheSinkIsUnwritable() {
        assertThat(login("-bearer-token-file=" + bearer, "-token-sink-file=" + directory))
                .isEqualTo(new CommandResult(
                        1, "", "Error writing token to file sink: open " + directory + ": is a directory\n"));
        assertThat(login("-bearer-token-file=" + bearer, "-token-sink-file=" + bearer + "/x")
                        .error())
                .startsWith("Error writing token to file sink: open " + bearer + "/x: ");
        assertThat(agent.requests()).isEmpty();
    }

    @Test
    void reportsUsageErrors() throws IOException {
        Path empty = Files.writeString(directory.resolve("empty"), "\n");
        String[][] cases = {
            {"", "Missing required '-token-sink-file' flag"},
            {"-token-sink-file=s", "Missing required '-bearer-token-file' flag"},
            {"-token-sink-file=s -bearer-token-file=/none", "open /none: no such file or directory"},
            {"-token-sink-file=s -bearer-token-file=" + directory, "read " + directory + ": is a directory"},
            {"-token-sink-file=s -bearer-token-file=" + empty, "No bearer token found in " + empty},
            {"-token-sink-file=s x", "Should have no non-flag arguments."},
            {"-token-sink-file=s -aws-region=r", "Missing '-aws-auto-bearer-token' flag"},
            {
                "-token-sink-file=s -aws-auto-bearer-token -bearer-token-file=f",
                "Cannot use '-bearer-token-file' flag with '-aws-auto-bearer-token'"
            },
            {"-token-sink-file=s -aws-auto-bearer-token -aws-access-key-id=i", "Missing '-aws-secret-access-key' flag"},
            {
                "-token-sink-file=s -aws-auto-bearer-token -aws-session-token=t",
                "Missing '-aws-access-key-id' and '-aws-secret-access-key' flags"
            },
        };
        for (String[] testCase : cases) {
            assertThat(login(testCase[0].isEmpty() ? new String[0] : testCase[0].split(" ")))
                    .isEqualTo(new CommandResult(1, "", testCase[1] + "\n"));
        }
        assertThat(agent.run("login").error()).isEqualTo("Missing required '-method' flag\n");
        assertThat(agent.requests()).isEmpty();
    }

    @Test
    void logsOut() {
        agent.respond("POST /v1/acl/logout", "true");
        assertThat(agent.run("logout")).isEqualTo(new CommandResult(0, "", ""));
        assertThat(agent.lastHeader("X-Consul-Token")).isEqualTo("old");
        agent.respond("POST /v1/acl/logout", 403, "ACL not found");
        assertThat(agent.run("logout").error())
                .isEqualTo("Error destroying token: Unexpected response code: 403 (ACL not found)\n");
        assertThat(agent.run("logout", "x").error()).isEqualTo("Should have no non-flag arguments.\n");
    }
}
