package dev.praetor.server.agentless;

import dev.praetor.check.CheckResult;
import dev.praetor.model.agentless.AgentlessSettings;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.ServicePolicy;
import java.time.Duration;

/**
 * The leader's memory of one check: its latest report, TTL and lease. Times are nanoseconds of a {@link RunningTime}.
 * Guarded by the {@link CheckTracker}'s lock.
 */
final class TrackedCheck {

    private static final String TTL_EXPIRED = "TTL expired";
    private static final long NEVER = -1;

    /**
     * The parts of a definition that the leader needs.
     *
     * @param ttl zero for a probe
     * @param deregisterAfter zero for the default lease
     * @param outputMaxSize zero for the server's limit
     */
    record Rules(long version, Duration ttl, boolean leased, Duration deregisterAfter, int outputMaxSize) {}

    final String node;
    final String id;

    private Rules rules;
    private boolean hasService;

    /** Empty until the first report if the row was held critical, because that hides the reported status. */
    private String status = "";

    private String output = "";
    private boolean outputUnwritten;
    private boolean ttlExpired;
    private long renewedAt;
    private long criticalSince;
    private long writtenAt = NEVER;

    TrackedCheck(HealthCheck row, Rules rules, long now) {
        this.node = row.node();
        this.id = row.checkId();
        this.rules = rules;
        renewedAt = now;
        adopt(row, now);
    }

    Rules rules() {
        return rules;
    }

    String status() {
        return status;
    }

    String output() {
        return output;
    }

    /** A changed definition starts its TTL and lease again. */
    void redefine(Rules changed, long now) {
        if (!changed.equals(rules)) {
            rules = changed;
            renewedAt = now;
            criticalSince = now;
            writtenAt = NEVER;
        }
    }

    /** Takes over a status that someone else has written. */
    void adopt(HealthCheck row, long now) {
        hasService = !row.serviceId().isEmpty();
        if (!ServicePolicy.isHeld(row) && !row.status().equals(status)) {
            set(row.status(), row.output(), now);
            outputUnwritten = false;
            ttlExpired = isCritical() && output.startsWith(TTL_EXPIRED);
            renewedAt = now;
        }
    }

    /** Records a probe's result, and returns whether the status changed. */
    boolean report(String newStatus, String newOutput, long now) {
        outputUnwritten |= !newOutput.equals(output);
        return set(newStatus, newOutput, now);
    }

    /** Records a heartbeat, and returns whether the status changed. */
    boolean heartbeat(String newStatus, String newOutput, long now) {
        renewedAt = now;
        ttlExpired = false;
        return set(newStatus, newOutput, now);
    }

    void renewTtl(long now) {
        renewedAt = now;
    }

    /** Turns critical if the TTL has just ended, and returns whether it has. */
    boolean expireTtl(long now, boolean discardOutput) {
        if (ttlExpired
                || !rules.ttl().isPositive()
                || now - renewedAt < rules.ttl().toNanos()) {
            return false;
        }
        ttlExpired = true;
        String message =
                output.isEmpty() ? TTL_EXPIRED : TTL_EXPIRED + " (last output before timeout follows): " + output;
        set(CheckResult.CRITICAL, discardOutput ? "" : message, now);
        return true;
    }

    private boolean set(String newStatus, String newOutput, long now) {
        // An equal output stays shared with the catalog row.
        if (!newOutput.equals(output)) {
            output = newOutput;
        }
        if (newStatus.equals(status)) {
            return false;
        }
        status = newStatus;
        criticalSince = now;
        return true;
    }

    private boolean isCritical() {
        return status.equals(CheckResult.CRITICAL);
    }

    /** Returns the nanoseconds until the instance expires, or {@link Long#MAX_VALUE} if no lease is running. */
    long leaseLeft(AgentlessSettings settings, long now) {
        return hasService && rules.leased() && isCritical()
                ? settings.lease(rules.deregisterAfter()).toNanos() - (now - criticalSince)
                : Long.MAX_VALUE;
    }

    boolean isOutputDue(AgentlessSettings settings, long now) {
        return outputUnwritten
                && (writtenAt == NEVER
                        || now - writtenAt >= settings.updateInterval().toNanos());
    }

    void markWritten(long now) {
        outputUnwritten = false;
        writtenAt = now;
    }
}
