package dev.praetor.interop.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What the first released program left behind opens whole: the data directories of a server and of a client agent, and an archive. Beside them lie the answers
 * that it gave last.
 */
final class ReleasedDataTest {

    @TempDir
    private static Path directory;

    private static Map<String, @Nullable Object> answers;

    @BeforeAll
    static void unpack() throws IOException {
        try (InputStream file = ReleasedDataTest.class.getResourceAsStream("/released/first.zip");
                ZipInputStream zip = new ZipInputStream(Objects.requireNonNull(file))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path target = directory.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(target);
                } else {
                    Files.write(target, zip.readAllBytes());
                }
            }
        }
        answers = Archives.map(Archives.json(Files.readAllBytes(directory.resolve("answers.json"))));
    }

    private static @Nullable Object read(TestAgent agent, String path) {
        return Archives.json(Archives.get(agent.url(), path).body());
    }

    private static List<String> flags(String node, String data) {
        return List.of("-node=" + node, "-data-dir=" + directory.resolve(data));
    }

    @Test
    void aServerHasAllThatItHadAndTakesTheArchive() throws IOException {
        // By default a server refuses to start when it last ran more than a week ago.
        List<String> flags = List.of("-server", "-bootstrap", "-hcl=server_rejoin_age_max = \"876000h\"");
        try (TestAgent server = TestAgent.start(
                directory,
                Stream.concat(flags.stream(), flags("server-one", "server").stream())
                        .toList())) {
            Archives.map(answers.get("reads")).forEach((path, answer) -> {
                // The address of the server itself is another one now.
                if (!path.equals("/v1/catalog/nodes")) {
                    assertThat(read(server, path)).as(path).isEqualTo(answer);
                }
            });
            Archives.Answer restored =
                    Archives.restore(server.url(), Files.readAllBytes(directory.resolve("archive.snap")));
            assertThat(restored.status()).as(restored.text()).isEqualTo(200);
            assertThat(String.valueOf(read(server, "/v1/kv/?keys")))
                    .contains("before/big", "before/n/099")
                    .doesNotContain("after/");
        }
    }

    @Test
    void aClientAgentHasItsServices() {
        try (TestAgent client = TestAgent.launch(Executable.path(), directory, flags("client-one", "client"))) {
            Awaitility.await()
                    .atMost(Duration.ofSeconds(60))
                    .pollInterval(Duration.ofMillis(50))
                    .ignoreExceptionsMatching(starting ->
                            starting instanceof UncheckedIOException || starting instanceof IllegalStateException)
                    .untilAsserted(
                            () -> assertThat(read(client, "/v1/agent/services")).isEqualTo(answers.get("services")));
            assertThat(Archives.map(read(client, "/v1/agent/checks")).keySet())
                    .isEqualTo(Archives.map(answers.get("checks")).keySet());
        }
    }
}
