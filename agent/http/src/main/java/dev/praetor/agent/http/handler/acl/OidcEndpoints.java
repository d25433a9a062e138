package dev.praetor.agent.http.handler.acl;

import static dev.praetor.agent.http.Endpoint.DATACENTER;
import static dev.praetor.agent.http.Endpoint.READ;

import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.JsonLists;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Routes;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.ACLOIDCAuthURLParams;
import dev.praetor.model.acl.ACLOIDCAuthURLParamsCodec;
import dev.praetor.model.acl.ACLOIDCAuthURLRequest;
import dev.praetor.model.acl.ACLOIDCAuthURLResponse;
import dev.praetor.model.acl.ACLOIDCAuthURLResponseCodec;
import dev.praetor.model.acl.ACLOIDCCallbackParams;
import dev.praetor.model.acl.ACLOIDCCallbackParamsCodec;
import dev.praetor.model.acl.ACLOIDCCallbackRequest;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenCodec;
import dev.praetor.model.acl.OidcMethodName;
import dev.praetor.model.acl.OidcMethodNameCodec;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.error.ErrorMessages;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.OidcMethods;
import java.util.List;

/** The endpoints of OIDC single sign-on. They need no token. */
record OidcEndpoints(AclApi acl) {

    void register(Routes routes) {
        routes.get("/v1/praetor/oidc-methods", "List the auth methods for single sign-on")
                .query(READ)
                .returns(OidcMethodName[].class)
                .handler(acl.endpoint(this::list));
        routes.post("/v1/acl/oidc/auth-url", "Start an OIDC login")
                .query(DATACENTER)
                .body(ACLOIDCAuthURLParams.class)
                .returns(ACLOIDCAuthURLResponse.class)
                .handler(acl.endpoint(this::authUrl));
        routes.post("/v1/acl/oidc/callback", "Complete an OIDC login")
                .query(DATACENTER)
                .body(ACLOIDCCallbackParams.class)
                .returns(ACLToken.class)
                .handler(acl.endpoint(this::callback));
    }

    /** Fails unless the servers support OIDC. */
    Reply<?> requireSupport(Request request) {
        return methods(request);
    }

    private Reply<Response> list(Request request) {
        return methods(request).map(methods -> Response.json(JsonLists.encode(methods, OidcMethodNameCodec.INSTANCE)));
    }

    private Reply<List<OidcMethodName>> methods(Request request) {
        DCSpecificRequest call = new DCSpecificRequest(
                acl.common().datacenter(request),
                null,
                QuerySourceCodec.ZERO,
                "",
                acl.common().options(request));
        return acl.call(OidcMethods.LIST, call, request);
    }

    private Reply<Response> authUrl(Request request) {
        ACLOIDCAuthURLRequest call = new ACLOIDCAuthURLRequest(
                AclApi.body(request, ACLOIDCAuthURLParamsCodec.INSTANCE, AclApi.BODY),
                acl.common().datacenter(request),
                new WriteRequest(""));
        return acl.call(OidcMethods.AUTH_URL, call, request)
                .map(response -> AclApi.json(response, ACLOIDCAuthURLResponseCodec.INSTANCE))
                .otherwise(OidcEndpoints::toBadRequest);
    }

    private static Reply<Response> toBadRequest(Throwable cause) {
        return Reply.failed(
                ErrorCode.of(cause) == ErrorCode.INVALID_REQUEST
                        ? new HttpError(400, ErrorMessages.original(cause))
                        : cause);
    }

    private Reply<Response> callback(Request request) {
        ACLOIDCCallbackRequest call = new ACLOIDCCallbackRequest(
                AclApi.body(request, ACLOIDCCallbackParamsCodec.INSTANCE, AclApi.BODY),
                acl.common().datacenter(request),
                new WriteRequest(""));
        return acl.call(OidcMethods.CALLBACK, call, request).map(token -> AclApi.json(token, ACLTokenCodec.INSTANCE));
    }
}
