package dev.praetor.agent.http.handler.acl;

import static dev.praetor.agent.http.Endpoint.BLOCKING;
import static dev.praetor.agent.http.Endpoint.DATACENTER;

import dev.praetor.agent.http.Handler;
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
import dev.praetor.model.acl.ACLAuthMethodListStub;
import dev.praetor.model.acl.ACLAuthMethodListStubCodec;
import dev.praetor.model.acl.ACLAuthMethodSetRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.AclMethods;

/** {@code /v1/acl/auth-method} and {@code /v1/acl/auth-methods} (http-api.md rows 22 to 26). */
record AuthMethodEndpoints(AclApi acl) {

    void register(Routes routes) {
        Handler item = acl.endpoint(this::handleItem);
        routes.get("/v1/acl/auth-methods", "List auth methods")
                .query(BLOCKING)
                .returns(ACLAuthMethodListStub[].class)
                .onWorker()
                .handler(acl.endpoint(this::list));
        routes.put("/v1/acl/auth-method", "Create an auth method")
                .query(DATACENTER)
                .body(ACLAuthMethod.class)
                .returns(ACLAuthMethod.class)
                .handler(acl.endpoint(request -> set(request, "")));
        routes.get("/v1/acl/auth-method/{name}", "Read an auth method")
                .query(BLOCKING)
                .returns(ACLAuthMethod.class)
                .handler(item);
        routes.put("/v1/acl/auth-method/{name}", "Update an auth method")
                .query(DATACENTER)
                .body(ACLAuthMethod.class)
                .returns(ACLAuthMethod.class)
                .handler(item);
        routes.delete("/v1/acl/auth-method/{name}", "Delete an auth method")
                .query(DATACENTER)
                .returns(boolean.class)
                .handler(item);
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
