package dev.praetor.consensus.jraft;

import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import dev.praetor.base.file.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.io.FileUtils;

/** Moves a snapshot aside while another with the same index is written, because JRaft's storage cannot hold both. */
final class SnapshotBackup {

    private static final String NAME = "aside";

    private final Path directory;
    private final Path backup;

    SnapshotBackup(Path directory) {
        this.directory = directory;
        this.backup = directory.resolve(NAME);
    }

    /** Recovers after a crash: restores the old snapshot if the new one is incomplete, and deletes it otherwise. */
    void revert() throws IOException {
        if (!Files.isDirectory(backup)) {
            return;
        }
        Path index = backup.resolve(NAME);
        Path original = directory.resolve(Snapshot.JRAFT_SNAPSHOT_PREFIX + Files.readString(index));
        if (Files.isDirectory(original)) {
            drop();
            return;
        }
        Files.delete(index);
        DurableFile.rename(backup, original);
    }

    void moveAside(long index) throws IOException {
        Path original = directory.resolve(Snapshot.JRAFT_SNAPSHOT_PREFIX + index);
        DurableFile.replace(original.resolve(NAME), Long.toString(index));
        DurableFile.rename(original, backup);
    }

    void drop() {
        FileUtils.deleteQuietly(backup.toFile());
    }
}
