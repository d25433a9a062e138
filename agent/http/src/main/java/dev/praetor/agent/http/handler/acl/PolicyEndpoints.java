package dev.praetor.agent.http.handler.acl;

import static dev.praetor.agent.http.Endpoint.BLOCKING;
import static dev.praetor.agent.http.Endpoint.DATACENTER;

import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Routes;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLPolicyBuilder;
import dev.praetor.model.acl.ACLPolicyCodec;
import dev.praetor.model.acl.ACLPolicyDeleteRequest;
import dev.praetor.model.acl.ACLPolicyGetRequest;
import dev.praetor.model.acl.ACLPolicyListRequest;
import dev.praetor.model.acl.ACLPolicyListStub;
import dev.praetor.model.acl.ACLPolicyListStubCodec;
import dev.praetor.model.acl.ACLPolicySetRequest;
import dev.praetor.model.acl.rule.RuleSet;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.AclMethods;
import java.util.List;

/** {@code /v1/acl/policy} and {@code /v1/acl/policies} (http-api.md rows 5 to 10). */
record PolicyEndpoints(AclApi acl) {

    private static final String WARNING = "X-Praetor-Warning";
    private static final String DECODING = "Policy decoding failed: ";

    void register(Routes routes) {
        Handler item = acl.endpoint(this::handleItem);
        routes.get("/v1/acl/policies", "List policies")
                .query(BLOCKING)
                .returns(ACLPolicyListStub[].class)
                .onWorker()
                .handler(acl.endpoint(this::list));
        routes.put("/v1/acl/policy", "Create a policy")
                .query(DATACENTER)
                .body(ACLPolicy.class)
                .returns(ACLPolicy.class)
                .handler(acl.endpoint(this::create));
        routes.get("/v1/acl/policy/name/{name}", "Find a policy by name")
                .query(BLOCKING)
                .returns(ACLPolicy.class)
                .handler(acl.endpoint(request -> read(request, "", request.requiredArgument("Missing policy Name"))));
        routes.get("/v1/acl/policy/{id}", "Read a policy")
                .query(BLOCKING)
                .returns(ACLPolicy.class)
                .handler(item);
        routes.put("/v1/acl/policy/{id}", "Update a policy")
                .query(DATACENTER)
                .body(ACLPolicy.class)
                .returns(ACLPolicy.class)
                .handler(item);
        routes.delete("/v1/acl/policy/{id}", "Delete a policy")
                .query(DATACENTER)
                .returns(boolean.class)
                .handler(item);
    }

    private Reply<Response> list(Request request) {
        QueryOptions options = acl.common().options(request);
        ACLPolicyListRequest call = new ACLPolicyListRequest(acl.common().datacenter(request), options);
        return QueryMetaHeaders.onFailure(acl.call(AclMethods.POLICY_LIST, call, request)
                .map(response -> AclApi.list(response.policies(), ACLPolicyListStubCodec.INSTANCE, response.meta())));
    }

    private Reply<Response> handleItem(Request request) {
        String id = request.requiredArgument("Missing policy ID");
        return switch (request.method()) {
            case "GET" -> read(request, id, "");
            case "PUT" -> {
                ACLPolicy body = AclApi.body(request, ACLPolicyCodec.INSTANCE, DECODING);
                AclApi.requireSameId(id, body.id(), "Policy ID in URL and payload do not match");
                yield write(request, ACLPolicyBuilder.from(body).id(id).build());
            }
            default -> delete(request, id);
        };
    }

    private Reply<Response> read(Request request, String id, String name) {
        QueryOptions options = acl.common().options(request);
        ACLPolicyGetRequest call =
                new ACLPolicyGetRequest(id, name, acl.common().datacenter(request), options);
        return QueryMetaHeaders.onFailure(acl.call(AclMethods.POLICY_READ, call, request)
                .map(response -> AclApi.single(response.policy(), ACLPolicyCodec.INSTANCE, response.meta(), "policy")));
    }

    private Reply<Response> create(Request request) {
        ACLPolicy body = AclApi.body(request, ACLPolicyCodec.INSTANCE, DECODING);
        if (!body.id().isEmpty()) {
            throw new HttpError(400, "Cannot specify the ID when creating a new policy");
        }
        return write(request, body);
    }

    private Reply<Response> write(Request request, ACLPolicy policy) {
        ACLPolicySetRequest call =
                new ACLPolicySetRequest(policy, acl.common().datacenter(request), acl.writeRequest(request));
        return acl.write(AclMethods.POLICY_SET, call, request, ACLPolicyCodec.INSTANCE)
                .map(response -> response.with(warnings(policy)));
    }

    private static List<Response.Header> warnings(ACLPolicy policy) {
        return RuleSet.warningsOf(policy.rules()).stream()
                .map(warning -> new Response.Header(WARNING, warning))
                .toList();
    }

    private Reply<Response> delete(Request request, String id) {
        ACLPolicyDeleteRequest call =
                new ACLPolicyDeleteRequest(id, acl.common().datacenter(request), acl.writeRequest(request));
        return acl.delete(AclMethods.POLICY_DELETE, call, request, "policy");
    }
}
