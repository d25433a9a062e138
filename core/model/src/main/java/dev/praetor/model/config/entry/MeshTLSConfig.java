package dev.praetor.model.config.entry;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import org.jspecify.annotations.Nullable;

/** TLS settings for connections between proxies. */
@GoStruct("MeshTLSConfig")
public record MeshTLSConfig(
        @OmitEmpty @Nullable MeshDirectionalTLSConfig incoming,
        @OmitEmpty @Nullable MeshDirectionalTLSConfig outgoing) {}
