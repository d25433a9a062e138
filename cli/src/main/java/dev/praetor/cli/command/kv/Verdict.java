package dev.praetor.cli.command.kv;

import dev.praetor.model.report.ConfigReport;
import dev.praetor.model.report.InstanceDrain;
import dev.praetor.model.report.InstanceReport;
import org.jspecify.annotations.Nullable;

/**
 * How an instance took a change. The names are empty for instances that ACLs hide.
 *
 * @param status that of a report, or one of the constants
 * @param note the command's own explanation, or empty
 * @param report the report whose reason explains the status, if any
 * @param drain the drain to mention, if any
 */
record Verdict(
        String node,
        String serviceId,
        String status,
        String note,
        @Nullable InstanceReport report,
        @Nullable InstanceDrain drain) {

    /** Also for a check that has started to warn, if that fails the change. */
    static final String CRITICAL = "critical";

    static final String SILENT = "silent";
    static final String PENDING = "pending";
    static final String LEFT = "left";
    static final String DRAINED = "drained";

    static Verdict of(InstanceReport report, String note) {
        return new Verdict(report.node(), report.serviceId(), report.status(), note, report, null);
    }

    static Verdict of(Follower.Id instance, String status, String note) {
        return new Verdict(instance.node(), instance.serviceId(), status, note, null, null);
    }

    Verdict with(@Nullable InstanceDrain other) {
        return new Verdict(node, serviceId, status, note, report, other);
    }

    boolean isAccepted() {
        return status.equals(ConfigReport.APPLIED) || status.equals(ConfigReport.RESTART_NEEDED);
    }

    boolean isStopped() {
        return report != null && report.isStopped();
    }

    boolean is(String other) {
        return status.equals(other);
    }
}
