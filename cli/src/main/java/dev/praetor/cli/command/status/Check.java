package dev.praetor.cli.command.status;

import dev.praetor.cli.format.Fields;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.OtherRole;
import dev.praetor.model.maintenance.MaintenanceChecks;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A health check from the API. A service summary's checks have only an ID and a status. */
record Check(Map<String, @Nullable Object> fields) {

    /** Maintenance explains every other failure, and an unreachable agent runs no checks. */
    static final Comparator<Check> BEST_CAUSE_FIRST = Comparator.comparingInt(check -> switch (check.state()) {
        case MAINTENANCE -> 0;
        case CRITICAL -> check.id().equals(HealthCheck.SERF_HEALTH) ? 1 : 2;
        case OTHER_ROLE -> 3;
        default -> 4;
    });

    static List<Check> failing(@Nullable Object checks) {
        return Fields.objects(checks).stream()
                .map(Check::new)
                .filter(check -> check.state() != State.PASSING)
                .toList();
    }

    String node() {
        return Fields.text(fields, "Node");
    }

    String id() {
        return Fields.text(fields, "CheckID");
    }

    /** Empty for a node's check. */
    String serviceId() {
        return Fields.text(fields, "ServiceID");
    }

    String service() {
        return Fields.text(fields, "ServiceName");
    }

    boolean isAlias() {
        return Fields.text(fields, "Type").equals("alias");
    }

    String subject() {
        return serviceId().isEmpty() ? "node " + node() : service();
    }

    State state() {
        String status = Fields.text(fields, "Status");
        if (status.equals(HealthCheck.PASSING)) {
            return State.PASSING;
        }
        if (status.equals(HealthCheck.MAINTENANCE) || HealthCheck.isMaintenance(id())) {
            return State.MAINTENANCE;
        }
        if (status.equals(HealthCheck.WARNING)) {
            return State.WARNING;
        }
        return Fields.flag(fields, "OtherRole") || OtherRole.isReportedBy(Fields.text(fields, "Output"))
                ? State.OTHER_ROLE
                : State.CRITICAL;
    }

    /** Says why the check fails, with at most {@code maxLength} characters of its output or notes. */
    String reason(int maxLength) {
        if (state() == State.MAINTENANCE) {
            String reason = MaintenanceChecks.reasonIn(Fields.text(fields, "Notes"));
            return "In maintenance mode" + (reason.isEmpty() ? "" : ": " + ReportText.shorten(reason, maxLength));
        }
        if (id().equals(HealthCheck.SERF_HEALTH)) {
            return "The agent is unreachable";
        }
        String output = Fields.text(fields, "Output").strip();
        return (output.isEmpty() ? "No output" : ReportText.shorten(output, maxLength)) + " (check " + id() + ")";
    }
}
