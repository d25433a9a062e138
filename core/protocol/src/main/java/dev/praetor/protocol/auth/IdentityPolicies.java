package dev.praetor.protocol.auth;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.model.acl.ACLNodeIdentity;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLPolicyBuilder;
import dev.praetor.model.acl.ACLRole;
import dev.praetor.model.acl.ACLServiceIdentity;
import dev.praetor.model.acl.ACLTemplatedPolicy;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.rule.PolicyTemplate;
import dev.praetor.model.acl.rule.SyntheticPolicies;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Builds the synthetic policies for the identities and templated policies of tokens and roles. They are never stored.
 */
public final class IdentityPolicies {

    private IdentityPolicies() {}

    public static List<ACLPolicy> of(ACLToken token) {
        return of(token.serviceIdentities(), token.nodeIdentities(), token.templatedPolicies());
    }

    public static List<ACLPolicy> of(ACLRole role) {
        return of(role.serviceIdentities(), role.nodeIdentities(), role.templatedPolicies());
    }

    private static List<ACLPolicy> of(
            @Nullable List<ACLServiceIdentity> services,
            @Nullable List<ACLNodeIdentity> nodes,
            @Nullable List<ACLTemplatedPolicy> templated) {
        List<ACLPolicy> policies = new ArrayList<>();
        for (ACLServiceIdentity service : orEmpty(services)) {
            policies.add(policy(PolicyTemplate.SERVICE, service.serviceName(), service.datacenters()));
        }
        for (ACLNodeIdentity node : orEmpty(nodes)) {
            policies.add(policy(PolicyTemplate.NODE, node.nodeName(), List.of(node.datacenter())));
        }
        for (ACLTemplatedPolicy templatedPolicy : orEmpty(templated)) {
            PolicyTemplate template = PolicyTemplate.of(templatedPolicy.templateName());
            if (template != null) {
                String name = templatedPolicy.templateVariables() == null
                        ? ""
                        : templatedPolicy.templateVariables().name();
                policies.add(policy(template, name, templatedPolicy.datacenters()));
            }
        }
        return policies;
    }

    /**
     * Renders a template as a policy without a hash.
     *
     * @param datacenters the datacenters in which it applies; all of them if null or empty
     */
    public static ACLPolicy policy(PolicyTemplate template, String name, @Nullable List<String> datacenters) {
        String rules = SyntheticPolicies.rules(template, name);
        return new ACLPolicyBuilder()
                .id(SyntheticPolicies.id(rules))
                .name(SyntheticPolicies.name(rules))
                .description(SyntheticPolicies.description(template))
                .rules(rules)
                .datacenters(datacenters)
                .build();
    }
}
