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

    private static final String ALLOWED =
            " has an invalid name. Only lowercase alphanumeric characters, '-' and '_' are" + " allowed";

    @Nullable
    List<ACLServiceIdentity> services(@Nullable List<ACLServiceIdentity> identities) {
        if (identities == null) {
            return null;
        }
        Map<String, TreeSet<String>> datacenters = new LinkedHashMap<>();
        TreeSet<String> everywhere = new TreeSet<>();
        for (ACLServiceIdentity identity : identities) {
            String name = identity.serviceName();
            boolean bounded =
                    identity.datacenters() != null && !identity.datacenters().isEmpty();
            if (name.isEmpty()) {
                throw new RpcException("Service identity is missing the service name field on this " + owner);
            }
            if (local && bounded) {
                throw new RpcException("Service identity " + GoQuote.quote(name)
                        + " cannot specify a list of datacenters on a local token");
            }
            if (!SyntheticPolicies.isIdentityName(name)) {
                throw new RpcException("Service identity " + GoQuote.quote(name) + ALLOWED);
            }
            TreeSet<String> known = datacenters.computeIfAbsent(name, _ -> new TreeSet<>());
            if (bounded) {
                known.addAll(identity.datacenters());
            } else {
                everywhere.add(name);
            }
        }
        List<ACLServiceIdentity> joined = new ArrayList<>();
        datacenters.forEach((name, known) ->
                joined.add(new ACLServiceIdentity(name, everywhere.contains(name) ? null : List.copyOf(known))));
        return List.copyOf(joined);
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
                throw new RpcException("Node identity" + ALLOWED);
            }
        }
        return identities.stream().distinct().toList();
    }

    @Nullable
    List<ACLTemplatedPolicy> templated(@Nullable List<ACLTemplatedPolicy> uses) {
        return uses == null
                ? null
                : uses.stream().map(this::prepared).distinct().toList();
    }

    private ACLTemplatedPolicy prepared(ACLTemplatedPolicy use) {
        if (use.templateName().isEmpty()) {
            throw new RpcException("templated policy is missing the template name field on this " + owner);
        }
        PolicyTemplate template = PolicyTemplate.of(use.templateName());
        if (template == null) {
            throw owner.unknownTemplate(use.templateName());
        }
        ACLTemplatedPolicyVariables variables = use.templateVariables();
        String error = SyntheticPolicies.error(template, variables == null ? null : variables.name());
        if (error != null) {
            throw owner.invalidTemplate(use.templateName(), error);
        }
        return new ACLTemplatedPolicy(template.id(), use.templateName(), variables, use.datacenters());
    }
}
