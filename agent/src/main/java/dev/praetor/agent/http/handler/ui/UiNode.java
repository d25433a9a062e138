package dev.praetor.agent.http.handler.ui;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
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
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.server.route.Methods;
import dev.praetor.server.route.RpcResponse;
import java.util.List;

/** {@code GET /v1/internal/ui/node/<name>}: a node with its services and checks, or 404; row 152. */
final class UiNode implements Handler {
    private final Api api;
    private final CommonParameters common;

    UiNode(Api api) {
        this.api = api;
        this.common = api.parameters();
    }

    private enum Form {
        NODE
    }

    @Override
    public Reply<Response> handle(Request request) {
        common.refuseEnterprise(request);
        QueryOptions options = common.options(request);
        String node = request.requiredArgument("Missing node name");
        NodeSpecificRequest call = new NodeSpecificRequest(
                common.datacenter(request), node, request.parameters().text("peer"), false, options);
        return QueryMetaHeaders.onFailure(api.router()
                .call(Methods.INTERNAL_NODE_INFO, call, common.caller(request))
                .map(answer -> answer(request, answer)));
    }

    private static Response answer(Request request, RpcResponse<IndexedNodeDump> answer) {
        List<NodeInfo> found =
                PeerRows.filter(answer.value().dump(), request.parameters().text("peer"), NodeInfo::peerName);
        if (found == null || found.isEmpty()) {
            return QueryMetaHeaders.missing(request, answer.value().meta());
        }
        return Response.json(
                        answer.encodings(),
                        Form.NODE,
                        () -> JsonWriter.encode(found.getFirst(), NodeInfoCodec.INSTANCE))
                .with(QueryMetaHeaders.headers(answer.value().meta()));
    }
}
