package dev.praetor.model.report;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import org.jspecify.annotations.Nullable;

/**
 * Stores or withdraws a report.
 *
 * @param withdraw whether to delete the report of this instance and prefix
 */
@GoStruct("ReportWrite")
public record ReportWrite(
        String datacenter,
        ConfigReport report,
        boolean withdraw,
        @Inline WriteRequest writeRequest) implements AddressedWrite {

    // The outcomes. Only the first has changed the state.
    public static final String WRITTEN = "written";
    public static final String UNCHANGED = "unchanged";
    public static final String UNKNOWN_INSTANCE = "unknown-instance";
    public static final String TOO_MANY = "too-many";
    public static final String FUTURE_INDEX = "future-index";

    /** Returns why this request is invalid, or null. */
    public @Nullable String violation() {
        return withdraw ? report.subjectViolation() : report.violation();
    }
}
