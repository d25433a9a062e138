package dev.praetor.model.central;

import dev.praetor.model.catalog.AccessLogsConfig;
import dev.praetor.model.catalog.EnvoyExtension;
import dev.praetor.model.catalog.ExposeConfig;
import dev.praetor.model.catalog.MeshGatewayConfig;
import dev.praetor.model.catalog.TransparentProxyConfig;
import dev.praetor.model.config.entry.DestinationConfig;
import dev.praetor.model.config.entry.RateLimits;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The proxy defaults, overridden by a service's defaults. */
@GoStruct("ServiceConfigResponse")
public record ServiceConfigResponse(
        @Nullable Map<String, Object> proxyConfig,
        @Nullable List<OpaqueUpstreamConfig> upstreamConfigs,
        @Addition @Key("UpstreamIDConfigs") @Nullable List<LegacyUpstreamConfig> upstreamIdConfigs,
        MeshGatewayConfig meshGateway,
        ExposeConfig expose,
        TransparentProxyConfig transparentProxy,
        @Key("MutualTLSMode") @OmitEmpty String mutualTlsMode,
        @OmitEmpty String mode,
        DestinationConfig destination,
        AccessLogsConfig accessLogs,
        RateLimits rateLimits,
        @OmitEmpty @Nullable Map<String, String> meta,
        @OmitEmpty @Nullable List<EnvoyExtension> envoyExtensions,
        @Inline QueryMeta queryMeta) {}
