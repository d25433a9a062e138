package dev.praetor.agent.http.handler.ui;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.JsonLists;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.handler.catalog.PeerRows;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.IndexedNodeDump;
import dev.praetor.model.catalog.NodeInfo;
import dev.praetor.model.catalog.NodeInfoCodec;
import dev.praetor.model.request.NodeSpecificRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.InternalMethods;
import dev.praetor.protocol.RpcResponse;
import java.util.List;

/** {@code GET /v1/internal/ui/node/<name>}: a node with its services and checks, or 404 (http-api.md row 152). */
record UiNode(Api api) implements Handler {

    private enum EncodingKey {
        NODE
    }

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        common.rejectEnterprise(request);
        QueryOptions options = common.options(request);
        String node = request.requiredArgument("Missing node name");
        NodeSpecificRequest call = new NodeSpecificRequest(
                common.datacenter(request), node, request.parameters().text("peer"), false, options);
        return QueryMetaHeaders.onFailure(
                api.call(InternalMethods.NODE_INFO, call, request).map(response -> response(request, response)));
    }

    private static Response response(Request request, RpcResponse<IndexedNodeDump> response) {
        List<NodeInfo> found =
                PeerRows.filter(response.value().dump(), request.parameters().text("peer"), NodeInfo::peerName);
        if (found == null || found.isEmpty()) {
            return QueryMetaHeaders.missing(request, response.value().meta());
        }
        return Response.json(
                        response.encodings(),
                        EncodingKey.NODE,
                        out -> out.value(JsonLists.withEmptyLists(found.getFirst()), NodeInfoCodec.INSTANCE))
                .with(QueryMetaHeaders.headers(response.value().meta()));
    }
}
