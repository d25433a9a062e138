package dev.praetor.server.auth;

import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.rule.AccessExplainer;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.RuleSet;
import dev.praetor.server.route.RpcException;
import dev.praetor.state.acl.Builtin;
import java.time.Instant;
import java.util.List;

/** Makes the rights of tokens from the policies that they name. Rules are parsed once, and tokens with the same rules share one authorizer. Any thread. */
public final class GrantedRights {

    private final boolean allowByDefault;
    private final GrantedRules rules;
    private final CacheBudget.Cache<List<RuleSet>, Authorizer> authorizers;

    /**
     * Makes none yet.
     *
     * @param datacenter whose rights they are; some grants count in named ones only
     * @param allowByDefault whether that is allowed which no rule is about
     */
    public GrantedRights(String datacenter, boolean allowByDefault) {
        this(datacenter, allowByDefault, CacheBudget.ofHeap());
    }

    GrantedRights(String datacenter, boolean allowByDefault, CacheBudget budget) {
        this.allowByDefault = allowByDefault;
        this.rules = new GrantedRules(datacenter, budget);
        this.authorizers = budget.newCache();
    }

    /**
     * The rights of a token.
     *
     * @param lookup finds what it names; what is not found gives no rights
     * @throws RpcException when the rules of a policy cannot be read
     */
    public Rights of(AclLookup lookup, ACLToken token) {
        boolean anonymous = token.accessorId().equals(Builtin.ANONYMOUS_ACCESSOR);
        return new Rights(authorizer(rules.of(lookup, token)), anonymous ? "" : token.accessorId());
    }

    /** Says why a token may do things or not; throws as {@link #of} does. */
    public AccessExplainer explainer(AclLookup lookup, ACLToken token) {
        return new AccessExplainer(rules.named(lookup, token), allowByDefault);
    }

    /** The rights without any rule. */
    public Authorizer byDefault() {
        return allowByDefault ? Authorizer.byDefault() : Authorizer.nothing();
    }

    /** Whether a token counts no longer. */
    public static boolean isExpired(ACLToken token, Instant now) {
        return token.expirationTime() != null && !token.expirationTime().isAfter(now);
    }

    private Authorizer authorizer(List<RuleSet> sets) {
        Authorizer known = authorizers.get(sets);
        if (known != null) {
            return known;
        }
        Authorizer made = Authorizer.of(sets, allowByDefault);
        authorizers.put(sets, made, made.retainedBytes() + (long) Long.BYTES * sets.size());
        return made;
    }
}
