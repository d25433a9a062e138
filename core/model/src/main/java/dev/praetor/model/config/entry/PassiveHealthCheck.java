package dev.praetor.model.config.entry;

import dev.praetor.model.filter.Filterable;
import dev.praetor.model.filter.NotFilterable;
import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import dev.praetor.model.wire.Unsigned;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Outlier detection: when a proxy ejects a failing instance.
 *
 * @param interval the time between sweeps
 * @param maxFailures consecutive failures before ejection
 * @param enforcingConsecutive5xx the probability of ejection, in percent
 * @param maxEjectionPercent the share of instances that may be ejected at once
 * @param baseEjectionTime the duration of the first ejection
 * @param consecutive5xx overrides {@code maxFailures}
 * @param consecutiveGatewayFailure consecutive responses with 502, 503 or 504 before ejection
 * @param enforcingConsecutiveGatewayFailure the probability of that ejection, in percent; 0 by default
 */
@Filterable
@GoStruct("PassiveHealthCheck")
public record PassiveHealthCheck(
        @OmitEmpty @NotFilterable Duration interval,
        @OmitEmpty @Unsigned long maxFailures,
        @OmitEmpty @Nullable Integer enforcingConsecutive5xx,
        @OmitEmpty @Nullable Integer maxEjectionPercent,
        @OmitEmpty @NotFilterable @Nullable Duration baseEjectionTime,

        @Addition(json = true) @OmitEmpty @NotFilterable @Nullable
        Integer consecutive5xx,

        @Addition(json = true) @OmitEmpty @NotFilterable @Nullable
        Integer consecutiveGatewayFailure,

        @Addition(json = true) @OmitEmpty @NotFilterable @Nullable
        Integer enforcingConsecutiveGatewayFailure) {}
