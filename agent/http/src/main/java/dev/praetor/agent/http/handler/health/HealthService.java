package dev.praetor.agent.http.handler.health;

import dev.praetor.agent.cache.CacheRequest;
import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CachedReads;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.JsonLists;
import dev.praetor.agent.http.Parameters;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.events.EventStreams;
import dev.praetor.agent.http.handler.catalog.PeerRows;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.CheckServiceNodeCodec;
import dev.praetor.model.catalog.CheckServiceNodeSelectors;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.filter.Filter;
import dev.praetor.model.filter.FilterException;
import dev.praetor.model.follow.FollowTarget;
import dev.praetor.model.request.HealthFilter;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.protocol.RpcResponse;
import java.util.List;
import java.util.Set;

/**
 * {@code GET /v1/health/service/<name>}, {@code /v1/health/connect/<name>} and {@code /v1/health/ingress/<name>}: a
 * service's instances, mesh endpoints or ingress gateways, with their nodes and checks; rows 81 to 83.
 */
record HealthService(Api api, EventStreams streams, Kind kind) implements Handler {

    private static final Set<String> TRUE = Set.of("1", "t", "T", "TRUE", "true", "True");
    private static final Set<String> FALSE = Set.of("0", "f", "F", "FALSE", "false", "False");

    /** Selects the instances to return. */
    enum Kind {
        SERVICE,
        CONNECT,
        INGRESS
    }

    /** Distinguishes the cache entries of otherwise equal requests. */
    private record CacheVariant(Kind kind, String service, boolean streaming) {}

    private enum EncodingKey {
        INSTANCES,
        IMPORTED_INSTANCES
    }

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        common.rejectEnterprise(request);
        QueryOptions options = common.options(request);
        String service = request.requiredArgument("Missing service name");
        Parameters parameters = request.parameters();
        rejectSamenessGroup(parameters);
        boolean passing = passing(parameters);
        List<String> tags = kind == Kind.SERVICE ? parameters.all("tag") : List.of();
        String peer = request.parameters().text("peer");
        ServiceSpecificRequest call = new ServiceSpecificRequestBuilder()
                .datacenter(common.datacenter(request))
                .nodeMetaFilters(CommonParameters.nodeMeta(request))
                .peerName(peer)
                .serviceName(service)
                .serviceTags(tags.isEmpty() ? null : tags)
                .tagFilter(!tags.isEmpty())
                .healthFilterType(passing ? HealthFilter.ONLY_PASSING : HealthFilter.NONE)
                .source(common.source(request))
                .connect(kind == Kind.CONNECT)
                .ingress(kind == Kind.INGRESS)
                .mergeCentralConfig(parameters.has("merge-central-config"))
                .options(options)
                .build();
        if (kind == Kind.SERVICE && EventStreams.isRequested(request)) {
            return streams.rows(request, FollowTarget.of(call), options);
        }
        boolean streaming = options.useCache() && mayStream(parameters);
        if (mayStream(parameters) && (options.useCache() || options.minQueryIndex() != 0)) {
            checkFilter(options);
        }
        CacheRequest<ServiceSpecificRequest, IndexedCheckServiceNodes> cacheRequest = CacheRequest.refreshed(
                HealthMethods.SERVICE_NODES,
                queryOptions -> ServiceSpecificRequestBuilder.from(call)
                        .options(queryOptions)
                        .build(),
                nodes -> nodes.meta().index(),
                new CacheVariant(kind, service, streaming));
        return CachedReads.serve(
                api, cacheRequest, options, common.caller(request), response -> response(response, peer, options));
    }

    /** Whether Consul would use its streaming backend and report that in the headers (semantics.md 1.12). */
    private boolean mayStream(Parameters parameters) {
        return kind != Kind.INGRESS && parameters.text("near").isEmpty() && !parameters.has("merge-central-config");
    }

    /** With Consul's streaming backend, filter errors have no prefix (http-api.md 1.2). */
    private static void checkFilter(QueryOptions options) {
        try {
            Filter.compile(options.filter(), CheckServiceNodeSelectors.ALL);
        } catch (FilterException rejected) {
            throw new HttpError(500, rejected.message());
        }
    }

    private static void rejectSamenessGroup(Parameters parameters) {
        boolean group = !parameters.text("sg").isEmpty()
                || !parameters.text("sameness-group").isEmpty();
        if (group && !parameters.text("peer").isEmpty()) {
            throw new HttpError(400, "peer-name and sameness-group are mutually exclusive");
        }
        if (group) {
            throw new HttpError(500, "sameness groups are not supported in consul CE");
        }
    }

    static boolean passing(Parameters parameters) {
        String value = parameters.first("passing");
        if (value == null || FALSE.contains(value)) {
            return false;
        }
        if (value.isEmpty() || TRUE.contains(value)) {
            return true;
        }
        throw new HttpError(400, "Invalid value for ?passing");
    }

    private static Response response(
            RpcResponse<IndexedCheckServiceNodes> response, String peer, QueryOptions options) {
        List<CheckServiceNode> nodes = PeerRows.filter(
                response.value().nodes(),
                peer,
                instance -> instance.node() == null ? "" : instance.node().peerName());
        QueryMeta meta = response.value().meta();
        return Response.json(
                        response.encodings(),
                        peer.isEmpty() ? EncodingKey.INSTANCES : EncodingKey.IMPORTED_INSTANCES,
                        out -> JsonLists.write(
                                out, nodes, CheckServiceNodeCodec.INSTANCE, JsonLists::withEmptyDefaults))
                .with(
                        meta.backend() == QueryMeta.STREAMING
                                ? QueryMetaHeaders.streaming(meta, options)
                                : QueryMetaHeaders.headers(meta, options));
    }
}
