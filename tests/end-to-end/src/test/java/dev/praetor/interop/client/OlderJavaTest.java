package dev.praetor.interop.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.client.PraetorClient;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.testing.PraetorServer;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.io.TempDir;

/** Tests the client and the test server from a Java 17 application, where the server runs in a separate process. */
@Tag("slow")
@Tag("soak")
final class OlderJavaTest {

    private static final Path INSTALLED = Path.of("/usr/lib/jvm");

    @Test
    void testServerWorksOnJava17(@TempDir Path directory) throws IOException {
        List<Path> homes = java17Homes();
        if (homes.isEmpty()) {
            System.err.println("SKIPPED, there is no JDK 17 in " + INSTALLED);
        }
        Assumptions.assumeFalse(homes.isEmpty(), "no JDK 17");
        ExternalProgram.copy("java17", directory);
        String classPath = Stream.of(PraetorClient.class, PraetorServer.class, Extension.class, API.class)
                .map(OlderJavaTest::jar)
                .collect(Collectors.joining(File.pathSeparator));
        String output = ExternalProgram.run(
                directory,
                Map.of("PRAETOR_JAVA_HOME", System.getProperty("java.home")),
                homes.getFirst().resolve("bin/java").toString(),
                "-cp",
                classPath,
                "Outside.java");
        assertThat(output.lines()).containsExactly("blue", "1", "0", "blue");
    }

    static String jar(Class<?> type) {
        try {
            return Path.of(type.getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI())
                    .toString();
        } catch (URISyntaxException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    static List<Path> java17Homes() throws IOException {
        if (!Files.isDirectory(INSTALLED)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(INSTALLED)) {
            return entries.filter(home -> Files.isExecutable(home.resolve("bin/javac")))
                    .filter(home -> home.getFileName().toString().contains("17"))
                    .sorted()
                    .toList();
        }
    }
}
