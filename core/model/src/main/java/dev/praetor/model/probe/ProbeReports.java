package dev.praetor.model.probe;

import dev.praetor.model.wire.GoStruct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The results since the previous sync.
 *
 * @param more whether further results did not fit
 * @param delays follow the results of the same orders
 */
@GoStruct("ProbeReports")
public record ProbeReports(
        @Nullable List<ProbeReport> reports,
        boolean more,
        @Nullable List<ProbeDelay> delays) {}
