package dev.praetor.model.config.entry;

import dev.praetor.model.catalog.EnvoyExtension;
import dev.praetor.model.catalog.ExposeConfig;
import dev.praetor.model.catalog.MeshGatewayConfig;
import dev.praetor.model.catalog.TransparentProxyConfig;
import dev.praetor.model.filter.Filterable;
import dev.praetor.model.filter.NotFilterable;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import dev.praetor.model.wire.Unsigned;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A {@code service-defaults} entry, with defaults for a service's instances and their proxies.
 *
 * @param protocol empty means {@code tcp}
 * @param externalSni the TLS server name of a service outside the mesh
 * @param destination the location of a service outside the mesh
 * @param maxInboundConnections per proxy; 0 for no limit
 * @param balanceInboundConnections empty or {@code exact_balance}
 */
@Filterable
@GoStruct("ServiceConfigEntry")
public record ServiceConfigEntry(
        String kind,
        String name,
        String protocol,
        @OmitEmpty String mode,
        TransparentProxyConfig transparentProxy,
        @Key("MutualTLSMode") @OmitEmpty String mutualTlsMode,
        MeshGatewayConfig meshGateway,
        ExposeConfig expose,
        @Key("ExternalSNI") @OmitEmpty String externalSni,
        @OmitEmpty @Nullable UpstreamConfiguration upstreamConfig,
        @OmitEmpty @Nullable DestinationConfig destination,
        @OmitEmpty int maxInboundConnections,
        @OmitEmpty int localConnectTimeoutMs,
        @OmitEmpty int localRequestTimeoutMs,
        @OmitEmpty String balanceInboundConnections,
        @OmitEmpty @Nullable RateLimits rateLimits,
        @OmitEmpty @Nullable List<EnvoyExtension> envoyExtensions,

        @Addition(json = true) @OmitEmpty @NotFilterable @Key("MaxRequestHeadersKB") @Nullable
        Integer maxRequestHeadersKb,

        @OmitEmpty @Nullable Map<String, String> meta,
        @NotFilterable @Unsigned long hash,
        @Inline RaftIndex raftIndex)
        implements ConfigEntry {

    public static final String KIND = "service-defaults";

    /** Envoy rejects a listener with a higher limit on request headers. */
    public static final int MAX_REQUEST_HEADERS_KB = 8192;

    public ServiceConfigEntry {
        kind = KIND;
    }

    @Override
    public ServiceConfigEntry withHashAndIndex(@Unsigned long entryHash, RaftIndex entryIndex) {
        return ServiceConfigEntryBuilder.from(this)
                .hash(entryHash)
                .raftIndex(entryIndex)
                .build();
    }
}
