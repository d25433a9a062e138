package dev.praetor.agent.http.handler.catalog;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.JsonLists;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.IndexedNodes;
import dev.praetor.model.catalog.NodeCodec;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.RpcResponse;

/** {@code GET /v1/catalog/nodes}: all nodes (http-api.md row 71). Ignores a namespace and rejects a partition. */
record CatalogNodes(Api api) implements Handler {

    private enum EncodingKey {
        NODES
    }

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        common.rejectPartition(request);
        QueryOptions options = common.options(request);
        DCSpecificRequest call = new DCSpecificRequest(
                common.datacenter(request), CommonParameters.nodeMeta(request), common.source(request), "", options);
        return QueryMetaHeaders.onFailure(
                api.call(CatalogMethods.LIST_NODES, call, request).map(response -> response(response, options)));
    }

    private static Response response(RpcResponse<IndexedNodes> response, QueryOptions options) {
        return Response.json(
                        response.encodings(),
                        EncodingKey.NODES,
                        out -> JsonLists.write(out, response.value().nodes(), NodeCodec.INSTANCE))
                .with(QueryMetaHeaders.headers(response.value().meta(), options));
    }
}
