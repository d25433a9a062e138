package dev.praetor.agent.http.handler.ui;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import java.util.List;
import java.util.Objects;

/** A check without its definition and output. */
@GoStruct("CheckSummary")
record CheckSummary(@Key("CheckID") String checkId, String status) {

    static List<CheckSummary> failing(CheckServiceNode instance) {
        return Objects.requireNonNullElse(instance.checks(), List.<HealthCheck>of()).stream()
                .filter(check -> !check.isPassing())
                .map(check -> new CheckSummary(check.checkId(), check.status()))
                .toList();
    }
}
