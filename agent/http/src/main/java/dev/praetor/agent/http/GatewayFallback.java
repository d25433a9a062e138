package dev.praetor.agent.http;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.UnsupportedMethods;
import java.util.List;
import java.util.function.Function;

/** Responds to gateway queries during an upgrade from a release without gateways. */
public final class GatewayFallback {

    /** A service name that never matches. No request can contain it, because unprintable characters are rejected. */
    private static final String NO_SERVICE = "\u0000";

    private GatewayFallback() {}

    /** Returns an empty list if a call failed because some server is too old, and otherwise the failure. */
    public static Reply<Response> emptyList(
            Api api, Request request, Throwable cause, Function<QueryMeta, List<Response.Header>> headers) {
        if (!UnsupportedMethods.isCause(cause)) {
            return Reply.failed(cause);
        }
        CommonParameters common = api.parameters();
        ServiceSpecificRequest call = new ServiceSpecificRequestBuilder()
                .datacenter(common.datacenter(request))
                .serviceName(NO_SERVICE)
                .options(QueryOptionsBuilder.from(common.options(request))
                        .filter("")
                        .build())
                .build();
        return api.call(CatalogMethods.SERVICE_NODES, call, request)
                .map(response ->
                        Responses.EMPTY_LIST.with(headers.apply(response.value().meta())));
    }
}
