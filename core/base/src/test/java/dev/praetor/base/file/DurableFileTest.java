package dev.praetor.base.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.build.FileSyncs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class DurableFileTest {

    @TempDir
    Path directory;

    @Test
    void syncsNewDirectoriesThenTheContentsThenTheRename() throws IOException {
        Path parent = directory.resolve("new");
        assertThat(FileSyncs.under(directory, () -> {
                    DurableFile.createDirectories(parent);
                    DurableFile.replace(parent.resolve("file"), "contents");
                }))
                .containsExactly(directory, parent.resolve("file.tmp"), parent);
    }

    @Test
    void syncsBothDirectoriesOfAMove() throws IOException {
        Path file = Files.createFile(directory.resolve("file"));
        Path aside = Files.createDirectory(directory.resolve("aside"));
        assertThat(FileSyncs.under(directory, () -> DurableFile.rename(file, aside.resolve("file"))))
                .containsExactly(aside, directory);
    }

    @Test
    void replacesWithAPrivateFileAndDoesNotFollowALeftoverLink() throws IOException {
        Path file = Files.writeString(directory.resolve("file"), "old and longer");
        Path other = Files.writeString(directory.resolve("other"), "other");
        Files.createSymbolicLink(directory.resolve("file.tmp"), other);

        DurableFile.replace(file, "new");

        assertThat(file).hasContent("new");
        assertThat(other).hasContent("other");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(directory.toFile().list()).containsExactlyInAnyOrder("file", "other");
    }

    @Test
    void keepsTheOldContentsWithoutACommit() throws IOException {
        Path file = Files.writeString(directory.resolve("file"), "old");

        try (DurableFile next = DurableFile.open(file, directory.resolve("partial"))) {
            next.stream().write(new byte[100]);
        }

        assertThat(file).hasContent("old");
        assertThat(directory.toFile().list()).containsExactly("file");
    }

    @Test
    void failedRenameLeavesNoTemporaryFile() throws IOException {
        Path occupied = Files.createDirectory(directory.resolve("occupied"));

        assertThatThrownBy(() -> DurableFile.replace(occupied, "new")).isInstanceOf(IOException.class);

        assertThat(directory.toFile().list()).containsExactly("occupied");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void toleratesAFileSystemThatCannotSyncDirectoriesButNotOtherErrors() {
        assertThatCode(() -> DurableFile.syncDirectory(Path.of("/proc/self"))).doesNotThrowAnyException();
        assertThatThrownBy(() -> DurableFile.syncDirectory(directory.resolve("missing")))
                .isInstanceOf(NoSuchFileException.class);
    }
}
