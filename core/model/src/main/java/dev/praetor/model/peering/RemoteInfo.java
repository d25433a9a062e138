package dev.praetor.model.peering;

import dev.praetor.model.catalog.Locality;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import org.jspecify.annotations.Nullable;

/** Where a peer is. */
@GoStruct("api.PeeringRemoteInfo")
public record RemoteInfo(
        String partition,
        String datacenter,
        @OmitEmpty @Nullable Locality locality) {}
