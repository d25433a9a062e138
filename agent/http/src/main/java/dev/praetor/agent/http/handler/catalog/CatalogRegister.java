package dev.praetor.agent.http.handler.catalog;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.JsonBody;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Responses;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.RegisterRequest;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.model.catalog.RegisterRequestCodec;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.CatalogMethods;

/** {@code PUT /v1/catalog/register}: writes a node, a service and checks (http-api.md row 68). */
record CatalogRegister(Api api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        common.rejectEnterprise(request);
        RegisterRequest body = read(request);
        RegisterRequest call = RegisterRequestBuilder.from(body)
                .datacenter(body.datacenter().isEmpty() ? api.datacenter() : body.datacenter())
                .writeRequest(WriteRequest.reportingIndex(common.token(request)))
                .build();
        return api.call(CatalogMethods.REGISTER, call, request)
                .map(response -> Responses.withIndex(Responses.TRUE, response));
    }

    private static RegisterRequest read(Request request) {
        try {
            return JsonBody.strict(request, RegisterRequestCodec.INSTANCE, JsonBody.DECODE_FAILED);
        } catch (HttpError error) {
            throw EnterpriseFields.explain(error);
        }
    }
}
