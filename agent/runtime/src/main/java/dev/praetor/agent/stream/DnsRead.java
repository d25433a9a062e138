package dev.praetor.agent.stream;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.query.PreparedQueryExecuteRequest;
import dev.praetor.model.query.PreparedQueryExecuteRequestBuilder;
import dev.praetor.model.request.NodeSpecificRequest;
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

    /** Sends the read again. */
    Reply<Object> repeat(Router router, boolean onLeader) {
        return router.call(method, onLeader ? forLeader() : request, Caller.SELF)
                .map(RpcResponse::value);
    }

    /** The other requests are for lists, whose copies never become outdated. */
    @SuppressWarnings("unchecked") // each case returns the type that it matched
    private Q forLeader() {
        QueryOptions current =
                QueryOptionsBuilder.from(options()).allowStale(false).build();
        Object changed = switch (request) {
            case ServiceSpecificRequest read ->
                ServiceSpecificRequestBuilder.from(read).options(current).build();
            case PreparedQueryExecuteRequest read ->
                PreparedQueryExecuteRequestBuilder.from(read).options(current).build();
            case NodeSpecificRequest read ->
                new NodeSpecificRequest(
                        read.datacenter(), read.node(), read.peerName(), read.mergeCentralConfig(), current);
            default -> request;
        };
        return (Q) changed;
    }

    /** Omits the token. */
    @Override
    public String toString() {
        return "DnsRead[" + method.name() + "]";
    }
}
