package dev.praetor.base.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.file.FileModes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** config.md section 6, log_file. */
class RotatingFileTest {

    private static final Duration DAY = Duration.ofDays(1);

    @TempDir
    Path directory;

    private List<String> names() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(each -> String.valueOf(each.getFileName()))
                    .sorted()
                    .toList();
        }
    }

    private static void write(RotatingFile file, String line) {
        file.write(line.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void namesTheFileInADirectory() throws IOException {
        try (RotatingFile file = RotatingFile.open(directory + "/", 0, DAY, 0)) {
            write(file, "a\n");
        }
        assertThat(directory.resolve("consul.log")).hasContent("a\n");
    }

    @Test
    void rotatesALargeFileWithATimestamp() throws IOException {
        try (RotatingFile file = RotatingFile.open(directory.resolve("x.log").toString(), 4, DAY, 0)) {
            write(file, "one\n");
            write(file, "two\n");
        }
        assertThat(directory.resolve("x.log")).hasContent("two\n");
        assertThat(names()).hasSize(2).anyMatch(name -> name.matches("x-[0-9]+\\.log"));
    }

    @Test
    void keepsTheConfiguredNumberOfFiles() throws IOException {
        try (RotatingFile file = RotatingFile.open(directory.resolve("x.log").toString(), 1, DAY, 2)) {
            for (int i = 0; i < 6; i++) {
                write(file, i + "\n");
            }
        }
        assertThat(names()).hasSize(3);
        assertThat(directory.resolve("x.log")).hasContent("5\n");
    }

    @Test
    void prunesOnlyItsOwnRotatedFilesWhenOpened() throws IOException {
        for (int i = 0; i < 4; i++) {
            Files.createFile(directory.resolve("x-160000000000000000" + i + ".log"));
        }
        Files.createFile(directory.resolve("x-1.log"));
        Files.createFile(directory.resolve("x-audit.log"));

        RotatingFile.open(directory.resolve("x.log").toString(), 0, DAY, 2).close();

        assertThat(names())
                .containsExactly(
                        "x-1.log", "x-1600000000000000002.log", "x-1600000000000000003.log", "x-audit.log", "x.log");
    }

    @Test
    void rejectsAMissingDirectory() {
        Path path = directory.resolve("none/x.log");
        assertThatThrownBy(() -> RotatingFile.open(path.toString(), 0, DAY, 0))
                .hasMessage("open " + path + ": no such file or directory");
    }

    @Test
    void newFilesAreOwnerOnly() throws IOException {
        Path path = directory.resolve("x.log");
        try (RotatingFile file = RotatingFile.open(path.toString(), 1, DAY, 0)) {
            assertThat(Files.getPosixFilePermissions(path)).hasToString("[OWNER_READ, OWNER_WRITE]");
            write(file, "one\n");
            write(file, "two\n");
            assertThat(Files.getPosixFilePermissions(path)).hasToString("[OWNER_READ, OWNER_WRITE]");
        }
    }

    /** What logrotate does: it moves the file, and may put an empty one in its place. */
    @Test
    void recreatesAMovedOrDeletedFile() throws IOException {
        Path path = directory.resolve("x.log");
        AtomicLong nanos = new AtomicLong();
        try (RotatingFile file = RotatingFile.open(path.toString(), 0, DAY, 0, nanos::get)) {
            write(file, "one\n");
            Files.move(path, directory.resolve("x.log.1"));
            write(file, "two\n");
            nanos.addAndGet(1_000_000_000);
            write(file, "three\n");
            assertThat(directory.resolve("x.log.1")).hasContent("one\ntwo\n");
            assertThat(path).hasContent("three\n");

            Files.move(path, directory.resolve("x.log.2"));
            Files.createFile(path);
            nanos.addAndGet(1_000_000_000);
            write(file, "four\n");
            assertThat(path).hasContent("four\n");

            Files.delete(path);
            nanos.addAndGet(1_000_000_000);
            write(file, "five\n");
            assertThat(path).hasContent("five\n");
        }
    }

    /** Grants more than the usual umask allows. Only root can choose an arbitrary group. */
    private static Map<String, Object> shareWithGroup(Path path) throws IOException {
        FileModes.set(path, "rw-rw----");
        try {
            Files.setAttribute(path, "unix:gid", 4);
        } catch (FileSystemException notRoot) {
            // The mode is still tested.
        }
        return modeAndGroup(path);
    }

    private static Map<String, Object> modeAndGroup(Path path) throws IOException {
        return Files.readAttributes(path, "unix:mode,gid");
    }

    @Test
    void keepsModeAndGroupAcrossRotationsAndRestarts() throws IOException {
        Path path = directory.resolve("x.log");
        Map<String, Object> shared;
        try (RotatingFile file = RotatingFile.open(path.toString(), 1, DAY, -1)) {
            write(file, "one\n");
            shared = shareWithGroup(path);
            write(file, "two\n");
            assertThat(modeAndGroup(path)).isEqualTo(shared);
        }
        try (RotatingFile file = RotatingFile.open(path.toString(), 1, DAY, -1)) {
            write(file, "three\n");
            assertThat(path).hasContent("three\n");
            assertThat(modeAndGroup(path)).isEqualTo(shared);

            FileModes.set(path, "rw-------");
            write(file, "four\n");
            assertThat(Files.getPosixFilePermissions(path)).hasSize(2);
        }
    }

    @Test
    void keepsModeAndGroupOfAMovedFileUnlessItWasReplaced() throws IOException {
        Path path = directory.resolve("x.log");
        AtomicLong nanos = new AtomicLong();
        try (RotatingFile file = RotatingFile.open(path.toString(), 0, DAY, 0, () -> nanos.addAndGet(1_000_000_000))) {
            Map<String, Object> shared = shareWithGroup(path);
            write(file, "one\n");
            Files.move(path, directory.resolve("x.log.1"));
            write(file, "two\n");
            assertThat(modeAndGroup(path)).isEqualTo(shared);

            Files.move(path, directory.resolve("x.log.2"));
            Map<String, Object> replaced = modeAndGroup(Files.createFile(path));
            write(file, "three\n");
            assertThat(modeAndGroup(path)).isEqualTo(replaced);
        }
    }
}
