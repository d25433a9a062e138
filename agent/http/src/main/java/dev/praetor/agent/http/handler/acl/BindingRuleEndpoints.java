package dev.praetor.agent.http.handler.acl;

import static dev.praetor.agent.http.Endpoint.BLOCKING;
import static dev.praetor.agent.http.Endpoint.DATACENTER;

import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Routes;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.ACLBindingRule;
import dev.praetor.model.acl.ACLBindingRuleBuilder;
import dev.praetor.model.acl.ACLBindingRuleCodec;
import dev.praetor.model.acl.ACLBindingRuleDeleteRequest;
import dev.praetor.model.acl.ACLBindingRuleGetRequest;
import dev.praetor.model.acl.ACLBindingRuleListRequest;
import dev.praetor.model.acl.ACLBindingRuleSetRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.AclMethods;

/** {@code /v1/acl/binding-rule} and {@code /v1/acl/binding-rules} (http-api.md rows 17 to 21). */
record BindingRuleEndpoints(AclApi acl) {

    void register(Routes routes) {
        Handler item = acl.endpoint(this::handleItem);
        routes.get("/v1/acl/binding-rules", "List binding rules")
                .query(BLOCKING, "authmethod=NAME")
                .returns(ACLBindingRule[].class)
                .onWorker()
                .handler(acl.endpoint(this::list));
        routes.put("/v1/acl/binding-rule", "Create a binding rule")
                .query(DATACENTER)
                .body(ACLBindingRule.class)
                .returns(ACLBindingRule.class)
                .handler(acl.endpoint(request -> set(request, "")));
        routes.get("/v1/acl/binding-rule/{id}", "Read a binding rule")
                .query(BLOCKING)
                .returns(ACLBindingRule.class)
                .handler(item);
        routes.put("/v1/acl/binding-rule/{id}", "Update a binding rule")
                .query(DATACENTER)
                .body(ACLBindingRule.class)
                .returns(ACLBindingRule.class)
                .handler(item);
        routes.delete("/v1/acl/binding-rule/{id}", "Delete a binding rule")
                .query(DATACENTER)
                .returns(boolean.class)
                .handler(item);
    }

    private Reply<Response> list(Request request) {
        QueryOptions options = acl.common().options(request);
        ACLBindingRuleListRequest call = new ACLBindingRuleListRequest(
                request.parameters().text("authmethod"), acl.common().datacenter(request), options);
        return QueryMetaHeaders.onFailure(acl.call(AclMethods.BINDING_RULE_LIST, call, request)
                .map(response -> AclApi.list(response.bindingRules(), ACLBindingRuleCodec.INSTANCE, response.meta())));
    }

    private Reply<Response> handleItem(Request request) {
        String id = request.requiredArgument("Missing binding rule ID");
        return switch (request.method()) {
            case "GET" -> read(request, id);
            case "PUT" -> set(request, id);
            default -> delete(request, id);
        };
    }

    private Reply<Response> read(Request request, String id) {
        QueryOptions options = acl.common().options(request);
        ACLBindingRuleGetRequest call =
                new ACLBindingRuleGetRequest(id, acl.common().datacenter(request), options);
        return QueryMetaHeaders.onFailure(acl.call(AclMethods.BINDING_RULE_READ, call, request)
                .map(response -> AclApi.single(
                        response.bindingRule(), ACLBindingRuleCodec.INSTANCE, response.meta(), "binding rule")));
    }

    /**
     * @param id the ID of the rule to update; empty to create one
     */
    private Reply<Response> set(Request request, String id) {
        ACLBindingRule body = AclApi.body(request, ACLBindingRuleCodec.INSTANCE, "BindingRule decoding failed: ");
        AclApi.requireSameId(id, body.id(), "BindingRule ID in URL and payload do not match");
        ACLBindingRuleSetRequest call = new ACLBindingRuleSetRequest(
                ACLBindingRuleBuilder.from(body).id(id).build(),
                acl.common().datacenter(request),
                acl.writeRequest(request));
        return acl.write(AclMethods.BINDING_RULE_SET, call, request, ACLBindingRuleCodec.INSTANCE);
    }

    private Reply<Response> delete(Request request, String id) {
        ACLBindingRuleDeleteRequest call =
                new ACLBindingRuleDeleteRequest(id, acl.common().datacenter(request), acl.writeRequest(request));
        return acl.delete(AclMethods.BINDING_RULE_DELETE, call, request, "binding rule");
    }
}
