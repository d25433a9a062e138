package dev.praetor.server.settings;

import dev.praetor.base.pki.ExpiryThresholds;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * The server's timeouts and intervals.
 *
 * @param rpcHold how long an RPC waits for a leader ({@code limits.rpc_hold_timeout}, 7 s)
 * @param rpcClient the timeout for non-blocking RPCs to another server ({@code limits.rpc_client_timeout}, 60 s); read
 *     on every call
 * @param minSessionTtl the minimum session TTL ({@code session_ttl_min}, 10 s)
 * @param reconcile how often the leader reconciles members with the catalog ({@code reconcile_interval}, 60 s)
 * @param tombstoneTtl how long deleted keys are retained to compute the index of list queries (15 min)
 * @param tombstoneGranularity the precision of that TTL (30 s); larger steps mean fewer writes
 * @param coordinatePeriod how long network coordinates are batched before being written (5 s; 100 ms for dev agents)
 * @param certificateExpiry when to log the mesh CA's certificates before they expire ({@code telemetry.certificate})
 * @param replicaCheck how often the servers compare their states ({@code replica_check_interval}); zero for never
 */
public record ServerTimings(
        Duration rpcHold,
        Supplier<Duration> rpcClient,
        Duration minSessionTtl,
        Duration reconcile,
        Duration tombstoneTtl,
        Duration tombstoneGranularity,
        Duration coordinatePeriod,
        ExpiryThresholds certificateExpiry,
        Duration replicaCheck) {

    public static final ServerTimings DEFAULT = new ServerTimings(
            Duration.ofSeconds(7),
            () -> Duration.ofSeconds(60),
            Duration.ofSeconds(10),
            Duration.ofSeconds(60),
            Duration.ofMinutes(15),
            Duration.ofSeconds(30),
            Duration.ofSeconds(5),
            ExpiryThresholds.DEFAULT,
            Duration.ofHours(1));
}
