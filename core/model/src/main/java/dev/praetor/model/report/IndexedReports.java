package dev.praetor.model.report;

import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The response to a {@link ReportListRequest}. */
@GoStruct("IndexedReports")
public record IndexedReports(
        @Nullable List<InstanceReport> reports, @Inline QueryMeta meta) {}
