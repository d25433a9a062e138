package dev.praetor.model.report;

import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Unsigned;
import org.jspecify.annotations.Nullable;

/**
 * A row of the reports table.
 *
 * @param history includes this report; null in a row that was stored without one
 */
@GoStruct("StoredReport")
public record StoredReport(
        ConfigReport report,
        @Unsigned long modifyIndex,
        @Addition @Nullable ReportHistory history) {}
