package dev.praetor.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TtyTest {

    @Test
    void distinguishesTerminalsFromFilesAndPipes(@TempDir Path directory) throws IOException {
        String[] others = {"/dev/null", "pipe:[1234]", "/var/log/a.log", "/dev/pts/3", "/dev/tty1"};
        for (String file : others) {
            Path link = Files.createSymbolicLink(directory.resolve("fd"), Path.of(file));
            assertThat(Tty.isTty(link)).as(file).isEqualTo(file.startsWith("/dev/pts") || file.startsWith("/dev/tty"));
            Files.delete(link);
        }
    }
}
