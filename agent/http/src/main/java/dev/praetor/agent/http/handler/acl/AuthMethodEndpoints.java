package dev.praetor.agent.http.handler.acl;

import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Routes;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.ACLAuthMethod;
import dev.praetor.model.acl.ACLAuthMethodBuilder;
import dev.praetor.model.acl.ACLAuthMethodCodec;
import dev.praetor.model.acl.ACLAuthMethodDeleteRequest;
import dev.praetor.model.acl.ACLAuthMethodGetRequest;
import dev.praetor.model.acl.ACLAuthMethodListRequest;
import dev.praetor.model.acl.ACLAuthMethodListStubCodec;
import dev.praetor.model.acl.ACLAuthMethodSetRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.AclMethods;
import java.util.List;

/** {@code /v1/acl/auth-method} and {@code /v1/acl/auth-methods} (http-api.md rows 22 to 26). */
record AuthMethodEndpoints(AclApi acl) {

    void register(Routes routes) {
        routes.listing("/v1/acl/auth-methods", List.of("GET"), acl.endpoint(this::list))
                .route("/v1/acl/auth-method", List.of("PUT"), acl.endpoint(request -> set(request, "")))
                .route("/v1/acl/auth-method/", List.of("GET", "PUT", "DELETE"), acl.endpoint(this::handleItem));
    }

    private Reply<Response> list(Request request) {
        QueryOptions options = acl.common().options(request);
        ACLAuthMethodListRequest call =
                new ACLAuthMethodListRequest(acl.common().datacenter(request), options);
        return QueryMetaHeaders.onFailure(acl.call(AclMethods.AUTH_METHOD_LIST, call, request)
                .map(response ->
                        AclApi.list(response.authMethods(), ACLAuthMethodListStubCodec.INSTANCE, response.meta())));
    }

    private Reply<Response> handleItem(Request request) {
        String name = request.requiredArgument("Missing auth method name");
        return switch (request.method()) {
            case "GET" -> read(request, name);
            case "PUT" -> set(request, name);
            default -> delete(request, name);
        };
    }

    private Reply<Response> read(Request request, String name) {
        QueryOptions options = acl.common().options(request);
        ACLAuthMethodGetRequest call =
                new ACLAuthMethodGetRequest(name, acl.common().datacenter(request), options);
        return QueryMetaHeaders.onFailure(acl.call(AclMethods.AUTH_METHOD_READ, call, request)
                .map(response -> AclApi.single(
                        response.authMethod(), ACLAuthMethodCodec.INSTANCE, response.meta(), "auth method")));
    }

    /**
     * @param name the name in the path; empty if only the body has one
     */
    private Reply<Response> set(Request request, String name) {
        ACLAuthMethod body = AclApi.body(request, ACLAuthMethodCodec.INSTANCE, "AuthMethod decoding failed: ");
        String effectiveName = name.isEmpty()
                ? body.name()
                : AclApi.requireSameId(name, body.name(), "AuthMethod Name in URL and payload do not match");
        ACLAuthMethodSetRequest call = new ACLAuthMethodSetRequest(
                ACLAuthMethodBuilder.from(body).name(effectiveName).build(),
                acl.common().datacenter(request),
                acl.writeRequest(request));
        Reply<?> supported =
                body.type().equals(ACLAuthMethod.OIDC) ? new OidcEndpoints(acl).requireSupport(request) : Reply.done();
        return supported.then(_ -> acl.write(AclMethods.AUTH_METHOD_SET, call, request, ACLAuthMethodCodec.INSTANCE));
    }

    private Reply<Response> delete(Request request, String name) {
        ACLAuthMethodDeleteRequest call =
                new ACLAuthMethodDeleteRequest(name, acl.common().datacenter(request), acl.writeRequest(request));
        return acl.delete(AclMethods.AUTH_METHOD_DELETE, call, request, "auth method");
    }
}
