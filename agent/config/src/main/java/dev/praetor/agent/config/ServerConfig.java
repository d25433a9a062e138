package dev.praetor.agent.config;

import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.operator.AutopilotConfig;
import java.time.Duration;
import java.util.List;

/**
 * Server and Raft settings (config.md section 6).
 *
 * @param raftMultiplier 1 to 10
 * @param snapshotThreshold the number of new entries that triggers a snapshot and log compaction
 * @param snapshotInterval how often to check the threshold
 * @param autopilot the initial autopilot settings of a new cluster ({@code autopilot.*})
 * @param rpcHoldTimeout how long a request waits for a leader
 * @param rpcClientTimeout the timeout for RPCs to other servers
 * @param rpcHandshakeTimeout how long an incoming connection may take to select its protocol; zero for no
 *     limit
 * @param rpcConnectionsPerClient the server port's connection limit per address; zero or less for no limit
 * @param leaveDrainTime how long a leaving server keeps serving requests
 * @param rejoinAgeMaximum the longest downtime after which a server may rejoin; at least 6 h
 * @param streaming whether client agents may stream service health over gRPC ({@code rpc.enable_streaming})
 * @param bootstrapEntries config entries that the leader creates if they are missing ({@code config_entries.bootstrap})
 */
public record ServerConfig(
        int raftMultiplier,
        long snapshotThreshold,
        Duration snapshotInterval,
        AutopilotConfig autopilot,
        Duration sessionTtlMinimum,
        Duration rpcHoldTimeout,
        Duration rpcClientTimeout,
        Duration rpcHandshakeTimeout,
        int rpcConnectionsPerClient,
        Duration leaveDrainTime,
        Duration rejoinAgeMaximum,
        boolean streaming,
        List<ConfigEntry> bootstrapEntries) {}
