package dev.praetor.agent.http.handler.operator;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.operator.OperatorUsageRequest;
import dev.praetor.model.operator.Usage;
import dev.praetor.model.operator.UsageCodec;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.DatacentersRequest;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsCodec;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.OperatorMethods;
import java.util.List;

/** {@code GET /v1/operator/usage}: catalog usage counts (http-api.md row 118). Ignores the requested datacenter. */
record UsageRead(Api api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        common.rejectEnterprise(request);
        QueryOptions options = common.options(request);
        OperatorUsageRequest call = new OperatorUsageRequest(
                new DCSpecificRequest(api.datacenter(), null, QuerySourceCodec.ZERO, "", options),
                request.parameters().has("global"));
        return QueryMetaHeaders.onFailure(api.call(OperatorMethods.USAGE, call, request)
                .then(usage -> {
                    Response response = response(usage.value(), options);
                    return call.global() ? withOmitted(response, usage.value(), request) : Reply.of(response);
                }));
    }

    /** Names the datacenters that a server has skipped, because Consul's body has no field for them. */
    private Reply<Response> withOmitted(Response response, Usage usage, Request request) {
        return api.call(CatalogMethods.LIST_DATACENTERS, new DatacentersRequest(QueryOptionsCodec.ZERO), request)
                .map(known -> {
                    List<String> omitted = known.value().stream()
                            .filter(name ->
                                    usage.usage() == null || !usage.usage().containsKey(name))
                            .sorted()
                            .toList();
                    return omitted.isEmpty()
                            ? response
                            : response.with("X-Praetor-Omitted-Datacenters", String.join(",", omitted));
                });
    }

    private static Response response(Usage usage, QueryOptions options) {
        QueryMeta meta = usage.meta();
        QueryMeta withConsistency = new QueryMeta(
                meta.index(),
                meta.lastContact(),
                meta.knownLeader(),
                consistency(options),
                meta.notModified(),
                meta.backend(),
                meta.resultsFilteredByAcls());
        return Response.json(JsonWriter.encode(new Usage(usage.usage(), withConsistency), UsageCodec.INSTANCE))
                .with(QueryMetaHeaders.headers(meta, options));
    }

    private static String consistency(QueryOptions options) {
        if (options.requireConsistent()) {
            return "consistent";
        }
        return options.allowStale() ? "stale" : "leader";
    }
}
