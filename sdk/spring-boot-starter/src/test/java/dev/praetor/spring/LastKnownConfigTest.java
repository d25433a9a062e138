package dev.praetor.spring;

import static dev.praetor.spring.LastKnownConfig.Copy.VALIDATED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LastKnownConfigTest {

    @TempDir
    private Path directory;

    @Test
    void keepsAnyTextInOnePrivateFile() throws IOException {
        LastKnownConfig copy = new LastKnownConfig(directory.resolve("new"), new Import("app/", true));
        SortedMap<String, String> keys = KeyConverterTest.keys("a b=c", " #日本\n\\u\r\n", "empty", "");

        copy.write(VALIDATED, KeyConverterTest.keys("old", "1"));
        copy.write(VALIDATED, keys);

        assertThat(copy.read(VALIDATED)).isEqualTo(keys);
        assertThat(directory.resolve("new").toFile().list()).hasSize(1);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(copy.file(VALIDATED))))
                .isEqualTo("rw-------");
    }

    @Test
    void readsACopyThatVersion050Saved() throws IOException {
        Files.writeString(
                directory.resolve("praetor-config-d422163b-9668-3743-ad39-63d4aac17747.properties"),
                "#praetor:app/\napp/application.yml=a\\: 1\\n\ncount=1\n");

        assertThat(new LastKnownConfig(directory, new Import("app/", true)).read(VALIDATED))
                .isEqualTo(KeyConverterTest.keys("application.yml", "a: 1\n"));
    }

    @Test
    void remembersABoundedNumberOfSuspectsUntilOneSucceeds() throws IOException {
        LastKnownConfig copy = new LastKnownConfig(directory, new Import("app/", true));
        for (int i = 0; i < 20; i++) {
            copy.setSuspect(KeyConverterTest.keys("a", "v" + i), true);
        }
        copy.write(VALIDATED, KeyConverterTest.keys("a", "v17"));

        assertThat(copy.suspicion(KeyConverterTest.keys("a", "v0"))).isZero();
        assertThat(copy.suspicion(KeyConverterTest.keys("a", "v17"))).isZero();
        assertThat(copy.suspicion(KeyConverterTest.keys("a", "v18")))
                .isPositive()
                .isLessThan(copy.suspicion(KeyConverterTest.keys("a", "v19")));
    }

    @Test
    void emptiedFileIsNotAnEmptyConfiguration() throws IOException {
        LastKnownConfig copy = new LastKnownConfig(directory, new Import("app/", false));
        Files.createFile(copy.file(VALIDATED));

        assertThatThrownBy(() -> copy.read(VALIDATED)).hasMessageContaining("is damaged");
    }
}
