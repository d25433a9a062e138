package dev.praetor.agent.http.handler.catalog;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.JsonLists;
import dev.praetor.agent.http.NodeRead;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Response;
import dev.praetor.model.catalog.IndexedNodeServiceList;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceList;
import dev.praetor.model.catalog.NodeServiceListCodec;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.RpcResponse;
import java.util.List;

/**
 * {@code GET /v1/catalog/node-services/<node>}: a node by name or ID with its services as a list (http-api.md row 76).
 */
final class CatalogNodeServices {

    private enum EncodingKey {
        NODE_SERVICES
    }

    private CatalogNodeServices() {}

    static Handler handler(Api api) {
        return new NodeRead<>(api, CatalogMethods.NODE_SERVICE_LIST, CatalogNodeServices::response);
    }

    private static Response response(RpcResponse<IndexedNodeServiceList> response, QueryOptions options) {
        return Response.json(
                        response.encodings(),
                        EncodingKey.NODE_SERVICES,
                        out -> out.value(withTags(response.value().nodeServices()), NodeServiceListCodec.INSTANCE))
                .with(QueryMetaHeaders.headers(response.value().meta(), options));
    }

    private static NodeServiceList withTags(NodeServiceList list) {
        List<NodeService> services = list.services();
        if (services == null) {
            return list;
        }
        return new NodeServiceList(
                list.node(), services.stream().map(JsonLists::withTags).toList());
    }
}
