package dev.praetor.server.endpoint.acl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ResetFileTest {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"13", "13\n13\n", "\n 13\r\n14\r\n", "\ufeff13\r\n"})
    void usesTheFirstNumber(String content) throws IOException {
        Files.writeString(directory.resolve("acl-bootstrap-reset"), content);
        assertThat(new ResetFile(directory).index()).isEqualTo(13);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "index 13", "-13"})
    void allowsNoResetWithoutANumber(String content) throws IOException {
        Files.writeString(directory.resolve("acl-bootstrap-reset"), content);
        assertThat(new ResetFile(directory).index()).isZero();
    }
}
