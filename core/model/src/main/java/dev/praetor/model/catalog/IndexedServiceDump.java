package dev.praetor.model.catalog;

import dev.praetor.base.Lists;
import dev.praetor.model.request.OrderedResponse;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A response listing the instances of a gateway's services. */
@GoStruct("IndexedServiceDump")
public record IndexedServiceDump(
        @Nullable List<ServiceInfo> dump,
        @Inline QueryMeta meta,
        @Addition @Nullable List<ServiceSummary> summaries) implements OrderedResponse {

    /** Returns this response with summaries in place of its instances, and one row for each link. Idempotent. */
    public IndexedServiceDump summarized() {
        if (summaries != null) {
            return this;
        }
        List<ServiceInfo> rows = Lists.orEmpty(dump);
        return new IndexedServiceDump(
                rows.stream()
                        .map(row -> new ServiceInfo(null, null, null, row.gatewayService()))
                        .distinct()
                        .toList(),
                meta,
                // An instance is listed once for each listener that exposes it.
                ServiceSummaries.of(rows.stream()
                        .map(row -> new CheckServiceNode(row.node(), row.service(), row.checks()))
                        .distinct()
                        .toList()));
    }
}
