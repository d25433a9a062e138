package dev.praetor.consensus.jraft.storage;

import dev.praetor.base.file.DurableFile;
import dev.praetor.consensus.ConsensusStartException;
import dev.praetor.consensus.FatalErrorHandler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The file that stores a member's cluster ID. It has the ID on two lines, which reveals a flipped bit.
 * May be used from any thread, but not concurrently.
 */
public final class IdentityFile {
    public static final String NAME = "cluster";

    private static final int ID_LENGTH = 36;

    private final Path file;
    private final String remedy;
    private final FatalErrorHandler fatal;

    public IdentityFile(Path directory, FatalErrorHandler fatal) {
        file = directory.resolve(NAME);
        remedy = "; run " + Remedies.keepData(directory);
        this.fatal = fatal;
    }

    /**
     * Returns the cluster ID, or an empty string if the file does not exist.
     *
     * @throws ConsensusStartException if the file is corrupt or unreadable
     */
    public String load() {
        try {
            if (!Files.exists(file)) {
                return "";
            }
            List<String> lines = Files.readAllLines(file, StandardCharsets.UTF_8).stream()
                    .distinct()
                    .toList();
            // A truncated ID would silently put the server into a cluster of its own.
            if (lines.size() != 1 || lines.getFirst().length() != ID_LENGTH) {
                throw new IOException("the file is damaged");
            }
            return lines.getFirst();
        } catch (IOException cause) {
            throw Remedies.failure("cannot read the cluster ID from " + file, cause, remedy);
        }
    }

    /** Returns the error for a server that has peers but no file. */
    public DamageException missing() {
        return new DamageException("cannot read the cluster ID from " + file + ": the file is missing", remedy, null);
    }

    /** Returns the file's contents for an ID. */
    public static String text(String name) {
        return (name + "\n").repeat(2);
    }

    /** Writes the cluster ID and syncs it to disk. */
    public void save(String name) {
        try {
            DurableFile.replace(file, text(name));
        } catch (IOException cause) {
            fatal.fatal("cannot write the cluster ID to " + file + ": " + cause.getMessage(), cause);
        }
    }
}
