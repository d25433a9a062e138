package dev.praetor.agent.http.handler.ui;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.JsonLists;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.GatewayService;
import dev.praetor.model.catalog.IndexedNodesWithGateways;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.ServiceDumpRequest;
import dev.praetor.protocol.InternalMethods;
import dev.praetor.protocol.RpcResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * {@code GET /v1/internal/ui/services}: summaries of all services (http-api.md row 153). A filter applies to their
 * instances.
 */
record UiServices(Api api) implements Handler {

    private enum EncodingKey {
        SUMMARIES,
        WITH_INSTANCES
    }

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        common.rejectEnterprise(request);
        QueryOptions options = common.options(request);
        EncodingKey key = request.parameters().has("instances") ? EncodingKey.WITH_INSTANCES : EncodingKey.SUMMARIES;
        ServiceDumpRequest call = new ServiceDumpRequest(
                common.datacenter(request),
                "",
                false,
                false,
                common.source(request),
                request.parameters().text("peer"),
                options);
        return QueryMetaHeaders.onFailure(
                api.call(InternalMethods.SERVICE_DUMP, call, request).map(response -> response(response, key)));
    }

    /** Lists the local services, and then those of each peer. */
    private static List<ServiceSummary> summaries(IndexedNodesWithGateways dump, EncodingKey key) {
        List<ServiceSummary> summaries = new ArrayList<>(summaries(
                key,
                Objects.requireNonNullElse(dump.nodes(), List.of()),
                Objects.requireNonNullElse(dump.gateways(), List.of())));
        Map<String, List<CheckServiceNode>> byPeer =
                Objects.requireNonNullElse(dump.importedNodes(), List.<CheckServiceNode>of()).stream()
                        .collect(Collectors.groupingBy(
                                instance ->
                                        Objects.requireNonNull(instance.node()).peerName(),
                                TreeMap::new,
                                Collectors.toList()));
        byPeer.forEach((peer, instances) -> summaries(key, instances, List.of())
                .forEach(summary -> summaries.add(
                        ServiceSummaryBuilder.from(summary).peerName(peer).build())));
        return summaries;
    }

    private static List<ServiceSummary> summaries(
            EncodingKey key, List<CheckServiceNode> instances, List<GatewayService> links) {
        List<ServiceSummary> summaries = ServiceSummaries.of(instances, links);
        return key == EncodingKey.WITH_INSTANCES ? InstanceSummary.addTo(summaries, instances) : summaries;
    }

    private static Response response(RpcResponse<IndexedNodesWithGateways> response, EncodingKey key) {

        return Response.json(
                        response.encodings(),
                        key,
                        out -> JsonLists.write(out, summaries(response.value(), key), ServiceSummaryCodec.INSTANCE))
                .with(QueryMetaHeaders.headers(response.value().meta()));
    }
}
