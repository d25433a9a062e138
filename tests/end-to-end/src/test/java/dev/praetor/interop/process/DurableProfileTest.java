package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.TestAgent;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests CPU profiling of a durable server. The JVM samples with SIGUSR2, which the Raft library also tries to handle.
 */
@Tag("slow")
final class DurableProfileTest {

    @TempDir
    private Path directory;

    @Test
    void containsSamplesAndLeavesNoFiles() throws IOException {
        Path working = Files.createDirectory(directory.resolve("working"));
        Path script = directory.resolve("praetor");
        Files.writeString(script, "#!/bin/sh\ncd " + working + " && exec " + Executable.path() + " \"$@\"\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
        List<String> flags = List.of(
                "-server",
                "-bootstrap",
                "-data-dir",
                directory.resolve("data").toString(),
                "-hcl",
                "enable_debug = true");
        try (TestAgent agent = TestAgent.start(script.toString(), directory, flags);
                HttpClient client = HttpClient.newHttpClient()) {
            CompletableFuture<HttpResponse<byte[]>> profile = client.sendAsync(
                    HttpRequest.newBuilder(URI.create(agent.url() + "/debug/pprof/profile?seconds=3"))
                            .build(),
                    HttpResponse.BodyHandlers.ofByteArray());
            while (!profile.isDone()) {
                assertThat(agent.get("/v1/agent/metrics").statusCode()).isEqualTo(200);
            }
            try (InputStream in =
                    new GZIPInputStream(new ByteArrayInputStream(profile.join().body()))) {
                // Function names appear in the profile as plain strings.
                assertThat(new String(in.readAllBytes(), StandardCharsets.ISO_8859_1))
                        .contains("dev.praetor.");
            }
            try (Stream<Path> files = Files.list(working)) {
                assertThat(files).isEmpty();
            }
        }
    }
}
