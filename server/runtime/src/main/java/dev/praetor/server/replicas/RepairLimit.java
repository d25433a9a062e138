package dev.praetor.server.replicas;

import dev.praetor.base.file.DurableFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Counts this server's repairs, so that a difference that keeps returning cannot cause repairs forever. A repair restarts
 * the server, so the count is in a file, with one line for each repair's time. Thread-safe. Methods block.
 */
final class RepairLimit {
    static final String FILE = "replica-repairs";
    static final int MAX_REPAIRS = 2;

    /** A fresh copy always agrees, so only an agreement this long after the last repair resets the count. */
    static final Duration PROBATION = Duration.ofHours(24);

    private final @Nullable Path file;

    /** @param dataDirectory null for an in-memory server, which never restarts and so has no limit */
    RepairLimit(@Nullable Path dataDirectory) {
        file = dataDirectory == null ? null : dataDirectory.resolve(FILE);
    }

    /**
     * Counts a repair.
     *
     * @throws IOException if the limit is reached or the count cannot be saved; the repair must not start
     */
    synchronized void acquire(long nowMillis) throws IOException {
        if (file == null) {
            return;
        }
        List<Long> times = read(file);
        if (times.size() >= MAX_REPAIRS) {
            throw new IOException("it differs again after " + times.size() + " repairs; replace the server, or delete "
                    + file + " to allow another repair");
        }
        DurableFile.replace(
                file,
                Stream.concat(times.stream(), Stream.of(nowMillis))
                        .map(time -> time + "\n")
                        .collect(Collectors.joining()));
    }

    /** Records that this server agreed with the others. */
    synchronized void agreed(long nowMillis) throws IOException {
        if (file != null && read(file).stream().allMatch(time -> nowMillis - time >= PROBATION.toMillis())) {
            Files.deleteIfExists(file);
        }
    }

    /** Skips damaged lines. */
    private static List<Long> read(Path file) throws IOException {
        if (!Files.exists(file)) {
            return List.of();
        }
        return Files.readAllLines(file, StandardCharsets.ISO_8859_1).stream()
                .filter(line -> line.matches("[0-9]{1,18}"))
                .map(Long::valueOf)
                .toList();
    }
}
