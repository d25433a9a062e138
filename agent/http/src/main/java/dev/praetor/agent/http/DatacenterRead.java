package dev.praetor.agent.http;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.protocol.Method;
import java.util.function.Function;

/**
 * Reads a datacenter-wide value, such as the status of its servers. The request names no object and does not block, and
 * the response has no index header.
 *
 * @param toResponse builds the response
 */
public record DatacenterRead<R>(Api api, Method<DCSpecificRequest, R> method, Function<R, Response> toResponse)
        implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        QueryOptions options = common.options(request);
        DCSpecificRequest rpcRequest =
                new DCSpecificRequest(common.datacenter(request), null, QuerySourceCodec.ZERO, "", options);
        return api.call(method, rpcRequest, request).map(response -> toResponse.apply(response.value()));
    }
}
