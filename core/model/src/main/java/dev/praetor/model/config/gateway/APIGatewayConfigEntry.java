package dev.praetor.model.config.gateway;

import dev.praetor.model.config.entry.ControlledEntry;
import dev.praetor.model.config.entry.Status;
import dev.praetor.model.config.entry.UpstreamLimits;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import dev.praetor.model.wire.Unsigned;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An {@code api-gateway} entry, which defines listeners. Routes are separate entries.
 *
 * @param tls the defaults for the listeners; null if it sets nothing, although current clients always send it
 * @param defaults the limits of services whose routes set none
 */
@GoStruct("APIGatewayConfigEntry")
public record APIGatewayConfigEntry(
        String kind,
        String name,
        @Nullable List<APIGatewayListener> listeners,
        Status status,

        @Addition(json = true) @OmitEmpty @Key("TLS") @Nullable
        GatewayTLSConfig tls,

        @Addition(json = true) @OmitEmpty @Nullable UpstreamLimits defaults,
        @OmitEmpty @Nullable Map<String, String> meta,
        @Unsigned long hash,
        @Inline RaftIndex raftIndex)
        implements ControlledEntry {

    public static final String KIND = "api-gateway";

    public APIGatewayConfigEntry {
        kind = KIND;
        tls = tls == null || tls.isEmpty() ? null : tls;
    }

    @Override
    public APIGatewayConfigEntry withHashAndIndex(@Unsigned long entryHash, RaftIndex entryIndex) {
        return APIGatewayConfigEntryBuilder.from(this)
                .hash(entryHash)
                .raftIndex(entryIndex)
                .build();
    }

    @Override
    public APIGatewayConfigEntry withStatus(Status newStatus) {
        return APIGatewayConfigEntryBuilder.from(this).status(newStatus).build();
    }
}
