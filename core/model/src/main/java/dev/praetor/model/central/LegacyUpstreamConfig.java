package dev.praetor.model.central;

import dev.praetor.model.wire.GoStruct;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An {@link OpaqueUpstreamConfig} for agents before Consul 1.15. */
@GoStruct("OpaqueUpstreamConfigDeprecated")
public record LegacyUpstreamConfig(
        ServiceId upstream, @Nullable Map<String, Object> config) {}
