package dev.praetor.model.config.entry;

import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.JsonOnly;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import dev.praetor.model.wire.Unsigned;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The singleton {@code mesh} entry, with mesh-wide settings.
 *
 * @param allowEnablingPermissiveMutualTls whether services and proxies may opt in to accepting connections without
 *     mutual TLS
 */
@GoStruct("MeshConfigEntry")
public record MeshConfigEntry(
        @JsonOnly String kind,
        TransparentProxyMeshConfig transparentProxy,
        @Key("AllowEnablingPermissiveMutualTLS") @OmitEmpty boolean allowEnablingPermissiveMutualTls,
        @OmitEmpty boolean validateClusters,
        @Key("TLS") @OmitEmpty @Nullable MeshTLSConfig tls,
        @Key("HTTP") @OmitEmpty @Nullable MeshHTTPConfig http,
        @OmitEmpty @Nullable PeeringMeshConfig peering,
        @OmitEmpty @Nullable Map<String, String> meta,
        @Unsigned long hash,
        @Inline RaftIndex raftIndex)
        implements ConfigEntry {

    public static final String KIND = "mesh";

    public MeshConfigEntry {
        kind = KIND;
    }

    /** The singleton is named after its kind. */
    @Override
    public String name() {
        return KIND;
    }

    @Override
    public MeshConfigEntry withHashAndIndex(@Unsigned long entryHash, RaftIndex entryIndex) {
        return MeshConfigEntryBuilder.from(this)
                .hash(entryHash)
                .raftIndex(entryIndex)
                .build();
    }
}
