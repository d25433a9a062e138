package dev.praetor.model.catalog;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import java.util.Objects;

/**
 * A check without its definition and output.
 *
 * @param otherRole whether the output reports a working database in its {@linkplain OtherRole other role}
 */
@GoStruct("CheckSummary")
public record CheckSummary(
        @Key("CheckID") String checkId,
        String status,
        @OmitEmpty boolean otherRole) {

    static List<CheckSummary> failing(CheckServiceNode instance) {
        return Objects.requireNonNullElse(instance.checks(), List.<HealthCheck>of()).stream()
                .filter(check -> !check.isPassing())
                .map(check -> new CheckSummary(check.checkId(), check.status(), OtherRole.isReportedBy(check.output())))
                .toList();
    }
}
