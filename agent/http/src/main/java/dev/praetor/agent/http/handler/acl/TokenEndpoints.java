package dev.praetor.agent.http.handler.acl;

import static dev.praetor.agent.http.Endpoint.BLOCKING;
import static dev.praetor.agent.http.Endpoint.DATACENTER;

import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Routes;
import dev.praetor.base.Lists;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBuilder;
import dev.praetor.model.acl.ACLTokenCodec;
import dev.praetor.model.acl.ACLTokenDeleteRequest;
import dev.praetor.model.acl.ACLTokenExpanded;
import dev.praetor.model.acl.ACLTokenExpandedCodec;
import dev.praetor.model.acl.ACLTokenGetRequest;
import dev.praetor.model.acl.ACLTokenListRequest;
import dev.praetor.model.acl.ACLTokenListStub;
import dev.praetor.model.acl.ACLTokenListStubCodec;
import dev.praetor.model.acl.ACLTokenResponse;
import dev.praetor.model.acl.ACLTokenSetRequest;
import dev.praetor.model.history.AuthorNames;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.AclMethods;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@code /v1/acl/token} and {@code /v1/acl/tokens} (http-api.md rows 27 to 33). */
record TokenEndpoints(AclApi acl) {

    private static final String DECODING = "Token decoding failed: ";
    private static final String CLONE = "/clone";

    void register(Routes routes) {
        Handler item = acl.endpoint(this::handleItem);
        routes.get("/v1/acl/tokens", "List tokens")
                .query(BLOCKING, "policy=ID role=ID authmethod=NAME servicename=NAME identity=NAME")
                .returns(ACLTokenListStub[].class)
                .onWorker()
                .handler(acl.endpoint(this::list));
        routes.put("/v1/acl/token", "Create a token")
                .query(DATACENTER)
                .body(ACLToken.class)
                .returns(ACLToken.class)
                .handler(acl.endpoint(request -> set(request, "")));
        routes.get("/v1/acl/token/self", "Read the caller's token")
                .query(BLOCKING)
                .returns(ACLToken.class)
                .handler(acl.endpoint(this::self));
        routes.get("/v1/acl/token/{accessor}", "Read a token")
                .query(BLOCKING, "expanded")
                .returns(ACLToken.class, ACLTokenExpanded.class)
                .handler(item);
        routes.put("/v1/acl/token/{accessor}", "Update a token")
                .query(DATACENTER)
                .body(ACLToken.class)
                .returns(ACLToken.class)
                .handler(item);
        routes.put("/v1/acl/token/{accessor}/clone", "Clone a token")
                .query(DATACENTER)
                .body(ACLToken.class)
                .returns(ACLToken.class)
                .handler(item);
        routes.delete("/v1/acl/token/{accessor}", "Delete a token")
                .query(DATACENTER)
                .returns(boolean.class)
                .handler(item);
    }

    private Reply<Response> list(Request request) {
        QueryOptions options = acl.common().options(request);
        ACLTokenListRequest call = new ACLTokenListRequest(
                true,
                true,
                request.parameters().text("policy"),
                request.parameters().text("role"),
                request.parameters().text("authmethod"),
                request.parameters().text("servicename"),
                acl.common().datacenter(request),
                options);
        String identity = request.parameters().text("identity");
        if (identity.isEmpty() && request.parameters().has("identity")) {
            // A script that revokes the listed tokens must not get all of them.
            throw new HttpError(400, "The identity parameter is empty; omit it to list all tokens");
        }
        return QueryMetaHeaders.onFailure(acl.call(AclMethods.TOKEN_LIST, call, request)
                .map(response -> AclApi.list(
                        identity.isEmpty() ? response.tokens() : ofIdentity(response.tokens(), identity),
                        ACLTokenListStubCodec.INSTANCE,
                        response.meta())));
    }

    private static List<ACLTokenListStub> ofIdentity(@Nullable List<ACLTokenListStub> tokens, String identity) {
        return Lists.orEmpty(tokens).stream()
                .filter(token -> AuthorNames.selects(identity, token.identity(), token.identityName()))
                .toList();
    }

    private Reply<Response> self(Request request) {
        String secret = acl.common().token(request);
        return read(request, secret, ACLTokenGetRequest.SECRET, false);
    }

    private Reply<Response> handleItem(Request request) {
        String rest = request.argumentText();
        if (request.method().equals("PUT") && rest.endsWith(CLONE)) {
            return cloneToken(request, rest.substring(0, rest.length() - CLONE.length()));
        }
        if (rest.isEmpty()) {
            throw new HttpError(400, "Missing token AccessorID");
        }
        return switch (request.method()) {
            case "GET" ->
                read(
                        request,
                        rest,
                        ACLTokenGetRequest.ACCESSOR,
                        request.parameters().has("expanded"));
            case "PUT" -> set(request, rest);
            default -> delete(request, rest);
        };
    }

    private Reply<Response> read(Request request, String id, String type, boolean expanded) {
        QueryOptions options = acl.common().options(request);
        ACLTokenGetRequest call =
                new ACLTokenGetRequest(id, type, expanded, acl.common().datacenter(request), options);
        return QueryMetaHeaders.onFailure(
                acl.call(AclMethods.TOKEN_READ, call, request).map(response -> toResponse(response, expanded)));
    }

    private static Response toResponse(ACLTokenResponse result, boolean expanded) {
        ACLToken token = result.token();
        if (token == null) {
            throw new HttpError(404, "ACL not found");
        }
        Response response = expanded
                ? AclApi.json(new ACLTokenExpanded(token, result.expanded()), ACLTokenExpandedCodec.INSTANCE)
                : AclApi.json(token, ACLTokenCodec.INSTANCE);
        return response.with(QueryMetaHeaders.headers(result.meta()));
    }

    /**
     * @param accessor the accessor ID of the token to update; empty to create one
     */
    private Reply<Response> set(Request request, String accessor) {
        ACLToken body = AclApi.body(request, ACLTokenCodec.INSTANCE, DECODING);
        boolean create = accessor.isEmpty();
        String id = create
                ? body.accessorId()
                : AclApi.requireSameId(
                        accessor, body.accessorId(), "Token Accessor ID in URL and payload do not match");
        return write(request, ACLTokenBuilder.from(body).accessorId(id).build(), create);
    }

    private Reply<Response> write(Request request, ACLToken token, boolean create) {
        ACLTokenSetRequest call =
                new ACLTokenSetRequest(token, create, acl.common().datacenter(request), acl.writeRequest(request));
        return acl.write(AclMethods.TOKEN_SET, call, request, ACLTokenCodec.INSTANCE);
    }

    private Reply<Response> cloneToken(Request request, String accessor) {
        ACLToken body = AclApi.body(request, ACLTokenCodec.INSTANCE, DECODING);
        ACLToken source = ACLTokenBuilder.from(body).accessorId(accessor).build();
        ACLTokenSetRequest call =
                new ACLTokenSetRequest(source, true, acl.common().datacenter(request), acl.writeRequest(request));
        return acl.write(AclMethods.TOKEN_CLONE, call, request, ACLTokenCodec.INSTANCE);
    }

    private Reply<Response> delete(Request request, String accessor) {
        ACLTokenDeleteRequest call =
                new ACLTokenDeleteRequest(accessor, acl.common().datacenter(request), acl.writeRequest(request));
        return acl.delete(AclMethods.TOKEN_DELETE, call, request, "token");
    }
}
