package dev.praetor.server.endpoint.acl;

import dev.praetor.base.text.TextDecoder;
import dev.praetor.base.text.TextException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code acl-bootstrap-reset} in the leader's data directory. Writing the reset index from the bootstrap error
 * to it allows bootstrapping again.
 *
 * @param directory the data directory; {@code null} if the server has none
 */
public record ResetFile(@Nullable Path directory) {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.acl");
    private static final String NAME = "acl-bootstrap-reset";

    /** The first number in the file, which may have been appended to more than once; 0 if there is none. */
    long index() {
        if (directory == null) {
            return 0;
        }
        Path file = directory.resolve(NAME);
        try {
            String content = new String(TextDecoder.read(file), StandardCharsets.UTF_8);
            return Long.parseUnsignedLong(content.strip().split("\\s", 2)[0]);
        } catch (NoSuchFileException absent) {
            return 0;
        } catch (NumberFormatException | TextException malformed) {
            LOG.error(
                    "failed to read bootstrap reset index from {}: the file must start with the reset index that `acl"
                            + " bootstrap` reports",
                    file);
            return 0;
        } catch (IOException unreadable) {
            LOG.error("failed to read bootstrap reset index from {}: {}", file, unreadable.toString());
            return 0;
        }
    }

    /** Deletes the file, which is valid for one use. */
    void delete() {
        if (directory == null) {
            return;
        }
        try {
            Files.deleteIfExists(directory.resolve(NAME));
        } catch (IOException cause) {
            LOG.warn("failed to remove bootstrap file: {}", cause.getMessage());
        }
    }
}
