package dev.praetor.model.config.intention;

import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import dev.praetor.model.wire.Unsigned;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A {@code jwt-provider} entry, which defines how JWTs are located and verified. */
@GoStruct("JWTProviderConfigEntry")
public record JWTProviderConfigEntry(
        @OmitEmpty String kind,
        @OmitEmpty String name,
        @Key("JSONWebKeySet") @OmitEmpty @Nullable JSONWebKeySet jsonWebKeySet,
        @OmitEmpty String issuer,
        @OmitEmpty @Nullable List<String> audiences,
        @OmitEmpty @Nullable List<JWTLocation> locations,
        @OmitEmpty @Nullable JWTForwardingConfig forwarding,
        @OmitEmpty int clockSkewSeconds,
        @OmitEmpty @Nullable JWTCacheConfig cacheConfig,
        @OmitEmpty @Nullable Map<String, String> meta,
        @Unsigned long hash,
        @Inline RaftIndex raftIndex)
        implements ConfigEntry {

    public static final String KIND = "jwt-provider";

    public JWTProviderConfigEntry {
        kind = KIND;
    }

    @Override
    public JWTProviderConfigEntry withHashAndIndex(@Unsigned long entryHash, RaftIndex entryIndex) {
        return JWTProviderConfigEntryBuilder.from(this)
                .hash(entryHash)
                .raftIndex(entryIndex)
                .build();
    }
}
