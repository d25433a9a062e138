package dev.praetor.model.config.entry;

import dev.praetor.model.wire.GoStruct;

/** How servers of peered clusters reach each other. */
@GoStruct("PeeringMeshConfig")
public record PeeringMeshConfig(boolean peerThroughMeshGateways) {}
