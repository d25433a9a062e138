package dev.praetor.agent.http.handler.leaf;

import static dev.praetor.agent.http.Endpoint.BLOCKING;

import dev.praetor.agent.cache.CacheRequest;
import dev.praetor.agent.http.AclGuard;
import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CachedReads;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Routes;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.connect.IndexedCARoots;
import dev.praetor.model.connect.IndexedCARootsCodec;
import dev.praetor.model.connect.IssuedCert;
import dev.praetor.model.connect.IssuedCertCodec;
import dev.praetor.model.intention.IntentionDefault;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.ConnectCaMethods;
import java.util.function.Supplier;

/** {@code /v1/agent/connect}: rows 65 to 67. */
public final class AgentConnectEndpoints {

    private AgentConnectEndpoints() {}

    /**
     * Adds the routes.
     *
     * @param intentionDefault applies to connections that match no intention
     */
    public static void register(
            Routes routes,
            Api api,
            AclGuard guard,
            LeafCertificates certificates,
            Supplier<IntentionDefault> intentionDefault) {
        routes.post("/v1/agent/connect/authorize", "Authorize an inbound mesh connection")
                .body(AuthorizeBody.class)
                .returns(AuthorizeDecision.class)
                .handler(guard.withPermissions(new Authorize(api, intentionDefault)));
        routes.get("/v1/agent/connect/ca/roots", "List the mesh CA's roots from the agent's cache")
                .query(BLOCKING)
                .returns(IndexedCARoots.class)
                .handler(AclGuard.open(request -> roots(api, request)));
        // The leaf manager checks the permissions, before and after blocking.
        routes.get("/v1/agent/connect/ca/leaf/{service}", "Get a service's mesh certificate")
                .query(BLOCKING)
                .returns(IssuedCert.class)
                .handler(AclGuard.open(request -> leaf(api, certificates, request)));
    }

    private static Reply<Response> roots(Api api, Request request) {
        CommonParameters common = api.parameters();
        String datacenter = common.datacenter(request);
        // The roots are public, so all callers share one cache entry.
        QueryOptions options = QueryOptionsBuilder.from(common.options(request))
                .token("")
                .filter("")
                .useCache(api.settings().useCache())
                .build();
        CacheRequest<DCSpecificRequest, IndexedCARoots> query = CacheRequest.refreshed(
                ConnectCaMethods.ROOTS,
                with -> new DCSpecificRequest(datacenter, null, QuerySourceCodec.ZERO, "", with),
                roots -> roots.meta().index(),
                "");
        return CachedReads.serve(
                api,
                query,
                options,
                common.caller(request),
                response -> Response.json(JsonWriter.encode(response.value(), IndexedCARootsCodec.INSTANCE))
                        .with(QueryMetaHeaders.headers(response.value().meta())));
    }

    private static Reply<Response> leaf(Api api, LeafCertificates certificates, Request request) {
        CommonParameters common = api.parameters();
        common.rejectEnterprise(request);
        QueryOptions options = common.options(request);
        String service = request.argumentText();
        if (service.isEmpty()) {
            throw new HttpError(500, "URI must be either service, agent, server, or kind");
        }
        return certificates.read(common.datacenter(request), service, options).map(certificate -> {
            long index = certificate.raftIndex().modifyIndex();
            Response response = Response.json(JsonWriter.encode(certificate, IssuedCertCodec.INSTANCE))
                    .with("X-Consul-Index", Long.toUnsignedString(index));
            return options.minQueryIndex() == 0
                    ? response.with("X-Cache", "MISS")
                    : response.with("X-Cache", "HIT").with("Age", "0");
        });
    }
}
