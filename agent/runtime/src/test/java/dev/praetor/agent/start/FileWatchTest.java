package dev.praetor.agent.start;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Change detection for config files. */
class FileWatchTest {

    @TempDir
    Path directory;

    private static FileFingerprints fingerprints(String fingerprint) {
        return new FileFingerprints(Map.of(Path.of("a.hcl"), fingerprint));
    }

    @Test
    void reportsAChangeOnceItHasSettled() {
        Deque<FileFingerprints> polls = new ArrayDeque<>();
        for (String fingerprint : List.of("1", "1", "2", "3", "3", "3", "1", "3", "3")) {
            polls.add(fingerprints(fingerprint));
        }
        FileWatch watch = new FileWatch(polls::remove);
        List<Boolean> notified = new ArrayList<>();
        while (!polls.isEmpty()) {
            notified.add(watch.changed());
        }
        assertThat(notified).containsExactly(false, false, false, true, false, false, false, false);
    }

    @Test
    void detectsFileChangesAndSwappedSymlinks() throws IOException {
        Path configDirectory = Files.createDirectory(directory.resolve("conf.d"));
        Path version = Files.writeString(directory.resolve("v1"), "a = 1");
        Path next = Files.writeString(directory.resolve("v2"), "a = 2");
        Path link = Files.createSymbolicLink(directory.resolve("c.hcl"), version);
        List<Path> watched = List.of(configDirectory, link, directory.resolve("later.pem"));
        FileFingerprints first = FileFingerprints.of(watched);
        assertThat(FileFingerprints.of(watched)).isEqualTo(first);

        Path added = Files.writeString(configDirectory.resolve("b.json"), "{}");
        FileFingerprints second = FileFingerprints.of(watched);
        assertThat(second).isNotEqualTo(first);

        Files.writeString(added, "{ }");
        FileFingerprints third = FileFingerprints.of(watched);
        assertThat(third).isNotEqualTo(second);

        Files.delete(link);
        Files.createSymbolicLink(link, next);
        FileFingerprints fourth = FileFingerprints.of(watched);
        assertThat(fourth).isNotEqualTo(third);

        Files.writeString(directory.resolve("later.pem"), "x");
        assertThat(FileFingerprints.of(watched)).isNotEqualTo(fourth);
    }
}
