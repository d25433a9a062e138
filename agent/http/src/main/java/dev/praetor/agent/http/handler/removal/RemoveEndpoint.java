package dev.praetor.agent.http.handler.removal;

import static dev.praetor.agent.http.Endpoint.DATACENTER;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.JsonBody;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Routes;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.removal.RemoveReply;
import dev.praetor.model.removal.RemoveReplyCodec;
import dev.praetor.model.removal.RemoveRequest;
import dev.praetor.model.removal.RemoveRequestCodec;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.CatalogMethods;

/** {@code PUT /v1/praetor/remove}: permanently removes a service instance or a node. */
public final class RemoveEndpoint implements Handler {
    private static final String UNKNOWN_TO_SERVERS =
            "The servers in this datacenter do not support this request: they run Consul.";

    private final Api api;
    private final CommonParameters common;

    private RemoveEndpoint(Api api) {
        this.api = api;
        this.common = api.parameters();
    }

    public static void register(Routes routes, Api api) {
        routes.put("/v1/praetor/remove", "Permanently remove a node or instance")
                .query(DATACENTER)
                .body(RemoveRequest.class)
                .returns(RemoveReply.class)
                .handler(new RemoveEndpoint(api));
    }

    @Override
    public Reply<Response> handle(Request request) {
        common.rejectEnterprise(request);
        RemoveRequest body = JsonBody.strict(request, RemoveRequestCodec.INSTANCE, JsonBody.DECODE_FAILED);
        if (body.node().isEmpty()) {
            throw new HttpError(400, "Must provide Node");
        }
        RemoveRequest call = new RemoveRequest(
                body.datacenter().isEmpty() ? common.datacenter(request) : body.datacenter(),
                body.node(),
                body.serviceId(),
                body.force(),
                new WriteRequest(common.token(request)));
        return api.call(CatalogMethods.REMOVE, call, request)
                .map(response -> response(response.value()))
                .otherwise(cause -> Reply.failed(
                        ErrorCode.of(cause) == ErrorCode.UNKNOWN_METHOD
                                ? new HttpError(501, UNKNOWN_TO_SERVERS)
                                : cause));
    }

    private static Response response(RemoveReply reply) {
        if (!reply.removed()) {
            throw new HttpError(reply.unknown() ? 404 : 409, reply.refusal());
        }
        return Response.json(JsonWriter.encode(reply, RemoveReplyCodec.INSTANCE));
    }
}
