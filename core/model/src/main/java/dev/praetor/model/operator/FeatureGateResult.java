package dev.praetor.model.operator;

import dev.praetor.model.wire.GoStruct;

/** The response to a {@link FeatureGateChange}. */
@GoStruct("api.FeatureGateSetResponse")
public record FeatureGateResult(boolean applied, FeatureGate feature) {}
