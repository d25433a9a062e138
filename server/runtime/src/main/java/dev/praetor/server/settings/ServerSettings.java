package dev.praetor.server.settings;

import dev.praetor.base.go.GoHostPort;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.operator.AutopilotConfig;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.protocol.settings.ConnectSettings;
import dev.praetor.protocol.settings.HistorySettings;
import dev.praetor.server.watch.WatchSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The server's part of the agent configuration.
 *
 * @param datacenter the local datacenter
 * @param primary the datacenter where policies, roles and global tokens are written
 * @param nodeName the node name that cluster members see
 * @param nodeId the persistent node ID, a UUID, which is also the Raft peer ID
 * @param address the advertised address
 * @param serverPort the RPC port
 * @param grpcPort the gRPC port; 0 or less if disabled
 * @param grpcTlsPort the gRPC TLS port; 0 or less if disabled
 * @param version the Consul version to report
 * @param dataDirectory where the log is stored; {@code null} keeps everything in memory (dev agents only)
 * @param bootstrap whether to bootstrap a cluster alone; otherwise a durable server with an empty log waits to be added
 *     to one
 * @param bootstrapExpect how many servers must find each other before they bootstrap a cluster; 0 to disable
 * @param raftMultiplier scales election timeouts ({@code performance.raft_multiplier}, 1 to 10)
 * @param snapshots when to compact the log
 * @param autopilot the initial autopilot configuration of a new cluster
 * @param timings timeouts and intervals
 * @param acl the ACL settings
 * @param watches limits of the watch engine
 * @param bootstrapEntries config entries that the leader creates unless one of the same kind and name exists
 * @param connect the service mesh settings
 * @param history what the history journal keeps
 */
public record ServerSettings(
        String datacenter,
        PrimarySettings primary,
        String nodeName,
        String nodeId,
        String address,
        int serverPort,
        int grpcPort,
        int grpcTlsPort,
        String version,
        @Nullable Path dataDirectory,
        boolean bootstrap,
        int bootstrapExpect,
        int raftMultiplier,
        Snapshots snapshots,
        AutopilotConfig autopilot,
        AclSettings acl,
        ServerTimings timings,
        WatchSettings watches,
        List<ConfigEntry> bootstrapEntries,
        ConnectSettings connect,
        HistorySettings history) {

    public ServerSettings {
        bootstrapEntries = List.copyOf(bootstrapEntries);
    }

    /**
     * When to take a Raft snapshot and truncate the log.
     *
     * @param threshold the number of new entries required ({@code raft_snapshot_threshold})
     * @param interval how often to check the threshold ({@code raft_snapshot_interval})
     */
    public record Snapshots(long threshold, Duration interval) {

        public static final Snapshots DEFAULT = new Snapshots(16_384, Duration.ofSeconds(30));
    }

    /** Returns the RPC address as {@code ip:port}, with an IPv6 address in brackets. */
    public String serverAddress() {
        return GoHostPort.join(address, serverPort);
    }
}
