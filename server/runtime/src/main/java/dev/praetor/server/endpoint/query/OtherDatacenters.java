package dev.praetor.server.endpoint.query;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.query.PreparedQueryExecuteRemoteRequest;
import dev.praetor.model.query.PreparedQueryExecuteResponse;
import java.util.List;

/** The other datacenters that a query can fail over to. Thread-safe. */
public interface OtherDatacenters {

    /** Returns their names, nearest first. */
    List<String> nearestFirst();

    /**
     * Executes a query in another datacenter.
     *
     * @param request names the datacenter and carries the whole query, which is not stored there
     * @return fails with {@link dev.praetor.protocol.RpcException} if the datacenter is unreachable or rejects the
     *     request
     */
    Reply<PreparedQueryExecuteResponse> execute(PreparedQueryExecuteRemoteRequest request);
}
