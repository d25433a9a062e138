package dev.praetor.agent.http.handler.acl;

import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Routes;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.ACLRole;
import dev.praetor.model.acl.ACLRoleBuilder;
import dev.praetor.model.acl.ACLRoleCodec;
import dev.praetor.model.acl.ACLRoleDeleteRequest;
import dev.praetor.model.acl.ACLRoleGetRequest;
import dev.praetor.model.acl.ACLRoleListRequest;
import dev.praetor.model.acl.ACLRoleSetRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.AclMethods;
import java.util.List;

/** {@code /v1/acl/role} and {@code /v1/acl/roles} (http-api.md rows 11 to 16). */
record RoleEndpoints(AclApi acl) {

    void register(Routes routes) {
        routes.listing("/v1/acl/roles", List.of("GET"), acl.endpoint(this::list))
                .route("/v1/acl/role", List.of("PUT"), acl.endpoint(request -> set(request, "")))
                .route(
                        "/v1/acl/role/name/",
                        List.of("GET"),
                        acl.endpoint(request -> read(request, "", request.requiredArgument("Missing role Name"))))
                .route("/v1/acl/role/", List.of("GET", "PUT", "DELETE"), acl.endpoint(this::handleItem));
    }

    private Reply<Response> list(Request request) {
        QueryOptions options = acl.common().options(request);
        ACLRoleListRequest call = new ACLRoleListRequest(
                request.parameters().text("policy"), acl.common().datacenter(request), options);
        return QueryMetaHeaders.onFailure(acl.call(AclMethods.ROLE_LIST, call, request)
                .map(response -> AclApi.list(response.roles(), ACLRoleCodec.INSTANCE, response.meta())));
    }

    private Reply<Response> handleItem(Request request) {
        String id = request.requiredArgument("Missing role ID");
        return switch (request.method()) {
            case "GET" -> read(request, id, "");
            case "PUT" -> set(request, id);
            default -> delete(request, id);
        };
    }

    private Reply<Response> read(Request request, String id, String name) {
        QueryOptions options = acl.common().options(request);
        ACLRoleGetRequest call = new ACLRoleGetRequest(id, name, acl.common().datacenter(request), options);
        return QueryMetaHeaders.onFailure(acl.call(AclMethods.ROLE_READ, call, request)
                .map(response -> AclApi.single(response.role(), ACLRoleCodec.INSTANCE, response.meta(), "role")));
    }

    /**
     * @param id the ID of the role to update; empty to create one
     */
    private Reply<Response> set(Request request, String id) {
        ACLRole body = AclApi.body(request, ACLRoleCodec.INSTANCE, "Role decoding failed: ");
        AclApi.requireSameId(id, body.id(), "Role ID in URL and payload do not match");
        ACLRoleSetRequest call = new ACLRoleSetRequest(
                ACLRoleBuilder.from(body).id(id).build(), acl.common().datacenter(request), acl.writeRequest(request));
        return acl.write(AclMethods.ROLE_SET, call, request, ACLRoleCodec.INSTANCE);
    }

    private Reply<Response> delete(Request request, String id) {
        ACLRoleDeleteRequest call =
                new ACLRoleDeleteRequest(id, acl.common().datacenter(request), acl.writeRequest(request));
        return acl.delete(AclMethods.ROLE_DELETE, call, request, "role");
    }
}
