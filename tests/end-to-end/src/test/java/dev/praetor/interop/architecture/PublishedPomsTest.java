package dev.praetor.interop.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The POMs that applications download. */
final class PublishedPomsTest {

    /** An application's build would search a declared repository for every transitive dependency. */
    @ParameterizedTest
    @ValueSource(strings = {".", "sdk/bom", "sdk/client", "sdk/client-grpc", "sdk/spring-boot-starter", "sdk/testing"})
    void declaresNoRepository(String module) throws IOException {
        assertThat(pom(module)).doesNotContain("<repositories>");
    }

    @ParameterizedTest
    @ValueSource(strings = {".", "sdk/bom"})
    void pomWithoutAParentNamesLicenseAndDevelopers(String module) throws IOException {
        assertThat(pom(module)).contains("<licenses>", "<developers>");
    }

    private static String pom(String module) throws IOException {
        return Files.readString(Executable.root().resolve(module).resolve("pom.xml"));
    }
}
