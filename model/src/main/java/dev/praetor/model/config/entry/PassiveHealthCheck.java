package dev.praetor.model.config.entry;

import dev.praetor.model.filter.Filterable;
import dev.praetor.model.filter.NotFilterable;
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
 */
@Filterable
@GoStruct("PassiveHealthCheck")
public record PassiveHealthCheck(
        @OmitEmpty @NotFilterable Duration interval,
        @OmitEmpty @Unsigned long maxFailures,
        @OmitEmpty @Nullable Integer enforcingConsecutive5xx,
        @OmitEmpty @Nullable Integer maxEjectionPercent,
        @OmitEmpty @NotFilterable @Nullable Duration baseEjectionTime) {}
