package dev.praetor.model.config.entry;

import dev.praetor.model.filter.Filterable;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;

/** Per-instance rate limits for matching paths. */
@Filterable
@GoStruct("InstanceLevelRouteRateLimits")
public record InstanceLevelRouteRateLimits(
        @OmitEmpty String pathExact,
        @OmitEmpty String pathPrefix,
        @OmitEmpty String pathRegex,
        @OmitEmpty int requestsPerSecond,
        @OmitEmpty int requestsMaxBurst) {}
