package dev.praetor.server.auth;

import dev.praetor.model.acl.ACLLink;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLPolicyBuilder;
import dev.praetor.model.acl.ACLRole;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.rule.NamedRules;
import dev.praetor.model.acl.rule.RuleSet;
import dev.praetor.model.acl.rule.RulesException;
import dev.praetor.server.route.RpcException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gathers the rules that count for a token in one datacenter: of its policies, of its roles, and those that identities stand for. Any thread. */
public final class GrantedRules {

    private final String datacenter;

    /** By their text, so that equal rules are the same object. */
    private final CacheBudget.Cache<String, RuleSet> parsed;

    GrantedRules(String datacenter, CacheBudget budget) {
        this.datacenter = datacenter;
        this.parsed = budget.newCache();
    }

    /**
     * The rules of a token, each set once.
     *
     * @throws RpcException when the rules of a policy cannot be read, as those from a damaged archive: nobody may guess what they were to allow
     */
    List<RuleSet> of(AclLookup lookup, ACLToken token) {
        return named(lookup, token).stream().map(NamedRules::rules).distinct().toList();
    }

    /** The rules of a token by the names of their policies; throws as {@link #of} does. */
    List<NamedRules> named(AclLookup lookup, ACLToken token) {
        return gathered(lookup, token).values().stream()
                .filter(policy -> counts(policy.datacenters()))
                .map(policy -> new NamedRules(policy.name(), parse(policy.rules())))
                .toList();
    }

    /** The policies of a token by their IDs, wherever they count; those that identities stand for are among them. */
    public static Map<String, ACLPolicy> policies(AclLookup lookup, ACLToken token) {
        Map<String, ACLPolicy> policies = gathered(lookup, token);
        policies.replaceAll((id, policy) -> policy.hash() == null ? ContentHash.with(policy) : policy);
        return policies;
    }

    /** The same, of which those of identities have no hash: rules are looked up for each request, and hashes are for who reads policies. */
    private static Map<String, ACLPolicy> gathered(AclLookup lookup, ACLToken token) {
        Map<String, ACLPolicy> policies = new LinkedHashMap<>();
        addLinked(lookup, token.policies(), policies);
        IdentityPolicies.of(token).forEach(policy -> policies.merge(policy.id(), policy, GrantedRules::inBoth));
        for (ACLRole role : roles(lookup, token)) {
            addLinked(lookup, role.policies(), policies);
            IdentityPolicies.of(role).forEach(policy -> policies.merge(policy.id(), policy, GrantedRules::inBoth));
        }
        return policies;
    }

    /** The same identity can be granted several times, for different datacenters. Such grants add up. */
    private static ACLPolicy inBoth(ACLPolicy first, ACLPolicy second) {
        List<String> some = first.datacenters();
        List<String> others = second.datacenters();
        if (some == null || some.isEmpty()) {
            return first;
        }
        if (others == null || others.isEmpty()) {
            return second;
        }
        return ACLPolicyBuilder.from(first)
                .datacenters(
                        Stream.concat(some.stream(), others.stream()).distinct().toList())
                .build();
    }

    /** The roles of a token that exist. */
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

    private boolean counts(@Nullable List<String> datacenters) {
        return datacenters == null || datacenters.isEmpty() || datacenters.contains(datacenter);
    }

    private RuleSet parse(String rules) {
        RuleSet known = parsed.get(rules);
        if (known != null) {
            return known;
        }
        RuleSet read;
        try {
            read = RuleSet.parse(rules);
        } catch (RulesException damaged) {
            throw new RpcException(String.valueOf(damaged.getMessage()));
        }
        parsed.put(rules, read, 2L * rules.length() + read.retainedBytes());
        return read;
    }
}
