package dev.praetor.migration.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FinalSnapshotTest {

    private final Recording recording = Recording.of("1.21");

    @TempDir
    Path directory;

    @Test
    void keepsConsulsArchivePrivatelyAndComparesIt() throws IOException {
        StandbyState standby = new StandbyState(recording, 0);
        long cut = recording.index(1);
        Path file = FinalSnapshot.save(directory, cut, recording.snapshot(1));

        assertThat(file).hasBinaryContent(recording.snapshot(1).readAllBytes());
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(FinalSnapshot.difference(file, standby.state(), cut).orElseThrow())
                .startsWith("in table ");
        standby.replay(recording.between(0, 1));
        assertThat(FinalSnapshot.difference(file, standby.state(), cut)).isEmpty();
    }

    @Test
    void keepsNothingOfATruncatedArchive() throws IOException {
        var truncated = new ByteArrayInputStream(recording.snapshot(1).readNBytes(1_000));

        assertThatThrownBy(() -> FinalSnapshot.save(directory, 1, truncated)).isInstanceOf(IOException.class);
        assertThat(directory.resolve("takeover")).isEmptyDirectory();
    }
}
