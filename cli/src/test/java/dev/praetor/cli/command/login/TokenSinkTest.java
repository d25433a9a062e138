package dev.praetor.cli.command.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class TokenSinkTest {

    @TempDir
    private Path directory;

    private static void write(Path file) throws IOException {
        try (TokenSink sink = TokenSink.open(file.toString())) {
            sink.commit("secret");
        }
    }

    @Test
    void createsMissingDirectories() throws IOException {
        Path file = directory.resolve("a/b/token");
        write(file);
        assertThat(file).hasContent("secret");
    }

    /** A user with write access to a shared directory must not be able to redirect the token. */
    @Test
    void replacesASymlinkWithoutFollowingIt() throws IOException {
        Path other = Files.writeString(directory.resolve("other"), "mine");
        Path link = Files.createSymbolicLink(directory.resolve("link"), other);
        write(link);
        assertThat(other).hasContent("mine");
        assertThat(link).isRegularFile().hasContent("secret");
        assertThat(Files.isSymbolicLink(link)).isFalse();
    }

    @Test
    void writesIntoAPipeInsteadOfReplacingIt() throws Exception {
        Path pipe = directory.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        CompletableFuture<String> reader = CompletableFuture.supplyAsync(() -> {
            try {
                return Files.readString(pipe);
            } catch (IOException e) {
                return e.toString();
            }
        });
        write(pipe);
        assertThat(reader.get(10, TimeUnit.SECONDS)).isEqualTo("secret");
        assertThat(Files.isRegularFile(pipe)).isFalse();
    }

    /** {@code /dev/stdout} is such a link. */
    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs /proc")
    void writesThroughALinkToAnOpenFile() throws IOException {
        Path link = Files.createSymbolicLink(directory.resolve("out"), Path.of("/proc/self/fd/1000000"));
        assertThatThrownBy(() -> write(link)).hasMessageStartingWith("open " + link + ": ");
        assertThat(Files.isSymbolicLink(link)).isTrue();
    }
}
