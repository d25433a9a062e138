package dev.praetor.model.config.gateway;

import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.migration.ConsulRelease;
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

    /** The oldest release that is known to decode {@code Services}. */
    public static final ConsulRelease SERVICES_SINCE = new ConsulRelease(1, 21);

    public BoundAPIGatewayConfigEntry {
        kind = KIND;
    }

    /**
     * Returns a copy that every release of Consul can decode. Consul 1.15 lacks {@code Services}, and fails when it
     * skips a map whose keys are structs. The gateway controller of later releases fills the field again.
     */
    public BoundAPIGatewayConfigEntry withoutServices() {
        return withServices(BoundServicesCodec.ZERO);
    }

    public BoundAPIGatewayConfigEntry withServices(BoundServices others) {
        return new BoundAPIGatewayConfigEntry(kind, name, listeners, others, meta, hash, raftIndex);
    }

    @Override
    public BoundAPIGatewayConfigEntry withHashAndIndex(@Unsigned long entryHash, RaftIndex entryIndex) {
        return BoundAPIGatewayConfigEntryBuilder.from(this)
                .hash(entryHash)
                .raftIndex(entryIndex)
                .build();
    }
}
