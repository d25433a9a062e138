package dev.praetor.model.config.gateway;

import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.OmitEmpty;
import dev.praetor.model.wire.Unsigned;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A {@code terminating-gateway} entry, which lists the services outside the mesh that a gateway fronts. */
@GoStruct("TerminatingGatewayConfigEntry")
public record TerminatingGatewayConfigEntry(
        String kind,
        String name,
        @Nullable List<LinkedService> services,
        @OmitEmpty @Nullable Map<String, String> meta,
        @Unsigned long hash,
        @Inline RaftIndex raftIndex)
        implements ConfigEntry {

    public static final String KIND = "terminating-gateway";

    public TerminatingGatewayConfigEntry {
        kind = KIND;
    }

    @Override
    public TerminatingGatewayConfigEntry withHashAndIndex(@Unsigned long entryHash, RaftIndex entryIndex) {
        return TerminatingGatewayConfigEntryBuilder.from(this)
                .hash(entryHash)
                .raftIndex(entryIndex)
                .build();
    }
}
