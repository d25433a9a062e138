package dev.praetor.agent.http.handler.config;

import dev.praetor.agent.cache.CacheRequest;
import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CachedReads;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.JsonBody;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.chain.CompiledDiscoveryChainCodec;
import dev.praetor.model.chain.DiscoveryChainReadRequest;
import dev.praetor.model.chain.DiscoveryChainReadRequestCodec;
import dev.praetor.model.chain.DiscoveryChainRequest;
import dev.praetor.model.chain.DiscoveryChainRequestBuilder;
import dev.praetor.model.chain.DiscoveryChainResponse;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonException;
import dev.praetor.model.wire.LooseReader;
import dev.praetor.protocol.DiscoveryChainMethods;
import dev.praetor.protocol.RpcResponse;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** {@code GET} and {@code POST /v1/discovery-chain/<service>}: the compiled chain (http-api.md rows 140, 141). */
record DiscoveryChainRead(Api api) implements Handler {

    private static final String FAILED = "Request decoding failed: ";
    private static final Set<String> GATEWAY_MODES = Set.of("", "none", "local", "remote");

    private enum Form {
        CHAIN
    }

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        QueryOptions options = common.options(request);
        String service = request.requiredArgument("Missing chain name");
        common.rejectEnterprise(request);
        DiscoveryChainReadRequest body =
                request.method().equals("POST") ? body(request) : DiscoveryChainReadRequestCodec.ZERO;
        DiscoveryChainRequest call = new DiscoveryChainRequest(
                service,
                request.parameters().text("compile-dc"),
                "",
                "",
                body.overrideMeshGateway(),
                body.overrideProtocol(),
                body.overrideConnectTimeout(),
                common.datacenter(request),
                options);
        CacheRequest<DiscoveryChainRequest, DiscoveryChainResponse> cacheable = CacheRequest.refreshed(
                DiscoveryChainMethods.GET,
                with -> DiscoveryChainRequestBuilder.from(call).options(with).build(),
                response -> response.meta().index(),
                service);
        return QueryMetaHeaders.onFailure(CachedReads.serve(
                api, cacheable, options, common.caller(request), response -> response(response, options)));
    }

    private static DiscoveryChainReadRequest body(Request request) {
        Object tree = JsonBody.strict(request, Codecs.map(Codecs.ANY), FAILED);
        DiscoveryChainReadRequest body;
        try {
            body = LooseReader.read(tree, DiscoveryChainReadRequestCodec.INSTANCE)
                    .value();
        } catch (JsonException malformed) {
            throw new HttpError(400, FAILED + malformed.getMessage());
        }
        if (!GATEWAY_MODES.contains(body.overrideMeshGateway().mode())) {
            throw new HttpError(400, "Invalid OverrideMeshGateway.Mode parameter");
        }
        return body;
    }

    private static Response response(RpcResponse<DiscoveryChainResponse> response, QueryOptions options) {
        return Response.json(
                        response.encodings(),
                        Form.CHAIN,
                        out -> out.value(
                                Map.of(
                                        "Chain",
                                        Objects.requireNonNull(response.value().chain())),
                                Codecs.map(CompiledDiscoveryChainCodec.INSTANCE)))
                .with(QueryMetaHeaders.headers(response.value().meta(), options));
    }
}
