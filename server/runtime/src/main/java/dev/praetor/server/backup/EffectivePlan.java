package dev.praetor.server.backup;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.task.Tasks;
import dev.praetor.model.backup.BackupReadiness;
import dev.praetor.protocol.snapshot.BackupConfig;
import dev.praetor.protocol.snapshot.BackupPlan;
import dev.praetor.protocol.snapshot.Destination;
import dev.praetor.protocol.snapshot.LocalDestination;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The plan that this server runs as the leader. Thread-safe. */
final class EffectivePlan {

    private static final Logger LOG = LoggerFactory.getLogger("agent.snapshot");

    private final @Nullable Path dataDirectory;
    private final AtomicBoolean inspecting = new AtomicBoolean();
    private volatile String directoryProblem = "";

    @GuardedBy("this")
    private BackupConfig config;

    @GuardedBy("this")
    private String settings = "";

    /** Null until the settings are parsed, which the apply thread leaves to the first reader. */
    @GuardedBy("this")
    private @Nullable BackupPlan plan;

    EffectivePlan(@Nullable Path dataDirectory, BackupConfig config) {
        this.dataDirectory = dataDirectory;
        this.config = config;
    }

    /** @param schedule the block that applies, as JSON; empty for none */
    synchronized void configure(BackupConfig own, String schedule) {
        config = own;
        if (!schedule.equals(settings)) {
            settings = schedule;
            plan = null;
            directoryProblem = "";
        }
    }

    /** Returns the same instance until the settings change. */
    synchronized BackupPlan get() {
        if (plan == null) {
            plan = settings.isEmpty() ? BackupPlan.NONE : parse(settings);
        }
        return plan;
    }

    @GuardedBy("this")
    private BackupPlan parse(String json) {
        try {
            return config.parser().apply(json);
        } catch (IllegalArgumentException invalid) {
            LOG.atError().addKeyValue("error", invalid.getMessage()).log("cannot use the cluster's snapshot schedule");
            return BackupPlan.NONE;
        }
    }

    synchronized BackupReadiness readiness() {
        boolean scheduled = !get().destinations().isEmpty();
        return new BackupReadiness(!config.settings().isEmpty(), config.disabled(), scheduled, problem(scheduled));
    }

    @GuardedBy("this")
    private String problem(boolean scheduled) {
        if (scheduled) {
            return directoryProblem;
        }
        return settings.isEmpty() ? "" : "cannot use the cluster's schedule (see its log)";
    }

    /** Checks the local destinations in the background, because a network file system can hang. */
    void inspectDirectories() {
        List<Destination> destinations = get().destinations();
        if (!destinations.isEmpty() && inspecting.compareAndSet(false, true)) {
            Thread.ofPlatform().daemon().name("backup-check").start(() -> {
                Tasks.run("backup", () -> directoryProblem = directoryProblem(destinations, dataDirectory));
                inspecting.set(false);
            });
        }
    }

    /** Describes why snapshots would fail or be lost with the server's data, or returns an empty string. Blocks. */
    static String directoryProblem(List<Destination> destinations, @Nullable Path dataDirectory) {
        int insideData = 0;
        for (Destination destination : destinations) {
            if (destination instanceof LocalDestination(Path directory)) {
                Path absolute = directory.toAbsolutePath().normalize();
                if (!canCreateFilesIn(absolute)) {
                    return "cannot write to a local_storage directory";
                }
                if (dataDirectory != null
                        && absolute.startsWith(dataDirectory.toAbsolutePath().normalize())) {
                    insideData++;
                }
            }
        }
        return insideData == destinations.size() ? "saves snapshots only inside its data directory" : "";
    }

    private static boolean canCreateFilesIn(Path directory) {
        Path parent = directory.getParent();
        return Files.exists(directory) || parent == null
                ? Files.isDirectory(directory) && Files.isWritable(directory)
                : canCreateFilesIn(parent);
    }
}
