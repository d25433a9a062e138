package dev.praetor.server.probe;

import dev.praetor.base.time.Timers;
import dev.praetor.check.CheckResult;
import dev.praetor.check.CheckSchedule;
import dev.praetor.check.CheckType;
import dev.praetor.check.CheckTypeBuilder;
import dev.praetor.check.CheckUpdate;
import dev.praetor.check.Output;
import dev.praetor.check.Probe;
import dev.praetor.check.ProbeBuilder;
import dev.praetor.check.ProbeReason;
import dev.praetor.check.StoredChecks;
import dev.praetor.model.catalog.DatabaseReport;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.probe.ProbeDelay;
import dev.praetor.model.probe.ProbeOrder;
import dev.praetor.model.probe.ProbeReport;
import dev.praetor.state.table.HeapSize;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A check on the server that runs it. Decides which results to report. Between runs it keeps only the encoded
 * definition, because that is the size that the quota counts. Guarded by the worker's lock.
 */
final class ProbeJob {

    /** Limits how long one probe can hold a slot. */
    static final Duration MAX_TIMEOUT = Duration.ofMinutes(1);

    /** How often a check that does not pass is reported again, so that the leader can try it on another server. */
    static final Duration RECHECK_INTERVAL = Duration.ofMinutes(1);

    /** Room in the output for the URL and status that precede the response. */
    private static final int OUTPUT_PREFIX_BYTES = 1024;

    final long id;
    final boolean once;

    /** The memory of the definition during a run: decoded, and again in the request. */
    final long runBytes;

    Timers.Timeout nextRun = () -> {};

    private final String definition;

    private final CheckSchedule schedule;
    private ProbeReason running = ProbeReason.REGULAR;
    private String reportedStatus = "";
    private boolean reportedInconclusive;

    /** The last reported output, if a change of it is urgent. Other outputs can be large. */
    private String reportedDatabase = "";

    private long reportedNanos;

    /** @param decoded the order's definition, which is valid */
    ProbeJob(ProbeOrder order, CheckType decoded, CheckSchedule schedule) {
        id = order.id();
        once = order.once();
        definition = order.definition();
        runBytes = 2 * HeapSize.of(decoded);
        this.schedule = schedule;
    }

    /** Must not be called during a run. A job has one at a time, so a slow early probe delays the regular one. */
    long dueNanos() {
        return schedule.dueNanos().orElseThrow();
    }

    /** Returns whether to start a run now. If not, {@link #dueNanos} may have moved. */
    boolean begin(long nowNanos) {
        ProbeReason reason = schedule.begin(nowNanos);
        if (reason != null) {
            running = reason;
        }
        return reason != null;
    }

    /** Returns the news for the leader if the run has just become overdue, and otherwise null. */
    @Nullable
    ProbeDelay onRunning(long elapsedNanos) {
        return schedule.onRunning(elapsedNanos) ? new ProbeDelay(id, true, schedule.suspectsDelay()) : null;
    }

    boolean isOverdue() {
        return schedule.isOverdue();
    }

    /** Decodes the definition for one run. */
    CheckType check() {
        CheckType check = StoredChecks.decodeValid(definition);
        Probe probe = check.probe();
        return probe.timeout().compareTo(MAX_TIMEOUT) <= 0
                ? check
                : CheckTypeBuilder.from(check)
                        .probe(ProbeBuilder.from(probe).timeout(MAX_TIMEOUT).build())
                        .build();
    }

    /** Records a result, and returns null if the leader does not need it. */
    @Nullable
    ProbeReport report(CheckResult result, long nowNanos, Duration updateInterval, int outputMaxSize) {
        CheckUpdate update = schedule.finish(running, result, nowNanos);
        CheckResult shown = update == null ? null : update.shown();
        if (shown == null) {
            return null;
        }
        String status = shown.status();
        long elapsed = nowNanos - reportedNanos;
        boolean recheck = !status.equals(HealthCheck.PASSING) && elapsed >= RECHECK_INTERVAL.toNanos();
        boolean unchanged = status.equals(reportedStatus)
                && result.inconclusive() == reportedInconclusive
                && !DatabaseReport.isUrgent(shown.output(), reportedDatabase);
        if (unchanged && elapsed < updateInterval.toNanos() && !recheck) {
            return null;
        }
        reportedStatus = status;
        reportedInconclusive = result.inconclusive();
        reportedDatabase = DatabaseReport.isUrgent(shown.output(), "") ? shown.output() : "";
        reportedNanos = nowNanos;
        String output = Output.truncateHead(shown.output(), outputMaxSize + OUTPUT_PREFIX_BYTES);
        return new ProbeReport(id, status, output, result.inconclusive());
    }
}
