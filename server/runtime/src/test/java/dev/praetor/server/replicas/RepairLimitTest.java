package dev.praetor.server.replicas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RepairLimitTest {
    private static final long DAY = RepairLimit.PROBATION.toMillis();

    @TempDir
    private Path directory;

    @Test
    void stopsAfterTwoRepairsUntilTheServerAgreesADayLater() throws IOException {
        restarted().acquire(1);
        restarted().agreed(2);
        restarted().acquire(3);
        restarted().agreed(DAY + 2);
        assertThatThrownBy(() -> restarted().acquire(9 * DAY)).hasMessageContaining("differs again after 2 repairs");

        restarted().agreed(9 * DAY);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void replacesADamagedFile() throws IOException {
        Path file = Files.write(directory.resolve(RepairLimit.FILE), new byte[] {-1, 0, 10, 7});
        restarted().acquire(5);
        assertThat(file).hasContent("5");
    }

    private RepairLimit restarted() {
        return new RepairLimit(directory);
    }
}
