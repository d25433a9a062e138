package dev.praetor.model.peering;

import dev.praetor.model.wire.GoStruct;

/** A log command that only names a peering. */
@GoStruct("PeeringId")
public record PeeringId(String id) {}
