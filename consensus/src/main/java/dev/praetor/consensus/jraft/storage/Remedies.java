package dev.praetor.consensus.jraft.storage;

import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** Chooses the advice for a file that cannot be opened. Only damage justifies replacing or deleting data. */
final class Remedies {
    private static final String ENVIRONMENT =
            "; check the disk's free space, the permissions and the limit on open files, and start again";

    private Remedies() {}

    /** Returns advice to append to an error message. */
    static String of(Exception cause, String ifDamaged) {
        Status status = cause instanceof RocksDBException rocks ? rocks.getStatus() : null;
        if (status != null && status.getCode() == Status.Code.IOError) {
            return status.getSubCode() == Status.SubCode.NoSpace
                    ? "; free some space on this disk and start again; the data is intact"
                    : ENVIRONMENT;
        }
        return cause instanceof FileSystemException && !(cause instanceof NoSuchFileException)
                ? ENVIRONMENT
                : ifDamaged;
    }
}
