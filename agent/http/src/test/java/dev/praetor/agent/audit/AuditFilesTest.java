package dev.praetor.agent.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.config.AuditConfig;
import dev.praetor.base.time.ManualClock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditFilesTest {

    private static final long START_MILLIS = 1_767_225_600_000L;

    private final ManualClock clock = new ManualClock(START_MILLIS);

    @TempDir
    private Path directory;

    private AuditFiles open(String mode, long rotateBytes, long maxFiles) throws IOException {
        return AuditFiles.open(
                new AuditConfig.Sink(
                        "s",
                        directory.resolve("audit.json"),
                        PosixFilePermissions.fromString(mode),
                        Duration.ofHours(1),
                        rotateBytes,
                        maxFiles),
                clock);
    }

    private static void write(AuditFiles files, String... lines) throws IOException {
        List<byte[]> encoded = Stream.of(lines)
                .map(line -> (line + "\n").getBytes(StandardCharsets.UTF_8))
                .toList();
        for (int written = 0; written < lines.length; ) {
            written += files.write(encoded.subList(written, lines.length));
        }
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }

    private List<String> contents() throws IOException {
        List<String> contents = new ArrayList<>();
        for (Path file : files()) {
            contents.add(Files.readString(file));
        }
        return contents;
    }

    @Test
    void namesFilesByTimeAndIgnoresTheUmask() throws IOException {
        try (AuditFiles files = open("rw-rw-rw-", 0, 0)) {
            write(files, "a");
        }
        Path file = directory.resolve("audit-1767225600000000000.json");
        assertThat(files()).containsExactly(file);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-rw-rw-");
    }

    @Test
    void rotatesBySizeBetweenLinesAndByAge() throws IOException {
        try (AuditFiles files = open("rw-------", 4, 0)) {
            write(files, "a", "b", "c", "too long", "d");
            clock.advance(Duration.ofHours(1));
            write(files, "e", "f");
        }
        assertThat(contents()).containsExactly("a\nb\n", "c\n", "too long\n", "d\n", "e\nf\n");
    }

    @Test
    void deletesOnlyItsOwnOldestFiles() throws IOException {
        Files.writeString(directory.resolve("audit-9000000000000000000.json.gz"), "archive");
        Files.writeString(directory.resolve("audit-notes.json"), "notes");
        Files.writeString(directory.resolve("audit-1867225600000000000.json"), "from a fast clock");
        try (AuditFiles files = open("rw-------", 2, 2)) {
            write(files, "a", "b", "c");
        }
        assertThat(contents()).containsExactly("b\n", "c\n", "archive", "notes");
    }

    @Test
    void startsWithoutEventsKeepTheHistory() throws IOException {
        try (AuditFiles files = open("rw-------", 0, 2)) {
            write(files, "a");
        }
        open("rw-------", 0, 2).close();
        open("rw-------", 0, 2).close();
        assertThat(contents()).containsExactly("a\n");
    }

    @Test
    void replacesADeletedFile() throws IOException {
        try (AuditFiles files = open("rw-------", 0, 0)) {
            Files.delete(files().getFirst());
            clock.advance(Duration.ofSeconds(1));
            write(files, "a");
        }
        assertThat(contents()).containsExactly("a\n");
    }
}
