package dev.praetor.agent.http.handler.acl;

import static dev.praetor.agent.http.Endpoint.DATACENTER;
import static dev.praetor.agent.http.Endpoint.READ;

import dev.praetor.agent.http.AclGuard;
import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.JsonLists;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Responses;
import dev.praetor.agent.http.Routes;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.ACLAuthorizationResponse;
import dev.praetor.model.acl.ACLAuthorizationResponseCodec;
import dev.praetor.model.acl.ACLInitialTokenBootstrapRequest;
import dev.praetor.model.acl.ACLInitialTokenBootstrapRequestCodec;
import dev.praetor.model.acl.ACLLoginParams;
import dev.praetor.model.acl.ACLLoginParamsCodec;
import dev.praetor.model.acl.ACLLoginRequest;
import dev.praetor.model.acl.ACLLogoutRequest;
import dev.praetor.model.acl.ACLReplicationStatus;
import dev.praetor.model.acl.ACLReplicationStatusCodec;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBootstrapped;
import dev.praetor.model.acl.ACLTokenBootstrappedCodec;
import dev.praetor.model.acl.ACLTokenCodec;
import dev.praetor.model.acl.RemoteACLAuthorizationRequest;
import dev.praetor.model.acl.rule.ACLAuthorizationRequest;
import dev.praetor.model.acl.rule.ACLAuthorizationRequestCodec;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.Codecs;
import dev.praetor.protocol.AclMethods;
import java.util.List;

/** Registers the ACL endpoints, and implements those not tied to an object type (http-api.md rows 1 to 4 and 37). */
public final class AclRoutes {

    private static final int MAX_AUTHORIZATIONS = 64;

    private final AclApi acl;

    private AclRoutes(AclApi acl) {
        this.acl = acl;
    }

    /**
     * Registers the ACL routes.
     *
     * @param guard guards the locally served endpoints
     */
    public static void register(Routes routes, Api api, AclGuard guard) {
        AclApi acl = new AclApi(api, guard);
        AclRoutes endpoints = new AclRoutes(acl);
        routes.put("/v1/acl/bootstrap", "Create the first management token")
                .query(DATACENTER)
                .optionalBody(ACLInitialTokenBootstrapRequest.class)
                .returns(ACLTokenBootstrapped.class)
                .handler(acl.endpoint(endpoints::bootstrap));
        routes.post("/v1/acl/login", "Log in with an auth method")
                .query(DATACENTER)
                .body(ACLLoginParams.class)
                .returns(ACLToken.class)
                .handler(acl.endpoint(endpoints::login));
        routes.post("/v1/acl/logout", "Delete the caller's login token")
                .query(DATACENTER)
                .returns(boolean.class)
                .handler(acl.endpoint(endpoints::logout));
        routes.get("/v1/acl/replication", "Read the status of ACL replication")
                .query(READ)
                .returns(ACLReplicationStatus.class)
                .handler(acl.endpoint(endpoints::replication));
        routes.post("/v1/internal/acl/authorize", "Check the caller's permissions")
                .query(READ)
                .body(ACLAuthorizationRequest[].class)
                .returns(ACLAuthorizationResponse[].class)
                .handler(acl.endpoint(endpoints::authorize));
        new TokenEndpoints(acl).register(routes);
        new PolicyEndpoints(acl).register(routes);
        new RoleEndpoints(acl).register(routes);
        new BindingRuleEndpoints(acl).register(routes);
        new AuthMethodEndpoints(acl).register(routes);
        new OidcEndpoints(acl).register(routes);
        new TemplateEndpoints(acl).register(routes);
    }

    private Reply<Response> bootstrap(Request request) {
        String secret = request.body().length == 0
                ? ""
                : AclApi.body(request, ACLInitialTokenBootstrapRequestCodec.INSTANCE, "Request decoding failed: ")
                        .bootstrapSecret();
        ACLInitialTokenBootstrapRequest call = new ACLInitialTokenBootstrapRequest(
                secret, acl.common().datacenter(request), ACLInitialTokenBootstrapRequestCodec.ZERO.options());
        return acl.call(AclMethods.BOOTSTRAP, call, request)
                .otherwise(AclRoutes::<ACLToken>denied)
                .map(token -> AclApi.json(
                        new ACLTokenBootstrapped(token.secretId(), token), ACLTokenBootstrappedCodec.INSTANCE));
    }

    /** Reports a repeated bootstrap as 403 instead of a server error. */
    private static <T> Reply<T> denied(Throwable cause) {
        return Reply.failed(
                ErrorCode.of(cause) == ErrorCode.ALREADY_BOOTSTRAPPED
                        ? new HttpError(403, "Permission denied: " + cause.getMessage())
                        : cause);
    }

    private Reply<Response> login(Request request) {
        ACLLoginParams params = AclApi.body(request, ACLLoginParamsCodec.INSTANCE, AclApi.BODY);
        ACLLoginRequest call = new ACLLoginRequest(params, acl.common().datacenter(request), new WriteRequest(""));
        return acl.call(AclMethods.LOGIN, call, request).map(token -> AclApi.json(token, ACLTokenCodec.INSTANCE));
    }

    private Reply<Response> logout(Request request) {
        WriteRequest writeRequest = acl.writeRequest(request);
        if (writeRequest.token().isEmpty()) {
            throw new HttpError(401, "Supplied token does not exist");
        }
        ACLLogoutRequest call = new ACLLogoutRequest(acl.common().datacenter(request), writeRequest);
        return acl.call(AclMethods.LOGOUT, call, request).map(_ -> Responses.TRUE);
    }

    private Reply<Response> replication(Request request) {
        QueryOptions options = acl.common().options(request);
        DCSpecificRequest call =
                new DCSpecificRequest(acl.common().datacenter(request), null, QuerySourceCodec.ZERO, "", options);
        return acl.call(AclMethods.REPLICATION_STATUS, call, request)
                .map(status -> AclApi.json(status, ACLReplicationStatusCodec.INSTANCE));
    }

    private Reply<Response> authorize(Request request) {
        List<ACLAuthorizationRequest> requests =
                AclApi.body(request, Codecs.list(ACLAuthorizationRequestCodec.INSTANCE), AclApi.BODY);
        if (requests.size() > MAX_AUTHORIZATIONS) {
            throw new HttpError(400, "Refusing to process more than " + MAX_AUTHORIZATIONS + " authorizations at once");
        }
        RemoteACLAuthorizationRequest call = new RemoteACLAuthorizationRequest(
                acl.common().datacenter(request), requests, acl.common().options(request));
        return acl.call(AclMethods.AUTHORIZE, call, request)
                .map(responses -> Response.json(JsonLists.encode(responses, ACLAuthorizationResponseCodec.INSTANCE)));
    }
}
