package dev.praetor.server.history;

import dev.praetor.base.file.DurableFile;
import dev.praetor.base.go.FileErrors;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@code check-history} file next to the Raft log. If it is missing or corrupt, only the history is lost.
 *
 * @param directory the log's directory; {@code null} if the log is in memory
 */
record HistoryFile(@Nullable Path directory) {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server");
    private static final String NAME = "check-history";

    SavedCheckHistory read() {
        if (directory == null) {
            return SavedCheckHistory.NONE;
        }
        try {
            return MsgpackReader.decode(Files.readAllBytes(directory.resolve(NAME)), SavedCheckHistoryCodec.INSTANCE);
        } catch (NoSuchFileException none) {
            return SavedCheckHistory.NONE;
        } catch (IOException | MsgpackException unusable) {
            LOG.atWarn()
                    .addKeyValue("file", directory.resolve(NAME))
                    .addKeyValue(
                            "error", unusable instanceof IOException io ? FileErrors.reason(io) : unusable.getMessage())
                    .log("cannot read the check history, starting a new one");
            return SavedCheckHistory.NONE;
        }
    }

    synchronized void write(SavedCheckHistory history) {
        if (directory == null) {
            return;
        }
        Path file = directory.resolve(NAME);
        try {
            DurableFile.replace(file, MsgpackWriter.encode(history, SavedCheckHistoryCodec.INSTANCE));
        } catch (IOException cause) {
            LOG.warn("failed to write the check history: {}", cause.getMessage());
        }
    }
}
