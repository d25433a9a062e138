package dev.praetor.model.acl.rule;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Explains which rule in a set of policies decides an access check, and which rule is missing. Decisions match those of
 * the {@link Authorizer} for the same policies. Immutable.
 */
public final class AccessExplainer {

    private static final String ALL = "*";

    private final List<NamedRules> policies;

    /** The rules of each policy, without weak ones. */
    private final List<RuleSet> resolved;

    private final boolean allowByDefault;
    private final Authorizer authorizer;

    /**
     * Creates an explainer for the combined policies.
     *
     * @param allowByDefault see {@link Authorizer#of}
     */
    public AccessExplainer(List<NamedRules> policies, boolean allowByDefault) {
        this.policies = List.copyOf(policies);
        this.resolved =
                WeakRules.resolve(policies.stream().map(NamedRules::rules).toList());
        this.allowByDefault = allowByDefault;
        this.authorizer = authorizerWith(null);
    }

    /** Returns an authorizer for the policies plus an optional extra rule set. */
    private Authorizer authorizerWith(@Nullable RuleSet extraRules) {
        return Authorizer.of(
                Stream.concat(policies.stream().map(NamedRules::rules), Stream.ofNullable(extraRules))
                        .toList(),
                allowByDefault);
    }

    /** The target of a rule. Only one rule applies per target. */
    private record Subject(boolean isPrefix, String name) {

        static Subject of(Rule rule) {
            return new Subject(rule.isPrefix(), rule.name());
        }

        boolean covers(String other) {
            return isPrefix ? other.startsWith(name) : other.equals(name);
        }
    }

    /**
     * An effective rule.
     *
     * @param level the level it grants; for intentions, possibly derived from a service rule
     */
    private record EffectiveRule(NamedRules policy, Rule rule, Level level) {

        /** Picks between two rules for the same target: deny wins, otherwise the higher level. */
        EffectiveRule orStronger(EffectiveRule other) {
            return level.mergedWith(other.level) == level ? this : other;
        }

        Subject subject() {
            return Subject.of(rule);
        }
    }

    public AccessExplanation explain(AccessCheck check) {
        boolean allowed = check.isAllowedBy(authorizer);
        EffectiveRule found = decidingRule(check, allowed);
        String missing = allowed ? "" : missingRule(check);
        return found == null
                ? new AccessExplanation(allowed, "", "", "", missing)
                : new AccessExplanation(
                        allowed,
                        found.policy().policy(),
                        RuleText.of(found.rule(), found.policy().rules()),
                        found.level().text(),
                        missing);
    }

    /** Returns the deciding rule, or {@code null} if no rule matches the name. */
    private @Nullable EffectiveRule decidingRule(AccessCheck check, boolean allowed) {
        Collection<EffectiveRule> resourceRules = rulesFor(check.resource());
        boolean inheritsOperator =
                resourceRules.isEmpty() && (check.resource() == Resource.MESH || check.resource() == Resource.PEERING);
        Collection<EffectiveRule> all = inheritsOperator ? rulesFor(Resource.OPERATOR) : resourceRules;
        boolean wildcard =
                check.resource() == Resource.INTENTION && check.name().equals(ALL);
        if (!wildcard && !check.tree()) {
            return nearest(all.stream(), check.name());
        }
        String prefix = wildcard ? "" : check.name();
        // Reading needs access to just one name. Writing needs all names, so one denial is enough to deny it.
        boolean oneIsEnough = allowed == (check.access() == Access.READ);
        return all.stream()
                .filter(each -> oneIsEnough
                        && each.rule().name().startsWith(prefix)
                        && check.access().isGrantedBy(each.level()) == allowed)
                .findFirst()
                .orElseGet(() -> nearest(all.stream().filter(each -> each.rule().isPrefix()), prefix));
    }

    /** Returns the exact rule for the name, or else the longest prefix rule. */
    private static @Nullable EffectiveRule nearest(Stream<EffectiveRule> all, String name) {
        return all.filter(each -> each.subject().covers(name))
                .max(Comparator.comparing((EffectiveRule each) -> !each.rule().isPrefix())
                        .thenComparingInt(each -> each.rule().name().length()))
                .orElse(null);
    }

    /** Returns the effective rules for a resource. */
    private Collection<EffectiveRule> rulesFor(Resource resource) {
        Map<Subject, EffectiveRule> found = new LinkedHashMap<>();
        for (int position = 0; position < policies.size(); position++) {
            NamedRules policy = policies.get(position);
            for (Rule rule : resolved.get(position).rules()) {
                if (rule.resource() == resource) {
                    found.merge(
                            Subject.of(rule), new EffectiveRule(policy, rule, rule.level()), EffectiveRule::orStronger);
                }
            }
        }
        if (resource == Resource.INTENTION) {
            // A service rule also covers the service's intentions unless they have their own rule.
            for (EffectiveRule service : rulesFor(Resource.SERVICE)) {
                Level level = service.level() == Level.DENY ? Level.DENY : Level.READ;
                found.putIfAbsent(service.subject(), new EffectiveRule(service.policy(), service.rule(), level));
            }
        }
        return found.values();
    }

    /** A more specific rule overrides the others, so a candidate can also revoke a permission. */
    private String missingRule(AccessCheck check) {
        for (String candidate : RuleText.candidates(check)) {
            try {
                Authorizer extended = authorizerWith(RuleSet.parse(candidate));
                if (check.isAllowedBy(extended) && authorizer.isWithin(extended)) {
                    return candidate;
                }
            } catch (RulesException unwritable) {
                // The name cannot be expressed in a rule.
            }
        }
        return "";
    }
}
