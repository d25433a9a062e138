package dev.praetor.model.config.entry;

import dev.praetor.model.filter.Filterable;
import dev.praetor.model.wire.GoStruct;

/** Request rate limits, a Consul Enterprise feature. */
@Filterable
@GoStruct("RateLimits")
public record RateLimits(InstanceLevelRateLimits instanceLevel) {}
