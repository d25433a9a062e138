package dev.praetor.agent.config.key;

import static java.time.Duration.ofSeconds;

import java.time.Duration;

/** Settings for RPC, gRPC, rate limits and the agent cache. */
public final class RpcKeys {

    static final KeyGroup KEYS = new KeyGroup("RPC and caching", Scope.LOCAL);
    private static final KeyGroup RELOADABLE = KEYS.reloadable();

    public static final Key<Double> RATE = RELOADABLE
            .decimal("limits.rpc_rate", -1, "RPCRateLimit")
            .doc("RPCs per second that this agent may [send](../operate/setup/rate-limits.md). 0 or less means no"
                    + " limit.");
    public static final Key<Long> MAX_BURST =
            RELOADABLE.number("limits.rpc_max_burst", 1000, "RPCMaxBurst").doc("Burst size for `limits.rpc_rate`.");
    public static final Key<Duration> CLIENT_TIMEOUT = RELOADABLE
            .duration("limits.rpc_client_timeout", ofSeconds(60), "RPCClientTimeout")
            .nonPositive(NonPositive.ZERO)
            .doc("Timeout for RPCs to servers. 0 means no limit.");
    public static final Key<Duration> HANDSHAKE_TIMEOUT = RELOADABLE
            .duration("limits.rpc_handshake_timeout", ofSeconds(5), "RPCHandshakeTimeout")
            .nonPositive(NonPositive.ZERO)
            .doc("Time for a connection to the server port to select its protocol. 0 means no limit.");
    public static final Key<Integer> MAX_CONNS_PER_CLIENT = RELOADABLE
            .integer("limits.rpc_max_conns_per_client", 100, "RPCMaxConnsPerClient")
            .doc("Connections to the server port per address, or per node for agents that joined with a join token."
                    + " 0 means no limit.");
    public static final Key<String> REQUEST_LIMITS_MODE = RELOADABLE
            .text("limits.request_limits.mode", "disabled")
            .scope(Scope.AGREE)
            .doc("Server rate limiting: `disabled`, `permissive` (reports only) or `enforcing`.");
    public static final Key<Double> READ_RATE = RELOADABLE
            .decimal("limits.request_limits.read_rate", -1, "RequestLimitsReadRate")
            .scope(Scope.AGREE)
            .doc("Reads per second per server. A negative rate means no limit.");
    public static final Key<Double> WRITE_RATE = RELOADABLE
            .decimal("limits.request_limits.write_rate", -1, "RequestLimitsWriteRate")
            .scope(Scope.AGREE)
            .doc("Writes per second per server. A negative rate means no limit.");
    public static final Key<Duration> HOLD_TIMEOUT = KEYS.duration(
                    "performance.rpc_hold_timeout", ofSeconds(7), "RPCHoldTimeout")
            .nonPositive(NonPositive.ZERO)
            .doc("Time for which a request waits for a leader.");
    public static final Key<Integer> GRPC_MAX_CONNS_PER_CLIENT = KEYS.integer("limits.grpc_max_conns_per_client", 512)
            .doc("Connections to the gRPC ports per address. 0 means no limit. If it is not set,"
                    + " `limits.http_max_conns_per_client` applies when that allows more.");
    public static final Key<Duration> GRPC_KEEPALIVE_INTERVAL = KEYS.duration(
                    "performance.grpc_keepalive_interval", ofSeconds(30), "GRPCKeepaliveInterval")
            .doc("Interval between pings on the gRPC ports. At least 1s.");
    public static final Key<Duration> GRPC_KEEPALIVE_TIMEOUT = KEYS.duration(
                    "performance.grpc_keepalive_timeout", ofSeconds(20), "GRPCKeepaliveTimeout")
            .doc("Time to wait for the response to a ping. At least 1s.");
    public static final Key<Boolean> ENABLE_STREAMING = KEYS.flag("rpc.enable_streaming", true)
            .scope(Scope.AGREE)
            .doc("Lets client agents stream service health from this server.");
    public static final Key<Boolean> USE_STREAMING_BACKEND = KEYS.flag(
                    "use_streaming_backend", true, "UseStreamingBackend")
            .doc("Serves blocking and cached health queries from streams. A server streams only from other"
                    + " datacenters.");
    public static final Key<Boolean> USE_LOCAL_READS = KEYS.flag("use_local_reads", true)
            .doc("Lets a client agent serve DNS from streams, and from its last results"
                    + " while no server responds.");
    public static final Key<Double> ENTRY_FETCH_RATE = RELOADABLE
            .decimal("cache.entry_fetch_rate", Double.POSITIVE_INFINITY, "Cache.EntryFetchRate")
            .doc("[Fetches](../operate/setup/rate-limits.md) per second for each entry in the agent cache.");
    public static final Key<Long> ENTRY_FETCH_MAX_BURST = RELOADABLE
            .number("cache.entry_fetch_max_burst", 2, "Cache.EntryFetchMaxBurst")
            .doc("Burst size for `cache.entry_fetch_rate`.");

    private RpcKeys() {}
}
