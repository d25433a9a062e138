package dev.praetor.agent.local;

import dev.praetor.base.time.TestSpeedup;
import dev.praetor.model.wire.JsonException;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.model.wire.JsonWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries check results from an agent that stops to its next start. The file is outside {@code checks/}, where Consul and
 * earlier releases would take it for a definition. The methods block, and only log their errors.
 */
public final class ResultFile {

    /** Older results say too little about a service's health. */
    public static final Duration MAX_AGE = Duration.ofMinutes(1);

    private static final Logger log = LoggerFactory.getLogger("agent");

    private final Path file;

    public ResultFile(Path dataDirectory) {
        file = dataDirectory.resolve("check-results.json");
    }

    public void save(List<SavedResult> results, long wallSeconds) {
        try {
            PrivateFiles.write(
                    file, JsonWriter.encode(new SavedResults(wallSeconds, results), SavedResultsCodec.INSTANCE));
        } catch (IOException cause) {
            warn("failed to save check results; the checks will start critical", cause);
        }
    }

    /**
     * Reads and deletes the file, so that a start after a later crash does not use it again.
     *
     * @return null unless the agent has stopped recently. An agent without checks has an empty list
     */
    public @Nullable List<SavedResult> take(long wallSeconds) {
        try {
            byte[] content = Files.readAllBytes(file);
            Files.delete(file);
            SavedResults saved = JsonReader.decode(content, SavedResultsCodec.INSTANCE, JsonMode.LENIENT);
            long age = Math.abs(wallSeconds - saved.savedAt());
            return age <= TestSpeedup.extend(MAX_AGE).toSeconds()
                    ? Objects.requireNonNullElse(saved.results(), List.of())
                    : null;
        } catch (NoSuchFileException absent) {
            return null;
        } catch (IOException | JsonException cause) {
            warn("failed to read the saved check results; the checks start critical", cause);
            return null;
        }
    }

    private void warn(String message, Exception cause) {
        log.atWarn()
                .addKeyValue("file", file)
                .addKeyValue("error", cause.getMessage())
                .log(message);
    }
}
