package dev.praetor.model.operator;

import dev.praetor.model.wire.GoStruct;

/** A request to enable or disable a feature gate. */
@GoStruct("api.FeatureGateSetRequest")
public record FeatureGateChange(boolean enabled) {}
