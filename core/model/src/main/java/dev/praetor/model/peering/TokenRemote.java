package dev.praetor.model.peering;

import dev.praetor.model.catalog.Locality;
import dev.praetor.model.wire.GoStruct;
import org.jspecify.annotations.Nullable;

/** The cluster that generated a peering token. */
@GoStruct("PeeringTokenRemote")
public record TokenRemote(
        String partition, String datacenter, @Nullable Locality locality) {}
