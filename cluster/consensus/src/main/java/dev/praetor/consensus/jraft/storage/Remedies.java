package dev.praetor.consensus.jraft.storage;

import dev.praetor.base.go.FileErrors;
import dev.praetor.base.text.ShellWord;
import dev.praetor.consensus.ConsensusStartException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/**
 * Tells damage from a problem of the environment, and chooses the advice. Only damage justifies replacing data, so it
 * needs evidence: the file is missing, or it opens and then cannot be read or verified. A full disk, wrong permissions
 * and a lack of file descriptors cause neither.
 */
public final class Remedies {
    public static final String REBUILD = "; nothing was changed. If no other server has the data, keep this data"
            + " directory and your management token, and rebuild the cluster from a backup, a file in recovery/ or the"
            + " result of \"praetor snapshot export DATA_DIR FILE\". A cluster from \"praetor init\" needs that command"
            + " again (see docs/operate/failures/rebuild.md)";

    private static final String ENVIRONMENT =
            "; check the disk's free space, the permissions and the limit on open files, and start again";

    private static final Pattern ROCKS_FILE =
            Pattern.compile("/([0-9]+\\.(?:sst|log)|MANIFEST-[0-9]+|CURRENT|IDENTITY)(?=[: ]|$)");

    /** Only its text tells a bad inode from a lack of file descriptors. In another language, it is not damage. */
    private static final String EIO = "Input/output error";

    private Remedies() {}

    /** Returns the quoted command that makes the member with this Raft directory copy the leader's data. */
    public static String repair(Path directory) {
        return command("-yes ", directory);
    }

    /** Returns the quoted command that lets the member start on its own data. */
    public static String keepData(Path directory) {
        return command("-keep-data ", directory);
    }

    private static String command(String flags, Path directory) {
        return "\"praetor operator raft repair " + flags
                + ShellWord.of(String.valueOf(directory.toAbsolutePath().getParent())) + "\"";
    }

    /** Returns the error for a failed step, which is a {@link DamageException} if the file itself is at fault. */
    public static ConsensusStartException failure(String step, Exception cause, String ifDamaged) {
        String problem = step + ": " + describe(cause);
        return isDamage(cause)
                ? new DamageException(problem, ifDamaged, cause)
                : new ConsensusStartException(problem + ofEnvironment(cause), cause);
    }

    /** Returns an error's message. That of a file system error is often only a path. */
    public static String describe(Exception cause) {
        return cause instanceof FileSystemException error
                ? error.getFile() + ": " + FileErrors.reason(error)
                : String.valueOf(cause.getMessage());
    }

    /** Returns whether a failed read shows that the file itself is at fault. */
    public static boolean isDamage(Exception cause) {
        if (cause instanceof FileSystemException error) {
            return error instanceof NoSuchFileException || EIO.equals(error.getReason());
        }
        return !isRocksIoError(cause);
    }

    /**
     * Returns the reason for a failed read of a database. RocksDB has one code for all I/O errors, so this reads the
     * file that the error names, and returns the original error only if that succeeds.
     */
    static Exception explain(Exception cause, Path database) {
        Matcher name = ROCKS_FILE.matcher(String.valueOf(cause.getMessage()));
        if (!isRocksIoError(cause) || !name.find()) {
            return cause;
        }
        try (InputStream file = Files.newInputStream(database.resolve(name.group(1)))) {
            file.transferTo(OutputStream.nullOutputStream());
            return cause;
        } catch (FileSystemException unopened) {
            return unopened;
        } catch (IOException unreadable) {
            return new IOException(cause.getMessage(), unreadable);
        }
    }

    private static boolean isRocksIoError(Exception cause) {
        Status status = status(cause);
        return status != null && status.getCode() == Status.Code.IOError;
    }

    private static String ofEnvironment(Exception cause) {
        Status status = status(cause);
        return status != null && status.getSubCode() == Status.SubCode.NoSpace
                ? "; free some space on this disk and start again; the data is intact"
                : ENVIRONMENT;
    }

    private static @Nullable Status status(Exception cause) {
        return cause instanceof RocksDBException rocks ? rocks.getStatus() : null;
    }
}
