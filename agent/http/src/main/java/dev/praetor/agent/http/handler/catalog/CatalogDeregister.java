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
import dev.praetor.model.request.DeregisterRequest;
import dev.praetor.model.request.DeregisterRequestBuilder;
import dev.praetor.model.request.DeregisterRequestCodec;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.CatalogMethods;

/** {@code PUT /v1/catalog/deregister}: removes a check, a service or a node (http-api.md row 69). */
record CatalogDeregister(Api api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        common.rejectEnterprise(request);
        DeregisterRequest body = read(request);
        DeregisterRequest call = DeregisterRequestBuilder.from(body)
                .datacenter(body.datacenter().isEmpty() ? api.datacenter() : body.datacenter())
                .writeRequest(WriteRequest.reportingIndex(common.token(request)))
                .build();
        return api.call(CatalogMethods.DEREGISTER, call, request)
                .map(response -> Responses.withIndex(Responses.TRUE, response));
    }

    private static DeregisterRequest read(Request request) {
        try {
            return JsonBody.strict(request, DeregisterRequestCodec.INSTANCE, JsonBody.DECODE_FAILED);
        } catch (HttpError error) {
            throw EnterpriseFields.explain(error);
        }
    }
}
