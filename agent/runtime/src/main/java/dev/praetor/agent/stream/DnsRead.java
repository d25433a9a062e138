package dev.praetor.agent.stream;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.query.PreparedQueryExecuteRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.server.endpoint.health.HealthServiceNodes;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A stale read that DNS has made. The request contains the token. */
record DnsRead<Q, R>(Method<Q, R> method, Q request) {

    QueryOptions options() {
        return Objects.requireNonNull(method.routing().optionsOf(request));
    }

    /** Returns the request if it selects from the instances of one service, as a view could. */
    @Nullable
    ServiceSpecificRequest serviceRequest() {
        return request instanceof ServiceSpecificRequest read
                        && method.name().equals(HealthMethods.SERVICE_NODES.name())
                        && StreamedHealth.isStreamable(read)
                ? read
                : null;
    }

    /** Returns a value that is equal for reads with the same result. A prepared query's client affects only the order. */
    Object identity() {
        ServiceSpecificRequest service = serviceRequest();
        if (service != null) {
            return HealthServiceNodes.Matching.of(service);
        }
        return request instanceof PreparedQueryExecuteRequest query
                ? new PreparedQueryExecuteRequest(
                        query.datacenter(),
                        query.queryIdOrName(),
                        query.limit(),
                        query.connect(),
                        QuerySourceCodec.ZERO,
                        query.agent(),
                        query.options())
                : request;
    }

    /** Sends the read again. Only a service lookup can be sent to the leader. */
    Reply<Object> repeat(Router router, boolean onLeader) {
        ServiceSpecificRequest service = serviceRequest();
        if (service == null || !onLeader) {
            return router.call(method, request, Caller.SELF).map(RpcResponse::value);
        }
        QueryOptions current =
                QueryOptionsBuilder.from(options()).allowStale(false).build();
        return router.call(
                        HealthMethods.SERVICE_NODES,
                        ServiceSpecificRequestBuilder.from(service)
                                .options(current)
                                .build(),
                        Caller.SELF)
                .map(RpcResponse::value);
    }

    /** Omits the token. */
    @Override
    public String toString() {
        return "DnsRead[" + method.name() + "]";
    }
}
