package dev.praetor.model.catalog;

import dev.praetor.model.removal.PendingRemoval;
import dev.praetor.model.request.OrderedResponse;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A response listing the services of a node.
 *
 * @param removals the registrations that the node's agent should remove locally, or {@code null}
 * @param maintenance the orders that wait for the node's agent, or {@code null}.
 * @param hidden the entries that ACLs hide from the node's agent; {@code null} if there are none, or the server does not say
 */
@GoStruct("IndexedNodeServiceList")
public record IndexedNodeServiceList(
        NodeServiceList nodeServices,
        @Addition @Nullable List<PendingRemoval> removals,
        @Addition @Nullable List<MaintenanceOrder> maintenance,
        @Addition @Nullable List<HiddenEntry> hidden,
        @Inline QueryMeta meta)
        implements OrderedResponse {

    public IndexedNodeServiceList(NodeServiceList nodeServices, QueryMeta meta) {
        this(nodeServices, null, null, null, meta);
    }
}
