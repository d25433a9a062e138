package dev.praetor.model.config.entry;

import dev.praetor.model.catalog.AccessLogsConfig;
import dev.praetor.model.catalog.EnvoyExtension;
import dev.praetor.model.catalog.ExposeConfig;
import dev.praetor.model.catalog.MeshGatewayConfig;
import dev.praetor.model.catalog.TransparentProxyConfig;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.JsonSkip;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import dev.praetor.model.wire.Unsigned;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The singleton {@code proxy-defaults} entry, with defaults for all proxies.
 *
 * @param config free-form Envoy settings
 */
@GoStruct(value = "ProxyConfigEntry", droppedKeys = "Protocol")
public record ProxyConfigEntry(
        String kind,
        String name,
        @Nullable Map<String, Object> config,
        @JsonSkip String protocol,
        @OmitEmpty String mode,
        TransparentProxyConfig transparentProxy,
        @Key("MutualTLSMode") @OmitEmpty String mutualTlsMode,
        MeshGatewayConfig meshGateway,
        ExposeConfig expose,
        AccessLogsConfig accessLogs,
        @OmitEmpty @Nullable List<EnvoyExtension> envoyExtensions,
        @OmitEmpty @Nullable ServiceResolverFailoverPolicy failoverPolicy,
        @OmitEmpty @Nullable ServiceResolverPrioritizeByLocality prioritizeByLocality,
        @OmitEmpty @Nullable Map<String, String> meta,
        @Unsigned long hash,
        @Inline RaftIndex raftIndex)
        implements ConfigEntry {

    public static final String KIND = "proxy-defaults";

    public ProxyConfigEntry {
        kind = KIND;
    }

    @Override
    public ProxyConfigEntry withHashAndIndex(@Unsigned long entryHash, RaftIndex entryIndex) {
        return ProxyConfigEntryBuilder.from(this)
                .hash(entryHash)
                .raftIndex(entryIndex)
                .build();
    }
}
