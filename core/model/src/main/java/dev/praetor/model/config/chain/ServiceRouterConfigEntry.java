package dev.praetor.model.config.chain;

import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.OmitEmpty;
import dev.praetor.model.wire.Unsigned;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A {@code service-router} entry, which routes requests by path, header or query parameter.
 *
 * @param routes the first match wins
 */
@GoStruct("ServiceRouterConfigEntry")
public record ServiceRouterConfigEntry(
        String kind,
        String name,
        @Nullable List<ServiceRoute> routes,
        @OmitEmpty @Nullable Map<String, String> meta,
        @Unsigned long hash,
        @Inline RaftIndex raftIndex)
        implements ConfigEntry {

    public static final String KIND = "service-router";

    public ServiceRouterConfigEntry {
        kind = KIND;
    }

    @Override
    public ServiceRouterConfigEntry withHashAndIndex(@Unsigned long entryHash, RaftIndex entryIndex) {
        return ServiceRouterConfigEntryBuilder.from(this)
                .hash(entryHash)
                .raftIndex(entryIndex)
                .build();
    }
}
