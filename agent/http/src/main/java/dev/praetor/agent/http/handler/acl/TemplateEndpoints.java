package dev.praetor.agent.http.handler.acl;

import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Routes;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLPolicyCodec;
import dev.praetor.model.acl.ACLTemplatedPolicyResponse;
import dev.praetor.model.acl.ACLTemplatedPolicyResponseCodec;
import dev.praetor.model.acl.ACLTemplatedPolicyVariables;
import dev.praetor.model.acl.ACLTemplatedPolicyVariablesCodec;
import dev.praetor.model.acl.rule.PolicyTemplate;
import dev.praetor.model.acl.rule.SyntheticPolicies;
import dev.praetor.model.wire.Codecs;
import dev.praetor.protocol.auth.ContentHash;
import dev.praetor.protocol.auth.IdentityPolicies;
import java.util.Map;
import java.util.TreeMap;

/**
 * {@code /v1/acl/templated-policy} and {@code /v1/acl/templated-policies} (http-api.md rows 34 to 36). The templates
 * are built in, so every agent serves them locally.
 */
record TemplateEndpoints(AclApi acl) {

    private static final String MISSING = "Missing templated policy Name";

    void register(Routes routes) {
        routes.get("/v1/acl/templated-policies", "List policy templates")
                .returnsMapOf(ACLTemplatedPolicyResponse.class)
                .handler(guarded(_ -> list()));
        routes.get("/v1/acl/templated-policy/name/{name}", "Read a policy template")
                .returns(ACLTemplatedPolicyResponse.class)
                .handler(guarded(TemplateEndpoints::read));
        routes.post("/v1/acl/templated-policy/preview/{name}", "Render a policy template")
                .body(ACLTemplatedPolicyVariables.class)
                .returns(ACLPolicy.class)
                .handler(guarded(TemplateEndpoints::preview));
    }

    /** Checks the token first, as Consul does. */
    private Handler guarded(Responder responder) {
        return acl.endpoint(acl.guard().aclRead(request -> Reply.of(responder.respond(request))));
    }

    private interface Responder {

        Response respond(Request request);
    }

    private static Response list() {
        Map<String, ACLTemplatedPolicyResponse> templates = new TreeMap<>();
        for (PolicyTemplate template : PolicyTemplate.values()) {
            templates.put(template.templateName(), ACLTemplatedPolicyResponse.of(template));
        }
        return AclApi.json(templates, Codecs.map(ACLTemplatedPolicyResponseCodec.INSTANCE));
    }

    private static Response read(Request request) {
        String name = request.requiredArgument(MISSING);
        PolicyTemplate template = PolicyTemplate.of(name);
        if (template == null) {
            throw new HttpError(400, "Invalid templated policy Name: " + name);
        }
        return AclApi.json(ACLTemplatedPolicyResponse.of(template), ACLTemplatedPolicyResponseCodec.INSTANCE);
    }

    private static Response preview(Request request) {
        String name = request.requiredArgument(MISSING);
        PolicyTemplate template = PolicyTemplate.of(name);
        if (template == null) {
            throw new HttpError(400, "templated policy " + GoQuote.quote(name) + " does not exist");
        }
        ACLTemplatedPolicyVariables variables =
                AclApi.body(request, ACLTemplatedPolicyVariablesCodec.INSTANCE, AclApi.BODY);
        String error = SyntheticPolicies.validationError(template, variables.name());
        if (error != null) {
            throw new HttpError(400, "validation error for templated policy: " + GoQuote.quote(name) + ": " + error);
        }
        return AclApi.json(
                ContentHash.with(IdentityPolicies.policy(template, variables.name(), null)), ACLPolicyCodec.INSTANCE);
    }
}
