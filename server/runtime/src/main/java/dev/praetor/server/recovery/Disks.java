package dev.praetor.server.recovery;

import dev.praetor.model.doctor.DiskUsage;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Measures file systems. */
public final class Disks {
    private Disks() {}

    /** Returns the usage of the file system that holds a node's data directory, if it has one. Blocks. */
    public static DiskUsage measure(String node, @Nullable Path directory) {
        // Both sizes are 0 on failure.
        return directory == null
                ? new DiskUsage(node, 0, 0)
                : new DiskUsage(
                        node,
                        directory.toFile().getUsableSpace(),
                        directory.toFile().getTotalSpace());
    }
}
