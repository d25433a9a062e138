package dev.praetor.agent.start;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PidFileTest {
    @Test
    void removesTheFileOnlyWhileItNamesThisProcess(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("agent.pid");
        Files.writeString(file, "99999999999");
        PidFile.write(file.toString()).close();
        assertThat(file).doesNotExist();

        PidFile own = PidFile.write(file.toString());
        Files.writeString(file, "0");
        own.close();
        assertThat(file).hasContent("0");
    }
}
