package dev.praetor.model.catalog;

import dev.praetor.model.request.OrderedResponse;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A response listing all service instances and gateway services. Instances imported from peers are listed separately.
 * A server that supports the requested summary sends only {@code summaries} or {@code health}.
 */
@GoStruct("IndexedNodesWithGateways")
public record IndexedNodesWithGateways(
        @Nullable List<CheckServiceNode> importedNodes,
        @Nullable List<CheckServiceNode> nodes,
        @Nullable List<GatewayService> gateways,
        @Inline QueryMeta meta,
        @Addition @Nullable List<ServiceSummary> summaries,
        @Addition @Nullable HealthCounts health)
        implements OrderedResponse {

    /** Creates a response without a summary. */
    public IndexedNodesWithGateways(
            @Nullable List<CheckServiceNode> importedNodes,
            @Nullable List<CheckServiceNode> nodes,
            @Nullable List<GatewayService> gateways,
            QueryMeta meta) {
        this(importedNodes, nodes, gateways, meta, null, null);
    }
}
