package dev.praetor.agent.http.handler.ui;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.JsonLists;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.IndexedNodeDump;
import dev.praetor.model.catalog.NodeInfoCodec;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.InternalMethods;
import dev.praetor.protocol.RpcResponse;
import java.util.List;
import java.util.stream.Stream;

/** {@code GET /v1/internal/ui/nodes}: all nodes with their services and checks (http-api.md row 151). */
record UiNodes(Api api) implements Handler {

    private enum EncodingKey {
        NODES
    }

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        common.rejectEnterprise(request);
        QueryOptions options = common.options(request);
        DCSpecificRequest call =
                new DCSpecificRequest(common.datacenter(request), null, common.source(request), "", options);
        return QueryMetaHeaders.onFailure(
                api.call(InternalMethods.NODE_DUMP, call, request).map(UiNodes::response));
    }

    private static Response response(RpcResponse<IndexedNodeDump> response) {
        return Response.json(
                        response.encodings(),
                        EncodingKey.NODES,
                        out -> JsonLists.write(
                                out,
                                Stream.concat(
                                                Stream.ofNullable(
                                                        response.value().dump()),
                                                Stream.ofNullable(
                                                        response.value().importedDump()))
                                        .flatMap(List::stream)
                                        .toList(),
                                NodeInfoCodec.INSTANCE,
                                JsonLists::withEmptyLists))
                .with(QueryMetaHeaders.headers(response.value().meta()));
    }
}
