package dev.praetor.server.flap;

import dev.praetor.base.go.GoDuration;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.ServicePolicy;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.CheckKey;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.config.FindPolicies;
import dev.praetor.state.table.Names;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Applies flap damping to the check statuses in one command. The {@link FlapTable} is updated only once the command has
 * succeeded. Owned by that command.
 */
final class DampedWrite {
    private static final String HELD = ServicePolicy.FLAPPING + " turned critical 3 times within ";

    private final FlapTable table;
    private final StateSnapshot state;
    private final long term;
    private final long now;
    private final Map<CheckKey, Step> steps = new HashMap<>();
    private boolean holds;

    /** A check after a report, and the row that is written for it. */
    private record Step(FlapState flaps, HealthCheck report, HealthCheck row) {}

    DampedWrite(FlapTable table, StateSnapshot state, long term, long now) {
        this.table = table;
        this.state = state;
        this.term = term;
        this.now = now;
    }

    /** Returns the flap window of a check's service, or zero if the check is not damped. */
    static Duration window(StateSnapshot state, HealthCheck check) {
        ServiceInstance instance = check.serviceId().isEmpty() || check.isMaintenance() || check.isSuspicion()
                ? null
                : CatalogReads.service(state, check.node(), check.serviceId());
        return instance == null
                ? Duration.ZERO
                : FindPolicies.flapWindow(state, instance.service().service());
    }

    /** Returns whether a damper wrote this row, unlike a check whose own output starts with the same word. */
    static boolean isHeldRow(HealthCheck row) {
        return ServicePolicy.isHeld(row) && row.output().startsWith(HELD);
    }

    /** Returns the row to write for a report. A check's first status is not a change. */
    HealthCheck damp(HealthCheck report) {
        CheckKey key = CheckKey.of(report);
        HealthCheck stored = key.find(state);
        Duration window = window(state, report);
        if (stored == null || window.isZero() || !Names.same(stored.serviceId(), report.serviceId())) {
            return report;
        }
        Step earlier = steps.get(key);
        FlapState before = earlier == null ? flapsOf(stored) : earlier.flaps();
        HealthCheck shown = earlier == null ? stored : earlier.row();
        if (before.held() && ServicePolicy.isHeld(report) && report.output().equals(shown.output())) {
            // A client that writes back the row it has read reports nothing.
            holds = true;
            return report;
        }
        FlapState after = before.report(FlapTable.isCritical(report), now, window);
        HealthCheck row = report;
        if (after.held()) {
            holds = true;
            row = HealthCheckBuilder.from(report)
                    .status(HealthCheck.CRITICAL)
                    .output(before.held() ? shown.output() : heldOutput(report, window))
                    .build();
        }
        steps.put(key, new Step(after, report, row));
        return row;
    }

    private FlapState flapsOf(HealthCheck stored) {
        FlapTable.Entry entry = table.get(term, state, stored);
        return entry == null ? FlapState.steady(FlapTable.isCritical(stored)) : entry.state();
    }

    private static String heldOutput(HealthCheck report, Duration window) {
        return HELD + GoDuration.format(window)
                + ", and is held critical until it is stable."
                + (report.output().isEmpty() ? "" : " Third failure: " + FlapTable.shorten(report.output()));
    }

    /** Returns whether any report so far is for a held check. */
    boolean holds() {
        return holds;
    }

    /** Records the reports, given a state that includes the command. */
    void commit(StateSnapshot applied) {
        steps.forEach((key, step) -> {
            HealthCheck stored = key.find(applied);
            if (stored == null || (!step.flaps().held() && step.flaps().turns().isEmpty())) {
                table.remove(key);
            } else {
                table.put(FlapTable.Lifetime.of(term, applied, stored), step.flaps(), step.report());
            }
        });
    }
}
