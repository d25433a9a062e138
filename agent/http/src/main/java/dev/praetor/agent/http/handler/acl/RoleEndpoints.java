package dev.praetor.agent.http.handler.acl;

import static dev.praetor.agent.http.Endpoint.BLOCKING;
import static dev.praetor.agent.http.Endpoint.DATACENTER;

import dev.praetor.agent.http.Handler;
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

/** {@code /v1/acl/role} and {@code /v1/acl/roles} (http-api.md rows 11 to 16). */
record RoleEndpoints(AclApi acl) {

    void register(Routes routes) {
        Handler item = acl.endpoint(this::handleItem);
        routes.get("/v1/acl/roles", "List roles")
                .query(BLOCKING, "policy=ID")
                .returns(ACLRole[].class)
                .onWorker()
                .handler(acl.endpoint(this::list));
        routes.put("/v1/acl/role", "Create a role")
                .query(DATACENTER)
                .body(ACLRole.class)
                .returns(ACLRole.class)
                .handler(acl.endpoint(request -> set(request, "")));
        routes.get("/v1/acl/role/name/{name}", "Find a role by name")
                .query(BLOCKING)
                .returns(ACLRole.class)
                .handler(acl.endpoint(request -> read(request, "", request.requiredArgument("Missing role Name"))));
        routes.get("/v1/acl/role/{id}", "Read a role")
                .query(BLOCKING)
                .returns(ACLRole.class)
                .handler(item);
        routes.put("/v1/acl/role/{id}", "Update a role")
                .query(DATACENTER)
                .body(ACLRole.class)
                .returns(ACLRole.class)
                .handler(item);
        routes.delete("/v1/acl/role/{id}", "Delete a role")
                .query(DATACENTER)
                .returns(boolean.class)
                .handler(item);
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
