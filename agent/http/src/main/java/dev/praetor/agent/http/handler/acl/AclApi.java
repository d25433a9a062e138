package dev.praetor.agent.http.handler.acl;

import dev.praetor.agent.http.AclGuard;
import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.JsonBody;
import dev.praetor.agent.http.JsonLists;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Responses;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.Method;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Helpers shared by the ACL endpoints, all of which reject requests when ACLs are disabled (http-api.md section 2.1).
 *
 * @param guard guards the locally served endpoints
 */
record AclApi(Api api, CommonParameters common, AclGuard guard) {

    /** The prefix of body decoding errors. */
    static final String BODY = "Failed to decode request body: ";

    private static final String NAMESPACE = "json: unknown field \"Namespace\"";

    AclApi(Api api, AclGuard guard) {
        this(api, api.parameters(), guard);
    }

    /** Wraps a handler so that it rejects requests when ACLs are disabled. */
    Handler endpoint(Handler handler) {
        return guard.requireAclsEnabled(request -> {
            common.rejectEnterprise(request);
            return handler.handle(request);
        });
    }

    <Q, R> Reply<R> call(Method<Q, R> method, Q args, Request request) {
        return api.call(method, args, request).map(response -> response.value());
    }

    WriteRequest writeRequest(Request request) {
        return new WriteRequest(common.token(request));
    }

    static <T> Response json(T value, Codec<T> codec) {
        return Response.json(JsonWriter.encode(value, codec));
    }

    /**
     * Decodes the request body.
     *
     * @throws HttpError 400 with {@code prefix} and Go's error message
     */
    static <T> T body(Request request, Codec<T> codec, String prefix) {
        try {
            return JsonBody.strict(request, codec, prefix);
        } catch (HttpError error) {
            String message = String.valueOf(error.getMessage());
            throw message.endsWith(NAMESPACE)
                    ? new HttpError(error.status(), message + " - Namespaces are a Consul Enterprise feature")
                    : error;
        }
    }

    /**
     * Returns a list response.
     *
     * @param meta the query metadata
     */
    static <T> Response list(@Nullable List<T> objects, Codec<T> codec, QueryMeta meta) {
        return Response.json(JsonLists.encode(objects, codec)).with(QueryMetaHeaders.headers(meta));
    }

    /**
     * Returns a response with one object.
     *
     * @param kind the object type, for the error message
     * @throws HttpError 404 if the object is {@code null}
     */
    static <T> Response single(@Nullable T object, Codec<T> codec, QueryMeta meta, String kind) {
        if (object == null) {
            throw new HttpError(404, "Requested " + kind + " does not exist: ACL not found");
        }
        return json(object, codec).with(QueryMetaHeaders.headers(meta));
    }

    /** Writes an object and responds with the stored version. */
    <Q, T> Reply<Response> write(Method<Q, T> method, Q args, Request request, Codec<T> codec) {
        return call(method, args, request).map(written -> json(written, codec));
    }

    /**
     * Deletes an object.
     *
     * @param kind the object type, for the error message if it does not exist
     */
    <Q, T> Reply<Response> delete(Method<Q, T> method, Q args, Request request, String kind) {
        return call(method, args, request)
                .otherwise(cause -> Reply.failed(
                        ErrorCode.of(cause) == ErrorCode.ACL_OBJECT_NOT_FOUND
                                ? new HttpError(404, "Cannot find " + kind + " to delete")
                                : cause))
                .map(_ -> Responses.TRUE);
    }

    /** Returns the ID in the path of an update. An ID in the body must match it. */
    static String requireSameId(String pathId, String bodyId, String message) {
        if (!bodyId.isEmpty() && !bodyId.equals(pathId)) {
            throw new HttpError(400, message);
        }
        return pathId;
    }
}
