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
    /** Stands for an ID that the body omits. No JSON string decodes to a lone surrogate. */
    private static final String ABSENT = "\ud800";

    private static final DeregisterRequest WITHOUT_IDS =
            new DeregisterRequestBuilder().serviceId(ABSENT).checkId(ABSENT).build();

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

    /**
     * An empty ID would remove the whole node, and usually comes from an unset variable. Two empty IDs must work, because
     * Consul's Go client sends both to remove a node.
     */
    private static DeregisterRequest read(Request request) {
        DeregisterRequest body = decode(request);
        boolean hasService = !body.serviceId().equals(ABSENT);
        boolean hasCheck = !body.checkId().equals(ABSENT);
        String serviceId = hasService ? body.serviceId() : "";
        String checkId = hasCheck ? body.checkId() : "";
        if (hasService != hasCheck && serviceId.isEmpty() && checkId.isEmpty()) {
            throw new HttpError(
                    400,
                    (hasService ? "ServiceID" : "CheckID")
                            + " is empty, so nothing was deregistered. To remove the whole node, omit the field");
        }
        return DeregisterRequestBuilder.from(body)
                .serviceId(serviceId)
                .checkId(checkId)
                .build();
    }

    private static DeregisterRequest decode(Request request) {
        try {
            return JsonBody.strict(request, DeregisterRequestCodec.INSTANCE, JsonBody.DECODE_FAILED, WITHOUT_IDS);
        } catch (HttpError error) {
            throw EnterpriseFields.explain(error);
        }
    }
}
