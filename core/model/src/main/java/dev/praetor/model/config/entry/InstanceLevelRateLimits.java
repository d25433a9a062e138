package dev.praetor.model.config.entry;

import dev.praetor.model.filter.Filterable;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Per-instance rate limits. */
@Filterable
@GoStruct("InstanceLevelRateLimits")
public record InstanceLevelRateLimits(
        @OmitEmpty int requestsPerSecond,
        @OmitEmpty int requestsMaxBurst,
        @OmitEmpty @Nullable List<InstanceLevelRouteRateLimits> routes) {}
