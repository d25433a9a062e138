package dev.praetor.interop.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.client.PraetorClient;
import dev.praetor.client.grpc.PraetorResolver;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.jar.JarFile;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the published class, source and Javadoc jars. */
final class PublishedJarsTest {

    private static String jar(Class<?> from) throws URISyntaxException {
        return from.getProtectionDomain().getCodeSource().getLocation().toURI().getPath();
    }

    private static void assertContains(String jar, String entry) throws IOException {
        try (JarFile file = new JarFile(jar)) {
            assertThat(file.getEntry(entry)).as(jar).isNotNull();
            assertThat(file.getEntry("META-INF/LICENSE")).as(jar).isNotNull();
            byte[] notice =
                    file.getInputStream(file.getEntry("META-INF/NOTICE")).readAllBytes();
            assertThat(new String(notice, StandardCharsets.UTF_8))
                    .as(jar)
                    .contains("Consul is a trademark of HashiCorp", "not affiliated");
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {PraetorClient.class, PraetorResolver.class})
    void includeSourcesJavadocAndLicense(Class<?> published) throws IOException, URISyntaxException {
        String name = published.getName().replace('.', '/');
        String jar = jar(published);
        assertContains(jar, name + ".class");
        assertContains(jar.replace(".jar", "-sources.jar"), name + ".java");
        // Modules are named after their package.
        assertContains(jar.replace(".jar", "-javadoc.jar"), published.getPackageName() + "/" + name + ".html");
    }
}
