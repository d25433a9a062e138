package dev.praetor.cli.command.mirror;

import dev.praetor.model.report.ConfigReport;
import java.util.List;

/** What became of a version. */
record Result(Status status, String reason) {

    enum Status {
        APPLIED,
        /** The version passed its check. Unless it is a candidate, its files wait for the program to start. */
        NOT_RUNNING,
        /** The files are in place, but the reload failed. */
        NOT_RELOADED,
        REJECTED
    }

    static final Result APPLIED = new Result(Status.APPLIED, "");
    static final Result NOT_RUNNING = new Result(Status.NOT_RUNNING, ConfigReport.NOT_RUNNING);

    static Result applied(List<String> unreadKeys) {
        return unreadKeys.isEmpty()
                ? APPLIED
                : new Result(Status.APPLIED, ConfigReport.NOT_READ + String.join(", ", unreadKeys));
    }

    static Result rejected(String reason) {
        return new Result(Status.REJECTED, reason);
    }

    boolean isApplied() {
        return status == Status.APPLIED;
    }

    boolean isInPlace() {
        return status != Status.REJECTED;
    }

    String reportStatus() {
        return switch (status) {
            case APPLIED -> ConfigReport.APPLIED;
            case NOT_RUNNING -> ConfigReport.RESTART_NEEDED;
            case NOT_RELOADED, REJECTED -> ConfigReport.REJECTED;
        };
    }
}
