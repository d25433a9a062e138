package dev.praetor.agent.http.handler.removal;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.JsonBody;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Routes;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.removal.RemoveReply;
import dev.praetor.model.removal.RemoveReplyCodec;
import dev.praetor.model.removal.RemoveRequest;
import dev.praetor.model.removal.RemoveRequestCodec;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.server.route.Methods;
import dev.praetor.server.route.RpcException;
import java.util.List;

/** {@code PUT /v1/praetor/remove}: permanently removes a service instance or a node. */
public final class RemoveEndpoint implements Handler {
    private static final String UNKNOWN_TO_SERVERS =
            "The servers of this datacenter do not know this request: they are not Praetor's, or of an older version.";

    private final Api api;
    private final CommonParameters common;

    private RemoveEndpoint(Api api) {
        this.api = api;
        this.common = api.parameters();
    }

    public static void register(Routes routes, Api api) {
        routes.route("/v1/praetor/remove", List.of("PUT"), new RemoveEndpoint(api));
    }

    @Override
    public Reply<Response> handle(Request request) {
        common.refuseEnterprise(request);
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
        return api.router()
                .call(Methods.CATALOG_REMOVE, call, common.caller(request))
                .map(answer -> answer(answer.value()))
                .otherwise(
                        cause -> Reply.failed(isUnknownCall(cause) ? new HttpError(501, UNKNOWN_TO_SERVERS) : cause));
    }

    private static Response answer(RemoveReply reply) {
        if (!reply.removed()) {
            throw new HttpError(reply.unknown() ? 404 : 409, reply.refusal());
        }
        return Response.json(JsonWriter.encode(reply, RemoveReplyCodec.INSTANCE));
    }

    private static boolean isUnknownCall(Throwable cause) {
        return cause instanceof RpcException
                && String.valueOf(cause.getMessage()).contains("rpc: can't find ");
    }
}
