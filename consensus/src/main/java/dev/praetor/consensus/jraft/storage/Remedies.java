package dev.praetor.consensus.jraft.storage;

import dev.praetor.base.go.FileErrors;
import dev.praetor.consensus.ConsensusStartException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** Chooses the advice for a file that cannot be opened. Only damage justifies replacing or deleting data. */
public final class Remedies {
    public static final String REBUILD = "; nothing was changed. If no other server has the data, keep this data"
        + " directory, start with an empty one and run \"snapshot restore\" on a backup or on a file in recovery/ (see"
        + " docs/operate/failures/damaged-files.md#when-there-is-no-quorum-to-repair-from)";

    private static final String ENVIRONMENT =
            "; check the disk's free space, the permissions and the limit on open files, and start again";

    private Remedies() {}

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

    static boolean isDamage(Exception cause) {
        Status status = status(cause);
        if (status != null && status.getCode() == Status.Code.IOError) {
            // RocksDB's Java API has no code for a missing file.
            return String.valueOf(cause.getMessage()).contains("No such file or directory");
        }
        return !(cause instanceof FileSystemException) || cause instanceof NoSuchFileException;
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
