package dev.praetor.model.operator;

import dev.praetor.model.wire.GoStruct;

/** The state of a switch for one of Consul's experimental features. */
@GoStruct("api.FeatureGate")
public record FeatureGate(
        String name, boolean desiredEnabled, boolean effectiveEnabled, boolean eligible, String reason) {}
