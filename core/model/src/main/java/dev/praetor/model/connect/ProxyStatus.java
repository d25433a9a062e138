package dev.praetor.model.connect;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of one proxy's xDS stream, as {@code GET /v1/praetor/connect/proxies} reports it.
 *
 * @param service the service behind the proxy; empty if the proxy is not registered
 * @param state one of this record's constants
 * @param problems what the proxy is waiting for, what could not be configured, and what Envoy rejected; for a
 *     disconnected proxy, why its token was rejected
 * @param address the remote address of the stream
 * @param lastAcceptedAt when Envoy last acknowledged an update
 */
@GoStruct("ProxyStatus")
public record ProxyStatus(
        String node,
        @Key("ProxyID") String proxyId,
        String service,
        String state,
        List<String> problems,
        @OmitEmpty String address,
        @OmitEmpty String envoyVersion,
        @OmitEmpty @Nullable Instant connectedAt,
        @OmitEmpty @Nullable Instant lastAcceptedAt) {

    /** Envoy has accepted its complete, current configuration. */
    public static final String SYNCED = "synced";

    /** An update is on its way, or Envoy has not acknowledged it yet. */
    public static final String SYNCING = "syncing";

    /** The registration or another input has not arrived yet. */
    public static final String WAITING = "waiting";

    /** A setting was ignored, or a resource could not be built and keeps its last version. */
    public static final String DEGRADED = "degraded";

    /** Envoy rejected an update. */
    public static final String REJECTED = "rejected";

    /** The proxy is registered with this agent but has no stream. */
    public static final String DISCONNECTED = "disconnected";

    public static final List<String> STATES = List.of(SYNCED, SYNCING, WAITING, DEGRADED, REJECTED, DISCONNECTED);

    /** Returns whether the proxy has no stream because the agent rejects its token. */
    public boolean wasDenied() {
        return state.equals(DISCONNECTED) && !problems.isEmpty();
    }
}
