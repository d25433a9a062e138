package dev.praetor.model.report;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Unsigned;

/**
 * What an instance's reports on the stored versions of a prefix have said so far.
 *
 * @param acceptedIndex the index of the last version that it did not reject, or 0
 * @param rejectedSince the index of the first rejection after that, or 0
 */
@GoStruct("ReportHistory")
public record ReportHistory(
        @Unsigned long acceptedIndex, @Unsigned long rejectedSince) {

    public static final ReportHistory NONE = new ReportHistory(0, 0);

    public ReportHistory after(ConfigReport report) {
        if (report.isOnCandidate()) {
            return this;
        }
        if (!report.rejectsStoredVersion()) {
            return new ReportHistory(report.index(), 0);
        }
        return rejectedSince == 0 ? new ReportHistory(acceptedIndex, report.index()) : this;
    }
}
