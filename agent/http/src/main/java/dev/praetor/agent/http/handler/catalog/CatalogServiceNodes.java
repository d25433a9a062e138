package dev.praetor.agent.http.handler.catalog;

import dev.praetor.agent.cache.CacheRequest;
import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CachedReads;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.JsonLists;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.IndexedServiceNodes;
import dev.praetor.model.catalog.ServiceNode;
import dev.praetor.model.catalog.ServiceNodeBuilder;
import dev.praetor.model.catalog.ServiceNodeCodec;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.RpcResponse;
import java.util.List;
import java.util.Map;

/**
 * {@code GET /v1/catalog/service/<name>} and {@code /v1/catalog/connect/<name>}: the instances of a service, or its
 * mesh endpoints (http-api.md rows 73 and 74).
 */
record CatalogServiceNodes(Api api, boolean connect) implements Handler {

    private enum EncodingKey {
        SERVICE_NODES,
        IMPORTED_SERVICE_NODES
    }

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        common.rejectEnterprise(request);
        QueryOptions options = common.options(request);
        String service = request.requiredArgument("Missing service name");
        List<String> tags = request.parameters().all("tag");
        String peer = request.parameters().text("peer");
        ServiceSpecificRequest call = new ServiceSpecificRequestBuilder()
                .datacenter(common.datacenter(request))
                .nodeMetaFilters(CommonParameters.nodeMeta(request))
                .peerName(peer)
                .serviceName(service)
                .serviceTags(tags.isEmpty() ? null : tags)
                .tagFilter(!tags.isEmpty())
                .source(common.source(request))
                .connect(connect)
                .mergeCentralConfig(request.parameters().has("merge-central-config"))
                .options(options)
                .build();
        CacheRequest<ServiceSpecificRequest, IndexedServiceNodes> cacheRequest = CacheRequest.refreshed(
                CatalogMethods.SERVICE_NODES,
                queryOptions -> ServiceSpecificRequestBuilder.from(call)
                        .options(queryOptions)
                        .build(),
                nodes -> nodes.meta().index(),
                service);
        return QueryMetaHeaders.onFailure(CachedReads.serve(
                api, cacheRequest, options, common.caller(request), response -> response(response, peer, options)));
    }

    private static Response response(RpcResponse<IndexedServiceNodes> response, String peer, QueryOptions options) {
        List<ServiceNode> nodes = PeerRows.filter(response.value().serviceNodes(), peer, ServiceNode::peerName);
        return Response.json(
                        response.encodings(),
                        peer.isEmpty() ? EncodingKey.SERVICE_NODES : EncodingKey.IMPORTED_SERVICE_NODES,
                        out -> JsonLists.write(
                                out, nodes, ServiceNodeCodec.INSTANCE, CatalogServiceNodes::withEmptyDefaults))
                .with(QueryMetaHeaders.headers(response.value().meta(), options));
    }

    /** Replaces null tags and metadata with empty ones. */
    private static ServiceNode withEmptyDefaults(ServiceNode node) {
        if (node.serviceTags() != null && node.serviceMeta() != null) {
            return node;
        }
        return ServiceNodeBuilder.from(node)
                .serviceTags(node.serviceTags() == null ? List.of() : node.serviceTags())
                .serviceMeta(node.serviceMeta() == null ? Map.of() : node.serviceMeta())
                .build();
    }
}
