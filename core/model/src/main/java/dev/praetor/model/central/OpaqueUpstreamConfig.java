package dev.praetor.model.central;

import dev.praetor.model.wire.GoStruct;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The resolved settings of one upstream, or of all others if its name is {@code *}. */
@GoStruct("OpaqueUpstreamConfig")
public record OpaqueUpstreamConfig(
        PeeredServiceName upstream, @Nullable Map<String, Object> config) {}
