package dev.praetor.agent.http.handler.ca;

import static dev.praetor.agent.http.Endpoint.BLOCKING;
import static dev.praetor.agent.http.Endpoint.DATACENTER;
import static dev.praetor.agent.http.Endpoint.READ;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.JsonBody;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Routes;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.connect.CAConfiguration;
import dev.praetor.model.connect.CAConfigurationCodec;
import dev.praetor.model.connect.CARequest;
import dev.praetor.model.connect.IndexedCARoots;
import dev.praetor.model.connect.IndexedCARootsCodec;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.ConnectCaMethods;
import dev.praetor.protocol.RpcResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code /v1/connect/ca}; rows 123 to 125. */
public final class CaEndpoints {

    private static final Set<String> TRUE = Set.of("1", "t", "T", "true", "TRUE", "True");
    private static final Set<String> FALSE = Set.of("", "0", "f", "F", "false", "FALSE", "False");

    private final Api api;
    private final CommonParameters common;

    private CaEndpoints(Api api) {
        this.api = api;
        this.common = api.parameters();
    }

    public static void register(Routes routes, Api api) {
        CaEndpoints endpoints = new CaEndpoints(api);
        routes.get("/v1/connect/ca/roots", "List the mesh CA's roots")
                .query(BLOCKING, "pem=BOOL")
                .returns(IndexedCARoots.class)
                .produces("application/pem-certificate-chain")
                .handler(endpoints::roots);
        routes.get("/v1/connect/ca/configuration", "Read the mesh CA's configuration")
                .query(READ)
                .returns(CAConfiguration.class)
                .handler(endpoints::configuration);
        routes.put("/v1/connect/ca/configuration", "Configure the mesh CA")
                .query(DATACENTER)
                .body(CAConfiguration.class)
                .handler(endpoints::configure);
    }

    private Reply<Response> roots(Request request) {
        DCSpecificRequest query = query(request);
        byte[] parameter = request.parameters().firstBytes("pem");
        String pem = parameter == null ? "" : new String(parameter, StandardCharsets.UTF_8);
        if (!TRUE.contains(pem) && !FALSE.contains(pem)) {
            throw new HttpError(400, "The 'pem' query parameter must be a boolean value");
        }
        return QueryMetaHeaders.onFailure(api.call(ConnectCaMethods.ROOTS, query, request)
                .map(RpcResponse::value)
                .map(roots -> TRUE.contains(pem)
                        ? chain(roots)
                        : Response.json(JsonWriter.encode(roots, IndexedCARootsCodec.INSTANCE))
                                .with(QueryMetaHeaders.headers(roots.meta()))));
    }

    private static Response chain(IndexedCARoots roots) {
        String chain = roots.all().stream()
                .flatMap(root -> Stream.concat(Stream.of(root.rootCert()), root.intermediates().stream()))
                .map(pem -> pem.endsWith("\n") ? pem : pem + "\n")
                .collect(Collectors.joining());
        return new Response(
                200, "application/pem-certificate-chain", List.of(), chain.getBytes(StandardCharsets.UTF_8));
    }

    private Reply<Response> configuration(Request request) {
        return api.call(ConnectCaMethods.CONFIGURATION_GET, query(request), request)
                .map(response -> Response.json(JsonWriter.encode(response.value(), CAConfigurationCodec.INSTANCE)));
    }

    private Reply<Response> configure(Request request) {
        CAConfiguration config = JsonBody.strict(
                request, CAConfigurationCodec.INSTANCE, "Request decode failed: ", CAConfigurationCodec.ZERO);
        CARequest call = new CARequest(
                "", common.datacenter(request), 0, null, config, null, new WriteRequest(common.token(request)));
        return api.call(ConnectCaMethods.CONFIGURATION_SET, call, request)
                .map(_ -> Response.empty())
                .otherwise(cause -> Reply.failed(
                        ErrorCode.of(cause) == ErrorCode.CA_STATE_READ_ONLY
                                ? new HttpError(
                                        400,
                                        "Provider State is read-only. It must be omitted or identical to the current"
                                                + " value")
                                : cause));
    }

    private DCSpecificRequest query(Request request) {
        return new DCSpecificRequest(
                common.datacenter(request), null, QuerySourceCodec.ZERO, "", common.options(request));
    }
}
