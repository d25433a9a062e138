package dev.praetor.agent.http.handler.catalog;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.JsonLists;
import dev.praetor.agent.http.NodeRead;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Response;
import dev.praetor.model.catalog.IndexedNodeServices;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServices;
import dev.praetor.model.catalog.NodeServicesCodec;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.RpcResponse;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code GET /v1/catalog/node/<node>}: a node by name or ID with its services by ID, or null (http-api.md row 75). */
final class CatalogNode {

    private enum EncodingKey {
        NODE
    }

    private CatalogNode() {}

    static Handler handler(Api api) {
        return new NodeRead<>(api, CatalogMethods.NODE_SERVICES, CatalogNode::response);
    }

    private static Response response(RpcResponse<IndexedNodeServices> response, QueryOptions options) {
        return Response.json(
                        response.encodings(),
                        EncodingKey.NODE,
                        out -> write(out, response.value().nodeServices()))
                .with(QueryMetaHeaders.headers(response.value().meta(), options));
    }

    private static void write(JsonWriter out, @Nullable NodeServices services) {
        out.nullable(services == null ? null : withTags(services), NodeServicesCodec.INSTANCE);
    }

    private static NodeServices withTags(NodeServices services) {
        Map<String, NodeService> byId = new LinkedHashMap<>();
        if (services.services() != null) {
            services.services().forEach((id, service) -> byId.put(id, JsonLists.withTags(service)));
        }
        return new NodeServices(services.node(), byId);
    }
}
