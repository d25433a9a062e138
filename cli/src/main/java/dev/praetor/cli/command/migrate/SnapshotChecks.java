package dev.praetor.cli.command.migrate;

import dev.praetor.agent.config.ConnectConfig;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.StreamedDownload;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.terminal.Progress;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.mesh.dryrun.SidecarSettingsValidator;
import dev.praetor.migration.preflight.LanAgent;
import dev.praetor.migration.preflight.QuotaCheck;
import dev.praetor.model.doctor.Finding;
import dev.praetor.server.stored.StoredObjects;
import dev.praetor.state.snapshot.UnknownData;
import dev.praetor.state.snapshot.archive.ArchiveReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The checks that read Consul's snapshot. It holds secrets, so it is checked as it arrives and never written to disk. */
final class SnapshotChecks {
    private SnapshotChecks() {}

    /** @param config the new servers' configuration, if it is known */
    static List<Finding> run(
            ConsulClient agent, Terminal terminal, List<LanAgent> agents, @Nullable RuntimeConfig config) {
        StoredObjects objects = new StoredObjects(config == null ? null : host(config), new SidecarSettingsValidator());
        List<Finding> findings = new ArrayList<>();
        try (Progress progress = Progress.start(terminal, done -> "Checking a snapshot: " + Progress.bytes(done, 0))) {
            long size = StreamedDownload.read(
                            agent,
                            new Target("/v1/snapshot"),
                            archive -> ArchiveReader.read(progress.counting(archive), state -> {
                                StoredObjects.Scan scan =
                                        objects.scan(UnknownData.rejectAll().filter(state));
                                findings.addAll(scan.problems().findings());
                                findings.add(QuotaCheck.of(scan.heapBytes(), agents));
                            }))
                    .stateSize();
            findings.addFirst(Finding.ok(
                    "snapshot",
                    "Praetor can load the snapshot, which holds " + Progress.bytes(size, 0) + " uncompressed"));
            return List.copyOf(findings);
        } catch (IOException e) {
            return List.of(Finding.fail(
                    "snapshot",
                    "Praetor cannot load the snapshot: " + e.getMessage(),
                    "Use a management token, and check the result of: consul snapshot save FILE"));
        }
    }

    private static StoredObjects.Host host(RuntimeConfig config) {
        return new StoredObjects.Host(
                ConnectConfig.of(config.settings()),
                config.node().primaryDatacenter().equals(config.node().datacenter()));
    }
}
