package dev.praetor.interop.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.client.PraetorClient;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.Prerequisites;
import dev.praetor.testing.PraetorServer;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a dev agent, the CLI, both launchers and the test server without the facilities that macOS or Windows lack:
 * native libraries, {@code /proc}, programs on the {@code PATH}, POSIX permissions, directory syncs, signals, and
 * loopback addresses other than 127.0.0.1.
 */
@Tag("slow")
@Tag("soak")
final class PortabilityTest {

    @Test
    void needsOnlyAJdk(@TempDir Path directory) throws IOException {
        List.of("unshare", "ip", "bash", "curl", "dig").forEach(ExternalProgram::require);
        Prerequisites.assume(isolated(directory, "true").status() == 0, "needs a machine that allows containers");
        ExternalProgram.copy("portability", directory);
        WindowsFileRules.write(directory.resolve("patch"));
        String installation = Executable.root()
                .resolve("packaging/distribution/target/praetor")
                .toString();
        String classPath = Stream.of(Application.class, PraetorClient.class, PraetorServer.class, Extension.class)
                .map(OlderJavaTest::jar)
                .collect(Collectors.joining(File.pathSeparator));

        String output = isolated(directory, "bash", "run.sh", installation, classPath, Application.class.getName())
                .assertSuccess();

        assertThat(output).contains("blue with the file attributes [basic]");
    }

    private static ExternalProgram.Result isolated(Path directory, String... command) {
        return ExternalProgram.runToExit(
                Duration.ofMinutes(8),
                directory,
                Map.of("JAVA_HOME", System.getProperty("java.home")),
                Stream.concat(Stream.of("unshare", "-rnmpf", "--kill-child"), Stream.of(command))
                        .toList());
    }

    /** Starts and resets a server as {@code @PraetorTest} does. */
    static final class Application {

        private Application() {}

        public static void main(String[] arguments) {
            try (PraetorServer server = PraetorServer.create().withConsulCommand("kv put colour blue")) {
                server.run("kv put colour red");
                server.reset();
                System.out.println(server.client().keys().get("colour").orElseThrow() + " with the file attributes "
                        + FileSystems.getDefault().supportedFileAttributeViews());
            }
        }
    }
}
