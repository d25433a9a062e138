package dev.praetor.model.config.entry;

import dev.praetor.model.catalog.MeshGatewayConfig;
import dev.praetor.model.filter.Filterable;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import org.jspecify.annotations.Nullable;

/**
 * Connection settings for one upstream or for all.
 *
 * @param name the upstream service; empty in defaults
 * @param peer the peer it is imported from
 */
@Filterable
@GoStruct("UpstreamConfig")
public record UpstreamConfig(
        @OmitEmpty String name,
        String peer,
        @Key("EnvoyListenerJSON") @OmitEmpty String envoyListenerJson,
        @Key("EnvoyClusterJSON") @OmitEmpty String envoyClusterJson,
        @OmitEmpty String protocol,
        @OmitEmpty int connectTimeoutMs,
        @OmitEmpty @Nullable UpstreamLimits limits,
        @OmitEmpty @Nullable PassiveHealthCheck passiveHealthCheck,
        MeshGatewayConfig meshGateway,
        @OmitEmpty String balanceOutboundConnections) {}
