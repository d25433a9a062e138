package dev.praetor.model.report;

import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoParseException;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckDefinition;
import dev.praetor.model.wire.DurationString;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What an instance's own health checks can show about a change. Node checks and maintenance mode do not test the program.
 *
 * @param delay how long the slowest check can take to change its status after the program has broken or recovered
 * @param estimated whether the delay may be longer, because only the catalog's intervals and timeouts are known
 * @param warning the IDs of the checks that are neither passing nor critical
 */
@GoStruct("InstanceChecks")
public record InstanceChecks(
        int count,
        @DurationString Duration delay,
        @OmitEmpty boolean estimated,
        @OmitEmpty List<String> warning) {

    /** Stands for the checks of an instance that ACLs hide. */
    public static final InstanceChecks UNKNOWN = new InstanceChecks(0, Duration.ZERO, true, List.of());

    /** Combines the checks in the catalog with the {@link ConfigReport#checkDelay} of a report. */
    public static InstanceChecks of(List<HealthCheck> own, @Nullable Duration reported) {
        List<HealthCheck> checks = own.stream()
                .filter(check -> !check.isMaintenance() && !check.isSuspicion())
                .toList();
        Duration delay = reported == null || checks.isEmpty() ? Duration.ZERO : reported;
        boolean estimated = false;
        for (HealthCheck check : checks) {
            HealthCheckDefinition external = check.definition();
            delay = Collections.max(List.of(
                    delay,
                    parse(check.interval()).plus(parse(check.timeout())),
                    external.interval().plus(external.timeout()),
                    external.ttl()));
            estimated |= reported == null || reported.isZero() || check.type().equals("alias");
        }
        return new InstanceChecks(
                checks.size(),
                Duration.ofNanos(GoDuration.nanoseconds(delay)),
                estimated,
                checks.stream()
                        .filter(check -> !check.isPassing() && !check.isCritical())
                        .map(HealthCheck::checkId)
                        .toList());
    }

    private static Duration parse(String text) {
        try {
            return text.isEmpty() ? Duration.ZERO : GoDuration.parse(text);
        } catch (GoParseException invalid) {
            // The catalog accepts any string.
            return Duration.ZERO;
        }
    }

    /** Returns whether the instance is known to have no check. */
    public boolean areMissing() {
        return count == 0 && !estimated;
    }
}
