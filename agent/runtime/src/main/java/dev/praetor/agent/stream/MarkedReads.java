package dev.praetor.agent.stream;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.QueryMetaBuilder;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;

/**
 * The router for the agent cache on a server. Nothing is streamed in process, but cached service reads are still marked
 * as streamed, as Consul clients expect (wire-grpc.md section 5.4).
 */
public record MarkedReads(Router router) implements Router {

    @Override
    @SuppressWarnings("unchecked") // the method determines the response type
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        Reply<RpcResponse<R>> reply = router.call(method, request, caller);
        if (request instanceof ServiceSpecificRequest serviceRequest
                && method.name().equals(HealthMethods.SERVICE_NODES.name())
                && StreamedHealth.isStreamable(serviceRequest)) {
            return reply.map(
                    response -> (RpcResponse<R>) markStreamed((RpcResponse<IndexedCheckServiceNodes>) response));
        }
        return reply;
    }

    private static RpcResponse<IndexedCheckServiceNodes> markStreamed(RpcResponse<IndexedCheckServiceNodes> response) {
        QueryMeta marked = QueryMetaBuilder.from(response.value().meta())
                .backend(QueryMeta.STREAMING)
                .build();
        return new RpcResponse<>(new IndexedCheckServiceNodes(response.value().nodes(), marked), response.encodings());
    }
}
