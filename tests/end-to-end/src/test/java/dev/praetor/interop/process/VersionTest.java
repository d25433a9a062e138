package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where the packaged binary shows Praetor's own version and commit. */
@Tag("slow")
class VersionTest {

    private static final Pattern PRAETOR_LINE =
            Pattern.compile("\nPraetor (\\d+\\.\\d+\\.\\d+\\S*) \\(commit (\\S+)\\)\n");

    @TempDir
    Path directory;

    private static String output(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).isZero();
        return output;
    }

    @Test
    void theCommandTheStartupLogAndTheWebUiShowTheSameBuild() throws IOException, InterruptedException {
        String pretty = output(Executable.path(), "version");
        assertThat(pretty).startsWith("Consul v1.21.4\n");
        Matcher praetorLine = PRAETOR_LINE.matcher(pretty);
        assertThat(praetorLine.find()).as(pretty).isTrue();
        String version = praetorLine.group(1);
        String commit = praetorLine.group(2);
        assertThat(commit)
                .matches(Files.exists(Executable.root().resolve(".git")) ? "[0-9a-f]{8,}(-dirty)?" : "unknown");

        assertThat(output(Executable.path(), "version", "-format=json"))
                .contains("\"Version\": \"" + version + "\"", "\"Commit\": \"" + commit + "\"");
        if (!commit.equals("unknown")) {
            String hash = commit.replace("-dirty", "");
            String seconds = output("git", "-C", Executable.root().toString(), "log", "-1", "--format=%ct", hash);
            assertThat(pretty)
                    .contains("\nRevision " + hash.substring(0, 8) + "\nBuild Date "
                            + Instant.ofEpochSecond(Long.parseLong(seconds.strip())) + "\n");
        }
        try (TestAgent agent = TestAgent.dev(directory)) {
            assertThat(agent.log())
                    .contains(
                            "==> Praetor " + version,
                            "\n==> Starting Consul agent...\n",
                            "Web UI: " + agent.get("/ui/").uri() + "\n");
            assertThat(agent.log()).contains("Praetor: '" + version + " (commit " + commit + ")'");
            assertThat(agent.get("/ui/").body()).contains(version, commit);
        }
    }

    @Test
    void outputUnderTheNameConsulDoesNotMentionPraetor() throws IOException, InterruptedException {
        String consul = Files.createSymbolicLink(directory.resolve("consul"), Path.of(Executable.path()))
                .toString();
        assertThat(output(consul, "version"))
                .contains("\nRevision 00000000\nBuild Date 1970-")
                .endsWith("compatible agents)\n\n");
        assertThat(output(consul, "-h")).doesNotContain("Start here");
        assertThat(output(consul, "version", "-format=json")).doesNotContain("Praetor");
        try (TestAgent agent = TestAgent.start(consul, directory, List.of("-dev"))) {
            assertThat(agent.log())
                    .contains("Version: '1.21.4'")
                    .doesNotContain("Praetor: '", "==> Praetor", "Web UI:");
        }
    }
}
