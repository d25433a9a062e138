package dev.praetor.agent.local;

import dev.praetor.base.file.DurableFile;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries check results across a planned restart. They apply only within the restart window, while the catalog still
 * shows them. Afterward the node may have failed, and a saved result would return a dead instance to discovery.
 *
 * <p>The file is outside {@code checks/}, where Consul would take it for a definition. The methods
 * block, and only log their errors.
 */
public final class ResultFile {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    private final Path file;

    public ResultFile(Path dataDirectory) {
        file = dataDirectory.resolve("check-results.json");
    }

    /** Returns whether the agent last stopped for a planned restart. */
    public boolean exists() {
        return Files.exists(file);
    }

    /** Saves results with the time of the announcement, which is no later than the start of the window. */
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
     * @return no results unless the window is still open
     */
    public List<SavedResult> take(long wallSeconds, Duration window) {
        try {
            byte[] content = Files.readAllBytes(file);
            DurableFile.delete(file);
            SavedResults saved = JsonReader.decode(content, SavedResultsCodec.INSTANCE, JsonMode.LENIENT);
            long age = wallSeconds - saved.savedAt();
            return age >= 0 && age < window.toSeconds()
                    ? Objects.requireNonNullElse(saved.results(), List.of())
                    : List.of();
        } catch (NoSuchFileException absent) {
            return List.of();
        } catch (IOException | JsonException cause) {
            warn("failed to read the saved check results; the checks start critical", cause);
            return List.of();
        }
    }

    private void warn(String message, Exception cause) {
        LOG.atWarn()
                .addKeyValue("file", file)
                .addKeyValue("error", cause.getMessage())
                .log(message);
    }
}
