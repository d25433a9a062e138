package dev.praetor.server.auth;

import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.rule.AccessExplainer;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.RuleSet;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.protocol.auth.TokenSummary;
import dev.praetor.state.acl.Builtin;
import java.time.Instant;
import java.util.List;

/**
 * Computes a token's permissions from its policies. Rules are parsed once, and tokens with the same rules share an
 * authorizer. Thread-safe.
 */
public final class PermissionsFactory {

    private final boolean allowByDefault;
    private final GrantedRules rules;
    private final CacheBudget.Cache<List<RuleSet>, Authorizer> authorizers;

    /**
     * @param datacenter the datacenter to evaluate for, because grants can be scoped to datacenters
     * @param allowByDefault whether access is allowed when no rule matches
     */
    public PermissionsFactory(String datacenter, boolean allowByDefault) {
        this(datacenter, allowByDefault, CacheBudget.ofHeap());
    }

    PermissionsFactory(String datacenter, boolean allowByDefault, CacheBudget budget) {
        this.allowByDefault = allowByDefault;
        this.rules = new GrantedRules(datacenter, budget);
        this.authorizers = budget.newCache();
    }

    /**
     * Returns the permissions of a token.
     *
     * @param lookup resolves the token's links; a dangling link grants nothing
     * @throws RpcException if a policy's rules cannot be parsed
     */
    public Permissions of(AclLookup lookup, ACLToken token) {
        boolean anonymous = token.accessorId().equals(Builtin.ANONYMOUS_ACCESSOR);
        return new Permissions(
                authorizer(rules.of(lookup, token)),
                anonymous ? "" : token.accessorId(),
                false,
                TokenSummary.of(token));
    }

    /** Returns an explainer for the token's access decisions. Throws like {@link #of}. */
    public AccessExplainer explainer(AclLookup lookup, ACLToken token) {
        return new AccessExplainer(rules.named(lookup, token), allowByDefault);
    }

    /** Returns the authorizer for the default policy. */
    public Authorizer defaultAuthorizer() {
        return allowByDefault ? Authorizer.byDefault() : Authorizer.nothing();
    }

    public static boolean isExpired(ACLToken token, Instant now) {
        return token.expirationTime() != null && !token.expirationTime().isAfter(now);
    }

    private Authorizer authorizer(List<RuleSet> sets) {
        Authorizer cached = authorizers.get(sets);
        if (cached != null) {
            return cached;
        }
        Authorizer created = Authorizer.of(sets, allowByDefault);
        authorizers.put(sets, created, created.retainedBytes() + (long) Long.BYTES * sets.size());
        return created;
    }
}
