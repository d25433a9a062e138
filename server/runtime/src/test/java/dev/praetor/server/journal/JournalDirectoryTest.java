package dev.praetor.server.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalDirectoryTest {
    @Test
    void clearDeletesOnlyTheFilesOfTheJournal(@TempDir Path shared) throws IOException {
        Path backup = Files.writeString(shared.resolve("backup.snap"), "precious");
        Path log = Files.writeString(shared.resolve("agent.log"), "precious");
        JournalDirectory directory = new JournalDirectory(shared);
        directory.open().close();
        directory.open().close();

        directory.clear();

        try (Stream<Path> files = Files.list(shared)) {
            assertThat(files).containsExactlyInAnyOrder(backup, log);
        }
    }
}
