package dev.praetor.model.report;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Unsigned;

/** A row of the reports table. */
@GoStruct("StoredReport")
public record StoredReport(ConfigReport report, @Unsigned long modifyIndex) {}
