package dev.praetor.model.verdict;

import dev.praetor.model.doctor.Finding;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The response of {@code GET /v1/praetor/verdict}.
 *
 * @param status {@code passing}, {@code warning}, {@code critical} or {@code unknown}
 * @param summary the {@linkplain Verdict#sentences sentences}
 * @param faults the findings of {@code doctor} that count
 * @param otherFindings those that pass or are advisory
 * @param errors why requests failed, unless they were denied or are unsupported
 */
@GoStruct("VerdictReport")
public record VerdictReport(
        String status,
        @Nullable List<String> summary,
        @Key("FilteredByACLs") boolean isFiltered,
        @Nullable List<String> missingServers,
        @Nullable List<Finding> faults,
        @Nullable List<Finding> otherFindings,
        @Nullable List<String> errors) {}
