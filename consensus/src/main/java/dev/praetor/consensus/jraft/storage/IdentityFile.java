package dev.praetor.consensus.jraft.storage;

import dev.praetor.consensus.ConsensusStartException;
import dev.praetor.consensus.FatalErrorHandler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The name of the cluster that a member belongs to, in a file of one line. Any thread, one at a time. */
public final class IdentityFile {

    private static final String NAME = "cluster";
    private static final int ID_LENGTH = 36;

    private final Path file;
    private final FatalErrorHandler fatal;

    public IdentityFile(Path directory, FatalErrorHandler fatal) {
        file = directory.resolve(NAME);
        this.fatal = fatal;
    }

    /**
     * The name, empty when there is no file.
     *
     * @throws ConsensusStartException when the file is damaged or cannot be read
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
            throw unusable(String.valueOf(cause.getMessage()), "; if this is the only server, delete the file", cause);
        }
    }

    /** The error for a server that has peers but no file. */
    public ConsensusStartException missing() {
        return unusable(
                "the file is missing", "; if no server has it, write the same new UUID into it on all servers", null);
    }

    private ConsensusStartException unusable(String reason, String lastResort, @Nullable Throwable cause) {
        return new ConsensusStartException(
                "cannot read which cluster this server belongs to from " + file + ": " + reason
                        + "; restore the file from a backup or copy it from another server of the cluster" + lastResort,
                cause);
    }

    /** Keeps a name; it is on disk when this returns. */
    public void save(String name) {
        try {
            WholeFile.replace(file, name + "\n");
        } catch (IOException cause) {
            fatal.fatal(
                    "cannot write which cluster this server belongs to to " + file + ": " + cause.getMessage(), cause);
        }
    }
}
