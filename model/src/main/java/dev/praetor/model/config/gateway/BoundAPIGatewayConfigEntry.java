package dev.praetor.model.config.gateway;

import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.JsonSkip;
import dev.praetor.model.wire.OmitEmpty;
import dev.praetor.model.wire.Unsigned;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A {@code bound-api-gateway} entry, with the routes and certificates bound to a gateway. Only servers write it. */
@GoStruct("BoundAPIGatewayConfigEntry")
public record BoundAPIGatewayConfigEntry(
        String kind,
        String name,
        @Nullable List<BoundAPIGatewayListener> listeners,
        BoundServices services,
        @OmitEmpty @Nullable Map<String, String> meta,
        @JsonSkip @Unsigned long hash,
        @Inline RaftIndex raftIndex)
        implements ConfigEntry {

    public static final String KIND = "bound-api-gateway";

    public BoundAPIGatewayConfigEntry {
        kind = KIND;
    }

    @Override
    public BoundAPIGatewayConfigEntry withHashAndIndex(@Unsigned long entryHash, RaftIndex entryIndex) {
        return BoundAPIGatewayConfigEntryBuilder.from(this)
                .hash(entryHash)
                .raftIndex(entryIndex)
                .build();
    }
}
