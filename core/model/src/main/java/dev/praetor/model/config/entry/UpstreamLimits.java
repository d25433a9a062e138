package dev.praetor.model.config.entry;

import dev.praetor.model.filter.Filterable;
import dev.praetor.model.filter.NotFilterable;
import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import org.jspecify.annotations.Nullable;

/**
 * Concurrency limits for an upstream. Unset fields use Envoy's defaults.
 *
 * @param passiveHealthCheck for a sidecar's upstream, applies only if the upstream has none of its own
 */
@Filterable
@GoStruct("UpstreamLimits")
public record UpstreamLimits(
        @OmitEmpty @Nullable Integer maxConnections,
        @OmitEmpty @Nullable Integer maxPendingRequests,
        @OmitEmpty @Nullable Integer maxConcurrentRequests,

        @Addition(json = true) @OmitEmpty @NotFilterable @Nullable
        PassiveHealthCheck passiveHealthCheck) {}
