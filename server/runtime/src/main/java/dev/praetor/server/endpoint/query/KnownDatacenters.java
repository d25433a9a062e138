package dev.praetor.server.endpoint.query;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.query.PreparedQueryExecuteRemoteRequest;
import dev.praetor.model.query.PreparedQueryExecuteResponse;
import dev.praetor.protocol.QueryMethods;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.server.route.DatacenterCalls;
import java.util.List;
import java.util.function.Supplier;

/**
 * The datacenters with servers in the WAN pool.
 *
 * @param datacenter the local datacenter
 * @param all the names of all known datacenters, nearest first
 * @param calls forwards RPCs to them
 */
public record KnownDatacenters(String datacenter, Supplier<List<String>> all, DatacenterCalls calls)
        implements OtherDatacenters {

    @Override
    public List<String> nearestFirst() {
        return all.get().stream().filter(name -> !name.equals(datacenter)).toList();
    }

    @Override
    public Reply<PreparedQueryExecuteResponse> execute(PreparedQueryExecuteRemoteRequest request) {
        return calls.call(request.datacenter(), QueryMethods.EXECUTE_REMOTE, request)
                .map(RpcResponse::value);
    }
}
