package dev.praetor.consensus.jraft;

import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import dev.praetor.base.file.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.io.FileUtils;

/** Cleans up after a crash of 0.6.0 or earlier, which moved the snapshot aside while it applied {@code peers.json}. */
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
            FileUtils.deleteQuietly(backup.toFile());
            return;
        }
        Files.delete(index);
        DurableFile.rename(backup, original);
    }
}
