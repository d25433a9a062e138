package dev.praetor.model.query;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a prepared query.
 *
 * @param nodes the instances, with their nodes and checks
 * @param dns the query's DNS settings
 * @param datacenter the datacenter of the instances; empty if they come from a peer
 * @param peerName the peer they were imported from, or empty
 * @param failovers the number of failover targets tried
 */
@GoStruct("PreparedQueryExecuteResponse")
public record PreparedQueryExecuteResponse(
        String service,
        @Nullable List<CheckServiceNode> nodes,
        @Key("DNS") QueryDNSOptions dns,
        String datacenter,
        String peerName,
        int failovers,
        @Inline QueryMeta meta) {}
