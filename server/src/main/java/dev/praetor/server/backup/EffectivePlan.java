package dev.praetor.server.backup;

import dev.praetor.base.memory.MemoryLimitException;
import dev.praetor.base.task.Tasks;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.backup.BackupReadiness;
import dev.praetor.model.backup.SharedSchedule;
import dev.praetor.protocol.snapshot.BackupConfig;
import dev.praetor.protocol.snapshot.BackupPlan;
import dev.praetor.protocol.snapshot.Destination;
import dev.praetor.protocol.snapshot.LocalDestination;
import dev.praetor.state.backup.BackupTable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The plan that this server runs as the leader: its own, or else the cluster's. Thread-safe. */
final class EffectivePlan {

    private static final Logger LOG = LoggerFactory.getLogger("agent.snapshot");

    private final BackupConfig config;
    private final Consensus consensus;
    private final @Nullable Path dataDirectory;
    private final AtomicBoolean inspecting = new AtomicBoolean();
    private volatile String directoryProblem = "";

    private @Nullable SharedSchedule shared;
    private String settings = "";
    private BackupPlan plan = BackupPlan.NONE;

    EffectivePlan(BackupConfig config, Consensus consensus, @Nullable Path dataDirectory) {
        this.config = config;
        this.consensus = consensus;
        this.dataDirectory = dataDirectory;
    }

    /** Returns the same instance until the settings change. */
    synchronized BackupPlan get() {
        shared = readShared();
        String current = shared != null && config.settings().isEmpty() && !config.disabled()
                ? shared.settings()
                : config.settings();
        if (!current.equals(settings)) {
            settings = current;
            plan = current.isEmpty() ? BackupPlan.NONE : parse(current);
        }
        return plan;
    }

    private @Nullable SharedSchedule readShared() {
        try {
            return BackupTable.shared(consensus.snapshot());
        } catch (MemoryLimitException installingSnapshot) {
            return shared;
        }
    }

    private BackupPlan parse(String json) {
        try {
            return config.parser().apply(json);
        } catch (IllegalArgumentException invalid) {
            LOG.atError().addKeyValue("error", invalid.getMessage()).log("cannot use the cluster's snapshot schedule");
            return BackupPlan.NONE;
        }
    }

    synchronized BackupReadiness readiness(String offerDigest) {
        boolean scheduled = !get().destinations().isEmpty();
        return new BackupReadiness(
                !config.settings().isEmpty(), config.disabled(), scheduled, problem(scheduled), offerDigest);
    }

    private String problem(boolean scheduled) {
        if (!scheduled) {
            return settings.isEmpty() ? "" : "cannot use the cluster's schedule (see its log)";
        }
        return directoryProblem.isEmpty()
                        && shared != null
                        && !shared.settings().equals(settings)
                ? "has a snapshot_agent block that differs from the cluster's schedule"
                : directoryProblem;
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
