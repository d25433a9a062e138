package dev.praetor.agent.check;

import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.LocalState;
import dev.praetor.base.time.Clock;
import dev.praetor.check.CheckResult;
import dev.praetor.check.CheckUpdate;
import dev.praetor.model.catalog.DatabaseReport;
import dev.praetor.model.catalog.HealthCheck;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes check results to the local state. Thread-safe. */
final class CheckResultWriter {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    private final LocalState state;
    private final Clock clock;
    private volatile boolean discardOutput;

    CheckResultWriter(LocalState state, Clock clock, boolean discardOutput) {
        this.state = state;
        this.clock = clock;
        this.discardOutput = discardOutput;
    }

    /** Sets whether to discard the output of future results. */
    void discardOutput(boolean discard) {
        discardOutput = discard;
    }

    void report(LocalCheck origin, CheckResult result) {
        report(origin, CheckUpdate.of(result));
    }

    /** Records an update, unless the check has since been deregistered or registered again. */
    void report(LocalCheck origin, CheckUpdate update) {
        CheckResult shown = update.shown();
        if (shown != null && shown.status().equals(HealthCheck.CRITICAL)) {
            LOG.atWarn().addKeyValue("check", origin.id()).log("Check is now critical");
        } else if (shown != null) {
            LOG.atDebug()
                    .addKeyValue("check", origin.id())
                    .addKeyValue("status", shown.status())
                    .log("Check status updated");
        }
        boolean changed = state.update(snapshot -> {
            LocalCheck current = snapshot.check(origin.id());
            if (current == null || !current.isSameRegistration(origin)) {
                return snapshot;
            }
            LocalCheck next = updated(current, update);
            boolean same = current.check().status().equals(next.check().status())
                    && current.check().output().equals(next.check().output())
                    && Objects.equals(current.criticalSinceNanos(), next.criticalSinceNanos())
                    && Objects.equals(current.suspicion(), next.suspicion());
            return same ? snapshot : snapshot.with(next);
        });
        if (changed && shown == null && update.suspicion() != null) {
            LOG.atInfo().addKeyValue("check", origin.id()).log("Check is now suspect");
        }
    }

    private LocalCheck updated(LocalCheck current, CheckUpdate update) {
        CheckResult shown = update.shown();
        LocalCheck next = shown == null
                ? current
                : current.with(
                        shown.status(),
                        discardOutput && !DatabaseReport.isConclusive(shown.output()) ? "" : shown.output(),
                        update.early() ? current.criticalSinceNanos() : criticalSince(current, shown.status()));
        return next.suspect(discardOutput && update.suspicion() != null ? "" : update.suspicion());
    }

    /**
     * Records why a check is not running. This does not start the deregistration timeout, because the service's health
     * is unknown.
     */
    void reject(LocalCheck origin, String reason) {
        LOG.atWarn()
                .addKeyValue("check", origin.id())
                .addKeyValue("reason", reason)
                .log("Check is not allowed to run");
        state.update(snapshot -> {
            LocalCheck current = snapshot.check(origin.id());
            return current == null || !current.isSameRegistration(origin)
                    ? snapshot
                    : snapshot.with(current.with(HealthCheck.CRITICAL, reason, null));
        });
    }

    private @Nullable Long criticalSince(LocalCheck current, String status) {
        if (!status.equals(HealthCheck.CRITICAL)) {
            return null;
        }
        Long since = current.criticalSinceNanos();
        return since == null ? Long.valueOf(clock.nanoTime()) : since;
    }
}
