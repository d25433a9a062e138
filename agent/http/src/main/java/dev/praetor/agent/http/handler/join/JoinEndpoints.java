package dev.praetor.agent.http.handler.join;

import static dev.praetor.agent.http.Endpoint.DATACENTER;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.JsonBody;
import dev.praetor.agent.http.JsonLists;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Responses;
import dev.praetor.agent.http.Routes;
import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoParseException;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.error.ErrorMessages;
import dev.praetor.model.join.JoinErrors;
import dev.praetor.model.join.JoinRequest;
import dev.praetor.model.join.JoinRequestCodec;
import dev.praetor.model.join.JoinResponse;
import dev.praetor.model.join.JoinResponseCodec;
import dev.praetor.model.join.JoinTokenInfo;
import dev.praetor.model.join.JoinTokenInfoCodec;
import dev.praetor.model.join.JoinTokenOptions;
import dev.praetor.model.join.JoinTokenOptionsCodec;
import dev.praetor.model.join.JoinTokenRequest;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.JoinMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RpcResponse;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Semaphore;

/** {@code /v1/praetor/join-token} and {@code /v1/praetor/join}. Thread-safe. */
public final class JoinEndpoints {

    /** The join route needs no ACL token, so the size and number of its requests are limited. */
    private static final int MAX_BODY_BYTES = 16 * 1024;

    private static final int MAX_CONCURRENT_JOINS = 64;

    private final Api api;
    private final CommonParameters common;
    private final Semaphore joins = new Semaphore(MAX_CONCURRENT_JOINS);

    private JoinEndpoints(Api api) {
        this.api = api;
        this.common = api.parameters();
    }

    public static void register(Routes routes, Api api) {
        JoinEndpoints endpoints = new JoinEndpoints(api);
        routes.post("/v1/praetor/join", "Exchange a join token and a CSR for a node's credentials")
                .body(JoinRequest.class)
                .returns(JoinResponse.class)
                .bodyLimit(MAX_BODY_BYTES)
                .handler(endpoints::join);
        routes.get("/v1/praetor/join-token", "List join tokens")
                .query(DATACENTER)
                .returns(JoinTokenInfo[].class)
                .handler(endpoints::list);
        routes.post("/v1/praetor/join-token", "Create a join token")
                .query(DATACENTER)
                .optionalBody(JoinTokenOptions.class)
                .returns(JoinTokenInfo.class)
                .bodyLimit(MAX_BODY_BYTES)
                .handler(endpoints::create);
        routes.delete("/v1/praetor/join-token/{id}", "Delete a join token")
                .query(DATACENTER)
                .returns(boolean.class)
                .handler(endpoints::delete);
        new ClusterCaEndpoints(api).register(routes);
    }

    private Reply<Response> create(Request request) {
        requireSmallBody(request);
        JoinTokenOptions options = request.body().length == 0
                ? JoinTokenOptions.DEFAULT
                : JsonBody.strict(
                        request, JoinTokenOptionsCodec.INSTANCE, JsonBody.DECODE_FAILED, JoinTokenOptions.DEFAULT);
        Duration ttl;
        try {
            ttl = GoDuration.parse(options.ttl());
        } catch (GoParseException e) {
            throw new HttpError(400, JoinErrors.INVALID + "TTL: " + e.getMessage());
        }
        JoinTokenRequest call = new JoinTokenRequest(
                common.datacenter(request), "", options.server(), ttl, options.uses(), token(request));
        return call(JoinMethods.TOKEN_CREATE, call, request)
                .map(created -> Response.json(JsonWriter.encode(created, JoinTokenInfoCodec.INSTANCE)));
    }

    private Reply<Response> list(Request request) {
        return call(JoinMethods.TOKEN_LIST, select(request, ""), request)
                .map(list -> Response.json(JsonLists.encode(
                        Objects.requireNonNullElse(list.tokens(), List.of()), JoinTokenInfoCodec.INSTANCE)));
    }

    private Reply<Response> delete(Request request) {
        String id = request.requiredArgument("Missing join token ID");
        return call(JoinMethods.TOKEN_DELETE, select(request, id), request)
                .map(existed -> existed ? Responses.TRUE : Response.text(404, "No join token has this ID"));
    }

    private JoinTokenRequest select(Request request, String id) {
        return new JoinTokenRequest(common.datacenter(request), id, false, Duration.ZERO, 0, token(request));
    }

    private WriteRequest token(Request request) {
        return new WriteRequest(common.token(request));
    }

    /**
     * Enrolls a node. A closed connection does not cancel the call or free its slot, so a client cannot get around the
     * limit on concurrent joins by disconnecting.
     */
    private Reply<Response> join(Request request) {
        requireSmallBody(request);
        JoinRequest body = JsonBody.lenient(request, JoinRequestCodec.INSTANCE, JoinRequestCodec.ZERO);
        if (!joins.tryAcquire()) {
            throw new HttpError(
                    429, "The limit of " + MAX_CONCURRENT_JOINS + " concurrent join requests is reached; try again");
        }
        PendingReply<JoinResponse> reply = new PendingReply<>();
        Reply.defer(() -> call(JoinMethods.ENROLL, body, request)).whenDone(outcome -> {
            joins.release();
            reply.complete(outcome);
        });
        return reply.map(joined -> Response.json(JsonWriter.encode(joined, JoinResponseCodec.INSTANCE)));
    }

    private static void requireSmallBody(Request request) {
        if (request.bodyLength() > MAX_BODY_BYTES) {
            throw new HttpError(413, "The request body exceeds the limit of " + MAX_BODY_BYTES + " bytes");
        }
    }

    private <Q, R> Reply<R> call(Method<Q, R> method, Q body, Request request) {
        return api.call(method, body, request)
                .map(RpcResponse::value)
                .otherwise(cause -> Reply.failed(withStatus(cause, "join tokens")));
    }

    static Throwable withStatus(Throwable cause, String feature) {
        return switch (ErrorCode.of(cause)) {
            case INVALID_REQUEST -> new HttpError(400, ErrorMessages.original(cause));
            case CONFLICT -> new HttpError(409, ErrorMessages.original(cause));
            case UNKNOWN_METHOD -> new HttpError(501, "The servers of this datacenter do not support " + feature);
            default -> cause;
        };
    }
}
