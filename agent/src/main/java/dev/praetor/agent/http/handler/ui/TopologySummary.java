package dev.praetor.agent.http.handler.ui;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import java.util.List;

/**
 * A service's upstreams and downstreams.
 *
 * @param protocol {@code tcp}; empty for a gateway
 * @param upstreams sorted by name
 * @param downstreams sorted by name
 */
@GoStruct("ServiceTopology")
record TopologySummary(
        String protocol,
        boolean transparentProxy,
        List<NeighborSummary> upstreams,
        List<NeighborSummary> downstreams,
        @Key("FilteredByACLs") boolean filteredByAcls) {}
