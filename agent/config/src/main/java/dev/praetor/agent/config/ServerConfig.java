package dev.praetor.agent.config;

import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.operator.AutopilotConfig;
import java.time.Duration;
import java.util.List;

/**
 * Server and Raft settings (config.md section 6).
 *
 * @param raftMultiplier 1 to 10; default 5, 1 in dev mode
 * @param snapshotThreshold the number of new entries that triggers a snapshot and log compaction; default 16384
 * @param snapshotInterval how often to check the threshold; default 30 s
 * @param autopilot the initial autopilot settings of a new cluster ({@code autopilot.*})
 * @param sessionTtlMinimum default 10 s
 * @param rpcHoldTimeout how long a request waits for a leader; default 7 s
 * @param rpcClientTimeout the timeout for RPCs to other servers; default 60 s
 * @param rpcHandshakeTimeout how long an incoming connection may take to select its protocol; default 5 s, zero for no
 *     limit
 * @param rpcConnectionsPerClient the server port's connection limit per address; default 100, zero or less for no limit
 * @param leaveDrainTime how long a leaving server keeps serving requests; default 5 s
 * @param rejoinAgeMaximum the longest downtime after which a server may rejoin; default 168 h, at least 6 h
 * @param streaming whether client agents may stream service health over gRPC ({@code rpc.enable_streaming}); default
 *     true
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
