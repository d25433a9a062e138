package dev.praetor.server.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.protocol.snapshot.Destination;
import dev.praetor.protocol.snapshot.LocalDestination;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EffectivePlanTest {

    @Test
    void reportsDirectoriesThatAreUnusableOrLostWithTheData(@TempDir Path root) throws IOException {
        Path data = root.resolve("data");
        Destination inside = new LocalDestination(data.resolve("backups"));
        Destination outside = new LocalDestination(root.resolve("data-backups/new"));
        Destination blocked =
                new LocalDestination(Files.createFile(root.resolve("file")).resolve("backups"));

        assertThat(EffectivePlan.directoryProblem(List.of(inside, outside), data))
                .isEmpty();
        assertThat(EffectivePlan.directoryProblem(List.of(inside), data)).contains("inside its data directory");
        assertThat(EffectivePlan.directoryProblem(List.of(outside, blocked), data))
                .contains("cannot write");
    }
}
