package dev.praetor.agent.check;

import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.LocalState;
import dev.praetor.base.time.Clock;
import dev.praetor.check.CheckResult;
import dev.praetor.model.catalog.HealthCheck;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes check results to the local state. Thread-safe. */
final class CheckResultWriter {

    private static final Logger log = LoggerFactory.getLogger("agent");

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

    /** Records a result, unless the check has since been deregistered or registered again. */
    void report(LocalCheck origin, CheckResult result) {
        if (result.status().equals(HealthCheck.CRITICAL)) {
            log.atWarn().addKeyValue("check", origin.id()).log("Check is now critical");
        } else {
            log.atDebug()
                    .addKeyValue("check", origin.id())
                    .addKeyValue("status", result.status())
                    .log("Check status updated");
        }
        String output = discardOutput ? "" : result.output();
        state.update(snapshot -> {
            LocalCheck current = snapshot.check(origin.id());
            if (current == null || !current.isSameRegistration(origin)) {
                return snapshot;
            }
            Long criticalSince = criticalSince(current, result.status());
            boolean same = current.check().status().equals(result.status())
                    && current.check().output().equals(output)
                    && (criticalSince == null) == (current.criticalSinceNanos() == null);
            return same ? snapshot : snapshot.with(current.with(result.status(), output, criticalSince));
        });
    }

    /**
     * Records why a check is not running. This does not start the deregistration timeout, because the service's health
     * is unknown.
     */
    void reject(LocalCheck origin, String reason) {
        log.atWarn()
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
