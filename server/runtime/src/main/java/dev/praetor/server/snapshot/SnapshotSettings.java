package dev.praetor.server.snapshot;

import dev.praetor.base.memory.HeapShare;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Limits for saving and restoring snapshots.
 *
 * @param directory where a snapshot is stored during validation and restore; {@code null} for the system's temporary
 *     directory
 * @param maxStateBytes the maximum size of a restored state in bytes; a larger one is rejected before anything changes
 * @param minFreeBytes the disk space in bytes that an upload must leave free
 * @param maxConcurrentSaves the maximum number of concurrent saves
 */
public record SnapshotSettings(
        @Nullable Path directory, long maxStateBytes, long minFreeBytes, int maxConcurrentSaves) {

    private static final long MIN_FREE_BYTES = 256L << 20;
    private static final int MAX_CONCURRENT_SAVES = 16;

    /** Returns the settings for a server with an optional data directory. */
    public static SnapshotSettings of(@Nullable Path dataDirectory) {
        return new SnapshotSettings(
                dataDirectory == null ? null : dataDirectory.resolve("restore"),
                HeapShare.heap(),
                MIN_FREE_BYTES,
                MAX_CONCURRENT_SAVES);
    }
}
