package dev.praetor.interop.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.client.PraetorClient;
import java.io.DataInputStream;
import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleDescriptor.Requires;
import java.lang.module.ModuleFinder;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The Java client jar must be small, run on Java 17 and have no dependencies. */
final class ClientJarTest {

    private static final int JAVA_17 = 61;

    private Path jar;

    @BeforeEach
    void find() throws URISyntaxException {
        jar = Path.of(PraetorClient.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
    }

    @Test
    void isNoLargerThan400Kilobytes() throws IOException {
        assertThat(Files.size(jar)).isLessThanOrEqualTo(400_000);
    }

    @Test
    void runsOnJava17() throws IOException {
        try (JarFile file = new JarFile(jar.toFile());
                DataInputStream in = new DataInputStream(
                        file.getInputStream(file.getEntry("dev/praetor/client/PraetorClient.class")))) {
            in.readInt();
            in.readUnsignedShort();
            assertThat(in.readUnsignedShort()).isEqualTo(JAVA_17);
        }
    }

    @Test
    void exportsOnlyItsApiAndHasNoDependencies() {
        ModuleDescriptor module =
                ModuleFinder.of(jar).find("dev.praetor.client").orElseThrow().descriptor();
        assertThat(module.exports())
                .extracting(ModuleDescriptor.Exports::source)
                .containsExactly("dev.praetor.client");
        assertThat(module.requires().stream()
                        .filter(each -> !each.modifiers().contains(Requires.Modifier.STATIC))
                        .map(Requires::name)
                        .collect(Collectors.toSet()))
                .containsExactlyInAnyOrder("java.base", "java.net.http");
    }
}
