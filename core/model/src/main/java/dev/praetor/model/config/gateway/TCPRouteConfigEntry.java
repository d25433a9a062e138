package dev.praetor.model.config.gateway;

import dev.praetor.model.config.entry.ControlledEntry;
import dev.praetor.model.config.entry.ResourceReference;
import dev.praetor.model.config.entry.Status;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.OmitEmpty;
import dev.praetor.model.wire.Unsigned;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A {@code tcp-route} entry, which routes connections at API gateways.
 *
 * @param parents the gateways
 */
@GoStruct("TCPRouteConfigEntry")
public record TCPRouteConfigEntry(
        String kind,
        String name,
        @Nullable List<ResourceReference> parents,
        @Nullable List<TCPService> services,
        @OmitEmpty @Nullable Map<String, String> meta,
        Status status,
        @Unsigned long hash,
        @Inline RaftIndex raftIndex)
        implements ControlledEntry {

    public static final String KIND = "tcp-route";

    public TCPRouteConfigEntry {
        kind = KIND;
    }

    @Override
    public TCPRouteConfigEntry withHashAndIndex(@Unsigned long entryHash, RaftIndex entryIndex) {
        return TCPRouteConfigEntryBuilder.from(this)
                .hash(entryHash)
                .raftIndex(entryIndex)
                .build();
    }

    @Override
    public TCPRouteConfigEntry withStatus(Status newStatus) {
        return TCPRouteConfigEntryBuilder.from(this).status(newStatus).build();
    }
}
