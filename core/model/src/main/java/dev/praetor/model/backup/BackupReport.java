package dev.praetor.model.backup;

import dev.praetor.model.wire.GoStruct;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The status of one snapshot schedule.
 *
 * @param lockKey the lock of the snapshot agents that run the schedule; {@link #EMBEDDED} if the leader runs it
 * @param interval the time between snapshots
 */
@GoStruct("BackupReport")
public record BackupReport(
        String lockKey, Duration interval, @Nullable List<BackupStatus> destinations) {

    public static final String EMBEDDED = "";

    /** Returns the status of each destination. */
    public List<BackupStatus> statuses() {
        return destinations == null ? List.of() : destinations;
    }
}
