package dev.praetor.server.backup;

import dev.praetor.base.go.FileErrors;
import dev.praetor.protocol.snapshot.BackupPlan;
import dev.praetor.protocol.snapshot.Destination;
import dev.praetor.protocol.snapshot.SavedSnapshot;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.time.Instant;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * The result of saving one snapshot to one destination.
 *
 * @param saved whether the snapshot is stored, even if retention then failed
 * @param error empty if both steps succeeded
 */
public record BackupAttempt(boolean saved, String error) {

    private static final Logger LOG = LoggerFactory.getLogger("agent.snapshot");
    private static final int MAX_ERROR_LENGTH = 1024;

    /** Saves a snapshot, deletes those that the plan does not retain, and logs the outcome. Blocks. */
    public static BackupAttempt run(
            Destination destination, SavedSnapshot.Archive source, SnapshotOwner owner, Instant now, BackupPlan plan) {
        String name;
        try {
            name = SnapshotNames.at(now, owner.id()) + (plan.recipients().isEmpty() ? "" : ".age");
            destination.store(name, plan.recipients().encrypt(source));
        } catch (IOException | RuntimeException failure) {
            return failed(destination, false, "failed to save the snapshot: " + describe(failure));
        }
        LoggingEventBuilder saved =
                LOG.atInfo().addKeyValue("destination", destination.name()).addKeyValue("name", name);
        if (!plan.recipients().isEmpty()) {
            saved = saved.addKeyValue(
                    "recipients", String.join(",", plan.recipients().keys()));
        }
        saved.log("Saved snapshot");
        try {
            if (plan.retain() > 0) {
                for (String expired : SnapshotNames.expired(destination.list(), name, plan.retain())) {
                    destination.delete(expired);
                }
            }
        } catch (IOException | RuntimeException failure) {
            return failed(destination, true, "failed to delete old snapshots: " + describe(failure));
        }
        return new BackupAttempt(true, "");
    }

    private static BackupAttempt failed(Destination destination, boolean saved, String error) {
        // An interrupt means that the schedule was stopped.
        if (!Thread.currentThread().isInterrupted()) {
            LOG.atError()
                    .addKeyValue("destination", destination.name())
                    .addKeyValue("error", error)
                    .log("Scheduled snapshot failed");
        }
        return new BackupAttempt(saved, error.substring(0, Math.min(error.length(), MAX_ERROR_LENGTH)));
    }

    private static String describe(Exception failure) {
        if (failure instanceof FileSystemException file) {
            return file.getFile() + ": " + FileErrors.reason(file);
        }
        return Objects.requireNonNullElse(failure.getMessage(), failure.toString());
    }
}
