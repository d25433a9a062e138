package dev.praetor.server.endpoint.acl;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.acl.ACLNodeIdentity;
import dev.praetor.model.acl.ACLServiceIdentity;
import dev.praetor.model.acl.ACLTemplatedPolicy;
import dev.praetor.model.acl.ACLTemplatedPolicyVariables;
import dev.praetor.model.acl.rule.PolicyTemplate;
import dev.praetor.model.acl.rule.SyntheticPolicies;
import dev.praetor.protocol.RpcException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Validates and deduplicates the identities and templated policies of a token or role (http-api.md row 28).
 *
 * @param owner the kind of object that they belong to
 * @param local whether it is a local token, whose identities cannot list datacenters
 */
record IdentityRules(Owner owner, boolean local) {

    /** Consul words templated policy errors differently for tokens and roles. */
    enum Owner {
        TOKEN,
        ROLE;

        private RpcException unknownTemplate(String name) {
            return new RpcException(
                    this == TOKEN
                            ? "no such ACL templated policy with Name " + GoQuote.quote(name)
                            : "templated policy with an invalid templated name: " + name + " for this role");
        }

        private RpcException invalidTemplate(String name, String error) {
            return new RpcException(
                    this == TOKEN
                            ? "validation error for templated policy " + GoQuote.quote(name) + ": " + error
                            : "encountered role with invalid templated policy: " + error);
        }

        @Override
        public String toString() {
            return this == TOKEN ? "token" : "role";
        }
    }

    private static final String INVALID_NAME =
            " has an invalid name. Only lowercase alphanumeric characters, '-' and '_' are" + " allowed";

    @Nullable
    List<ACLServiceIdentity> services(@Nullable List<ACLServiceIdentity> identities) {
        if (identities == null) {
            return null;
        }
        Map<String, TreeSet<String>> datacenters = new LinkedHashMap<>();
        TreeSet<String> unscoped = new TreeSet<>();
        for (ACLServiceIdentity identity : identities) {
            String name = identity.serviceName();
            boolean scoped =
                    identity.datacenters() != null && !identity.datacenters().isEmpty();
            if (name.isEmpty()) {
                throw new RpcException("Service identity is missing the service name field on this " + owner);
            }
            if (local && scoped) {
                throw new RpcException("Service identity " + GoQuote.quote(name)
                        + " cannot specify a list of datacenters on a local token");
            }
            if (!SyntheticPolicies.isIdentityName(name)) {
                throw new RpcException("Service identity " + GoQuote.quote(name) + INVALID_NAME);
            }
            TreeSet<String> scope = datacenters.computeIfAbsent(name, _ -> new TreeSet<>());
            if (scoped) {
                scope.addAll(identity.datacenters());
            } else {
                unscoped.add(name);
            }
        }
        List<ACLServiceIdentity> merged = new ArrayList<>();
        datacenters.forEach((name, scope) ->
                merged.add(new ACLServiceIdentity(name, unscoped.contains(name) ? null : List.copyOf(scope))));
        return List.copyOf(merged);
    }

    @Nullable
    List<ACLNodeIdentity> nodes(@Nullable List<ACLNodeIdentity> identities) {
        if (identities == null) {
            return null;
        }
        for (ACLNodeIdentity identity : identities) {
            if (identity.nodeName().isEmpty()) {
                throw new RpcException("Node identity is missing the node name field on this " + owner);
            }
            if (identity.datacenter().isEmpty()) {
                throw new RpcException("Node identity is missing the datacenter field on this " + owner);
            }
            if (!SyntheticPolicies.isIdentityName(identity.nodeName())) {
                throw new RpcException("Node identity" + INVALID_NAME);
            }
        }
        return identities.stream().distinct().toList();
    }

    @Nullable
    List<ACLTemplatedPolicy> templated(@Nullable List<ACLTemplatedPolicy> policies) {
        return policies == null
                ? null
                : policies.stream().map(this::validate).distinct().toList();
    }

    private ACLTemplatedPolicy validate(ACLTemplatedPolicy policy) {
        if (policy.templateName().isEmpty()) {
            throw new RpcException("templated policy is missing the template name field on this " + owner);
        }
        PolicyTemplate template = PolicyTemplate.of(policy.templateName());
        if (template == null) {
            throw owner.unknownTemplate(policy.templateName());
        }
        ACLTemplatedPolicyVariables variables = policy.templateVariables();
        String error = SyntheticPolicies.validationError(template, variables == null ? null : variables.name());
        if (error != null) {
            throw owner.invalidTemplate(policy.templateName(), error);
        }
        return new ACLTemplatedPolicy(template.id(), policy.templateName(), variables, policy.datacenters());
    }
}
