package dev.praetor.server.agentless;

import dev.praetor.check.CheckResult;
import dev.praetor.check.CheckType;
import dev.praetor.check.LastSuccess;
import dev.praetor.check.Output;
import dev.praetor.check.Probe;
import dev.praetor.check.StoredChecks;
import dev.praetor.model.agentless.AgentlessSettings;
import dev.praetor.model.agentless.CheckHeartbeat;
import dev.praetor.model.catalog.DatabaseReport;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.ServicePolicy;
import dev.praetor.server.clock.RunningTime;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.agentless.CheckDefinitions;
import dev.praetor.state.agentless.StoredDefinition;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The leader's memory of one check: its latest report, TTL and lease. Times are nanoseconds of a {@link RunningTime}.
 * Guarded by the {@link CheckTracker}'s lock.
 *
 * <p>An expired lease deletes an instance, and nothing registers a probed instance again. The invariant is therefore
 * that <b>only evidence about an instance removes it</b>. Evidence is a probe that was sent and failed, a critical
 * heartbeat, or a TTL that ran out while the servers accepted heartbeats. The lease starts with the first evidence since
 * the check was last registered. Any other result stops it, and so does a new registration, because the earlier evidence
 * may be about a predecessor with the same ID.
 *
 * <p>Timing the critical status instead does not work. A check is also critical before its first result, while {@code
 * check_cidrs} excludes its target, while flap damping holds it, and after it has taken over a predecessor's row. For the
 * same reason, a new leader waits for new evidence, unless the row itself says that the TTL has expired.
 */
final class TrackedCheck {

    private static final long NEVER = -1;

    /**
     * The parts of a definition that the leader needs.
     *
     * @param ttl zero for a probe
     * @param deregisterAfter zero for the default lease
     * @param outputMaxSize zero for the server's limit
     */
    record Rules(long version, Duration ttl, boolean leased, Duration deregisterAfter, int outputMaxSize) {

        /** Returns the rules of a cluster-owned check, or null if its definition is missing or unreadable. */
        static @Nullable Rules stored(StateSnapshot state, String id) {
            StoredDefinition stored = CheckDefinitions.get(state, id);
            CheckType type = stored == null ? null : StoredChecks.decode(stored.json());
            if (stored == null || type == null) {
                return null;
            }
            Probe probe = type.probe();
            return new Rules(
                    stored.version(),
                    probe.ttl(),
                    StoredChecks.hasLease(probe),
                    probe.deregisterCriticalServiceAfter(),
                    probe.outputMaxSize());
        }
    }

    final String node;
    final String id;

    /** Its successes have the times of the clock, because a pause of the leader ages them too. */
    final LastSuccess lastSuccess = new LastSuccess();

    private final LatestOutput output;

    private Rules rules;
    private boolean hasService;

    /** Empty until the first report if the row was held critical, because that hides the reported status. */
    private String status = "";

    private boolean outputUnwritten;
    private boolean ttlExpired;
    private long renewedAt;
    private long leaseStartedAt = NEVER;
    private long writtenAt = NEVER;

    TrackedCheck(HealthCheck row, Rules rules, OutputMemory memory, long now) {
        this.output = new LatestOutput(memory);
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
        return output.text();
    }

    /** Returns the row with the latest output, unless the row shows another status or a hold. */
    HealthCheck withLatestOutput(HealthCheck row) {
        if (!status.equals(row.status()) || output().equals(row.output()) || ServicePolicy.isHeld(row)) {
            return row;
        }
        return HealthCheckBuilder.from(row).output(output()).build();
    }

    /** Returns the output's memory when the check is no longer tracked. */
    void release() {
        output.release();
    }

    /** A changed definition starts its TTL and lease again. */
    void redefine(Rules changed, long now) {
        if (!changed.equals(rules)) {
            rules = changed;
            lastSuccess.record(HealthCheck.CRITICAL, now);
            restart(now);
            writtenAt = NEVER;
        }
    }

    /** Starts the TTL again and stops the lease. Returns whether the lease was running. */
    boolean restart(long now) {
        boolean running = leaseStartedAt != NEVER;
        renewedAt = now;
        ttlExpired = false;
        leaseStartedAt = NEVER;
        return running;
    }

    /** Takes over the status of the check's row, which another writer may have changed. */
    void adopt(HealthCheck row, long now) {
        hasService = !row.serviceId().isEmpty();
        if (!ServicePolicy.isHeld(row) && !row.status().equals(status)) {
            ttlExpired = hasTtl() && row.isCritical() && row.output().startsWith(Output.TTL_EXPIRED);
            set(row.status(), row.output(), ttlExpired, now);
            output.share(row.output());
            outputUnwritten = false;
            renewedAt = now;
        } else {
            output.rowChanged(row.output());
        }
    }

    /** Records a probe's result, and returns whether it must be written at once, as a new status must. */
    boolean report(CheckResult result, boolean discardOutput, long now) {
        String newOutput = discardOutput && !DatabaseReport.isConclusive(result.output()) ? "" : result.output();
        outputUnwritten |= !newOutput.equals(output());
        boolean urgent = DatabaseReport.isUrgent(newOutput, output());
        boolean statusChanged = set(result.status(), newOutput, !result.inconclusive(), now);
        return statusChanged || urgent;
    }

    /** Records a heartbeat, and returns whether the status changed. */
    boolean heartbeat(CheckHeartbeat beat, AgentlessSettings settings, long now) {
        int limit = Output.maximum(rules.outputMaxSize(), settings.outputMaxSize());
        String newOutput = settings.discardOutput() ? "" : Output.truncateHead(beat.output(), limit);
        renewedAt = now;
        ttlExpired = false;
        return set(beat.status(), newOutput, true, now);
    }

    boolean hasTtl() {
        return rules.ttl().isPositive();
    }

    /** Turns critical if the TTL has just ended, and returns whether it has. */
    boolean expireTtl(long now, boolean discardOutput) {
        if (ttlExpired || !hasTtl() || now - renewedAt < rules.ttl().toNanos()) {
            return false;
        }
        ttlExpired = true;
        set(HealthCheck.CRITICAL, discardOutput ? "" : expiryOutput(), true, now);
        return true;
    }

    /** A TTL that expires again after a restart must not make the output grow. */
    private String expiryOutput() {
        return output().startsWith(Output.TTL_EXPIRED) ? output() : Output.expired(output());
    }

    private boolean set(String newStatus, String newOutput, boolean isEvidence, long now) {
        if (!newStatus.equals(HealthCheck.PASSING)) {
            lastSuccess.record(newStatus, now);
        }
        if (!isEvidence || !newStatus.equals(HealthCheck.CRITICAL)) {
            leaseStartedAt = NEVER;
        } else if (leaseStartedAt == NEVER) {
            leaseStartedAt = now;
        }
        boolean changed = !newStatus.equals(status);
        output.set(newOutput, changed || DatabaseReport.isUrgent(newOutput, output()));
        if (changed) {
            status = newStatus;
        }
        return changed;
    }

    /** Returns the nanoseconds until the instance expires, or {@link Long#MAX_VALUE} if no lease is running. */
    long leaseLeft(AgentlessSettings settings, long now) {
        boolean heartbeatsRefused = hasTtl() && !settings.agentApi();
        return hasService && rules.leased() && leaseStartedAt != NEVER && !heartbeatsRefused && !settings.suspended()
                ? settings.lease(rules.deregisterAfter()).toNanos() - (now - leaseStartedAt)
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
