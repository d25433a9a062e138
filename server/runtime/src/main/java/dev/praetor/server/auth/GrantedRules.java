package dev.praetor.server.auth;

import dev.praetor.model.acl.ACLLink;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLPolicyBuilder;
import dev.praetor.model.acl.ACLRole;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.rule.NamedRules;
import dev.praetor.model.acl.rule.RuleSet;
import dev.praetor.model.acl.rule.RulesException;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.auth.ContentHash;
import dev.praetor.protocol.auth.IdentityPolicies;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the rules that apply to a token in one datacenter, from its policies, roles and identities. Thread-safe. */
public final class GrantedRules {

    private final String datacenter;

    /** Keyed by source text, so that equal rules share an instance. */
    private final CacheBudget.Cache<String, RuleSet> parsed;

    GrantedRules(String datacenter, CacheBudget budget) {
        this.datacenter = datacenter;
        this.parsed = budget.newCache();
    }

    /**
     * Returns a token's distinct rule sets.
     *
     * @throws RpcException if a policy's rules cannot be parsed, for example after restoring a corrupt snapshot.
     *     Guessing their intent would be unsafe.
     */
    List<RuleSet> of(AclLookup lookup, ACLToken token) {
        return named(lookup, token).stream().map(NamedRules::rules).distinct().toList();
    }

    /** Returns a token's rules with their policy names. Throws like {@link #of}. */
    List<NamedRules> named(AclLookup lookup, ACLToken token) {
        return collect(lookup, token).values().stream()
                .filter(policy -> appliesLocally(policy.datacenters()))
                .map(policy -> new NamedRules(policy.name(), parse(policy.rules())))
                .toList();
    }

    /** Returns a token's policies by ID, including synthetic policies and those scoped to other datacenters. */
    public static Map<String, ACLPolicy> policies(AclLookup lookup, ACLToken token) {
        Map<String, ACLPolicy> policies = collect(lookup, token);
        policies.replaceAll((id, policy) -> policy.hash() == null ? ContentHash.with(policy) : policy);
        return policies;
    }

    /** Like {@link #policies}, but does not hash synthetic policies, because authorizing a request needs no hashes. */
    private static Map<String, ACLPolicy> collect(AclLookup lookup, ACLToken token) {
        Map<String, ACLPolicy> policies = new LinkedHashMap<>();
        addLinked(lookup, token.policies(), policies);
        IdentityPolicies.of(token)
                .forEach(policy -> policies.merge(policy.id(), policy, GrantedRules::mergeDatacenters));
        for (ACLRole role : roles(lookup, token)) {
            addLinked(lookup, role.policies(), policies);
            IdentityPolicies.of(role)
                    .forEach(policy -> policies.merge(policy.id(), policy, GrantedRules::mergeDatacenters));
        }
        return policies;
    }

    /** The same identity can be granted several times, for different datacenters. Such grants add up. */
    private static ACLPolicy mergeDatacenters(ACLPolicy first, ACLPolicy second) {
        List<String> firstDatacenters = first.datacenters();
        List<String> secondDatacenters = second.datacenters();
        if (firstDatacenters == null || firstDatacenters.isEmpty()) {
            return first;
        }
        if (secondDatacenters == null || secondDatacenters.isEmpty()) {
            return second;
        }
        return ACLPolicyBuilder.from(first)
                .datacenters(Stream.concat(firstDatacenters.stream(), secondDatacenters.stream())
                        .distinct()
                        .toList())
                .build();
    }

    /** Returns the token's roles, skipping dangling links. */
    public static List<ACLRole> roles(AclLookup lookup, ACLToken token) {
        List<ACLRole> roles = new ArrayList<>();
        for (ACLLink link : token.roles() == null ? List.<ACLLink>of() : token.roles()) {
            ACLRole role = lookup.role(link.id());
            if (role != null) {
                roles.add(role);
            }
        }
        return roles;
    }

    private static void addLinked(AclLookup lookup, @Nullable List<ACLLink> links, Map<String, ACLPolicy> policies) {
        for (ACLLink link : links == null ? List.<ACLLink>of() : links) {
            ACLPolicy policy = lookup.policy(link.id());
            if (policy != null) {
                policies.put(policy.id(), policy);
            }
        }
    }

    private boolean appliesLocally(@Nullable List<String> datacenters) {
        return datacenters == null || datacenters.isEmpty() || datacenters.contains(datacenter);
    }

    private RuleSet parse(String rules) {
        RuleSet cached = parsed.get(rules);
        if (cached != null) {
            return cached;
        }
        RuleSet ruleSet;
        try {
            ruleSet = RuleSet.parseStored(rules);
        } catch (RulesException invalid) {
            throw new RpcException(String.valueOf(invalid.getMessage()));
        }
        parsed.put(rules, ruleSet, 2L * rules.length() + ruleSet.retainedBytes());
        return ruleSet;
    }
}
