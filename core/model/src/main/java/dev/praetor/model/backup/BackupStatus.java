package dev.praetor.model.backup;

import dev.praetor.model.wire.GoStruct;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of scheduled snapshots at one destination.
 *
 * @param destination a directory, or {@code s3://BUCKET}
 * @param lastSuccess when the newest complete snapshot was taken; {@code null} before the first
 * @param lastError why the last attempt failed; empty after a success
 */
@GoStruct("BackupStatus")
public record BackupStatus(String destination, @Nullable Instant lastSuccess, String lastError) {}
