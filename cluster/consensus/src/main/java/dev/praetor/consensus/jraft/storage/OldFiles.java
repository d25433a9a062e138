package dev.praetor.consensus.jraft.storage;

import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import dev.praetor.base.file.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.io.FileUtils;

/** What earlier releases may have left in a Raft directory; see docs/internals/stored-data.md. */
public final class OldFiles {
    /** The term of a lost server that a recovered cluster of 0.3.0 to 0.8.0 has fenced. No election can follow it. */
    public static final long FENCED_TERM = Long.MAX_VALUE;

    private static final String ASIDE = "aside";

    private OldFiles() {}

    /**
     * Cleans up after a crash of 0.6.0 or earlier, which moved the snapshot aside while it applied {@code peers.json}.
     * Restores that snapshot if the new one is incomplete, and deletes it otherwise.
     */
    public static void revertSnapshotBackup(Path snapshots) throws IOException {
        Path backup = snapshots.resolve(ASIDE);
        if (!Files.isDirectory(backup)) {
            return;
        }
        Path index = backup.resolve(ASIDE);
        Path original = snapshots.resolve(Snapshot.JRAFT_SNAPSHOT_PREFIX + Files.readString(index));
        if (Files.isDirectory(original)) {
            FileUtils.deleteQuietly(backup.toFile());
            return;
        }
        Files.delete(index);
        DurableFile.rename(backup, original);
    }
}
