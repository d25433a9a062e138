package dev.praetor.agent.http.handler.ui;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.IndexedNodesWithGateways;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.ServiceDumpRequest;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.InternalMethods;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.SidecarMethods;
import dev.praetor.protocol.UnsupportedMethods;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * {@code GET /v1/internal/ui/service-topology/<service>?kind=}: a service's upstreams and downstreams (http-api.md row
 * 158). Ignores filters. During an upgrade from a release without the mesh, the agent computes the result from all
 * instances.
 */
record UiServiceTopology(Api api) implements Handler {
    private static final String INGRESS = "ingress-gateway";
    private static final String API = "api-gateway";

    /** The key of a cached encoding. */
    private record EncodingKey(String service, String kind) {}

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        common.rejectEnterprise(request);
        QueryOptions options = common.options(request);
        String service = request.argumentText();
        if (service.isEmpty()) {
            throw new HttpError(400, "Missing service name");
        }
        String kind = kind(request.parameters().first("kind"));
        ServiceSpecificRequest call = new ServiceSpecificRequestBuilder()
                .datacenter(common.datacenter(request))
                .serviceName(service)
                .serviceKind(kind)
                .summarize(true)
                .options(options)
                .build();
        return QueryMetaHeaders.onFailure(api.call(SidecarMethods.SERVICE_TOPOLOGY, call, request)
                .map(response -> Response.json(JsonWriter.encode(
                                TopologySummary.of(response.value(), call.datacenter()), TopologySummaryCodec.INSTANCE))
                        .with(QueryMetaHeaders.headers(response.value().meta())))
                .otherwise(cause -> UnsupportedMethods.isCause(cause) && !kind.equals(API)
                        ? fromInstances(request, options, service, kind)
                        : Reply.failed(cause)));
    }

    private Reply<Response> fromInstances(Request request, QueryOptions options, String service, String kind) {
        CommonParameters common = api.parameters();
        ServiceDumpRequest call = new ServiceDumpRequest(
                common.datacenter(request),
                "",
                false,
                false,
                common.source(request),
                "",
                QueryOptionsBuilder.from(options).filter("").build());
        return api.call(InternalMethods.SERVICE_DUMP, call, request).map(response -> response(response, service, kind));
    }

    private static String kind(@Nullable String kind) {
        if (kind == null) {
            throw new HttpError(400, "Missing service kind");
        }
        if (!kind.isEmpty() && !kind.equals(INGRESS) && !kind.equals(API)) {
            throw new HttpError(400, "Unsupported service kind \"" + kind + "\"");
        }
        return kind;
    }

    private static Response response(RpcResponse<IndexedNodesWithGateways> response, String service, String kind) {
        List<CheckServiceNode> instances = response.value().nodes();
        return Response.json(
                        response.encodings(),
                        new EncodingKey(service, kind),
                        out -> out.value(
                                new Topology(instances == null ? List.of() : instances)
                                        .summarize(service, kind.equals(INGRESS)),
                                TopologySummaryCodec.INSTANCE))
                // The rows that ACLs removed from the dump may be unrelated to this service.
                .with(QueryMetaHeaders.headers(response.value().meta().filteredByAcls(false)));
    }
}
