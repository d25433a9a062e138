package dev.praetor.model.config.entry;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import org.jspecify.annotations.Nullable;

/** How proxies treat HTTP requests in one direction. */
@GoStruct("MeshDirectionalHTTPConfig")
public record MeshDirectionalHTTPConfig(@OmitEmpty @Nullable RequestNormalizationMeshConfig requestNormalization) {}
