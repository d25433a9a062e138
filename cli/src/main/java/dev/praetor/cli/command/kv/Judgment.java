package dev.praetor.cli.command.kv;

import dev.praetor.model.report.InstanceReport;
import java.time.Duration;
import java.util.List;

/** A pure decision about instances, which {@link ReportWatcher} feeds with reports and the time since the write. */
interface Judgment {

    void update(List<InstanceReport> reports, Duration elapsed);

    /** Notes that the reports could not be read. */
    void unreadable(String error, Duration elapsed);

    boolean isDecided();

    /** Returns the time since the write at which the decision may change without a new report. */
    Duration deadline();
}
