package dev.praetor.model.acl.rule;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Replaces <em>weak</em> rules, which grant access with a level that is not in lowercase, such as {@code "WRITE"}.
 *
 * <p>Consul honors a weak rule only if it is the first rule for its name and no other is in lowercase. A weak service
 * rule also denies the service's intentions, unless they have a level of their own. Treating the level as lowercase
 * would therefore allow requests that Consul denies. Where Consul's result depends on the order of the rules, this class
 * picks the lowest level. Pure.
 */
final class WeakRules {
    private static final Rivals NONE = new Rivals(0, null, Level.WRITE);

    private record Target(Resource resource, boolean isPrefix, String name) {
        static Target of(Resource resource, Rule rule) {
            return new Target(resource, rule.isPrefix(), rule.name());
        }
    }

    /**
     * The rules for one target.
     *
     * @param strong the merged level of those that are not weak, or null if all are
     */
    private record Rivals(int count, @Nullable Level strong, Level lowestWeak) {
        Rivals with(Rule rule) {
            Level level = rule.level();
            return rule.isWeak()
                    ? new Rivals(count + 1, strong, lower(lowestWeak, level))
                    : new Rivals(count + 1, strong == null ? level : strong.mergedWith(level), lowestWeak);
        }
    }

    private final Map<Target, Rivals> targets = new HashMap<>();

    private WeakRules(List<RuleSet> policies) {
        for (RuleSet policy : policies) {
            for (Rule rule : policy.rules()) {
                targets.put(
                        Target.of(rule.resource(), rule),
                        rivals(rule.resource(), rule).with(rule));
            }
        }
    }

    /** Returns the policies of one token in the same order, with ordinary rules in place of the weak ones. */
    static List<RuleSet> resolve(List<RuleSet> policies) {
        if (policies.stream().noneMatch(RuleSet::hasMixedCaseLevel)) {
            return policies;
        }
        return policies.stream().map(new WeakRules(policies)::rewrite).toList();
    }

    private RuleSet rewrite(RuleSet policy) {
        List<Rule> rules = new ArrayList<>();
        for (Rule rule : policy.rules()) {
            if (!rule.isWeak()) {
                rules.add(rule);
            } else if (rivals(rule.resource(), rule).strong() == null) {
                rules.add(new Rule(rule.resource(), rule.isPrefix(), rule.name(), level(rule), false));
                if (rule.resource() == Resource.SERVICE
                        && rivals(Resource.INTENTION, rule).count() == 0) {
                    rules.add(new Rule(Resource.INTENTION, rule.isPrefix(), rule.name(), Level.DENY, false));
                }
            }
        }
        return new RuleSet(rules, policy.warnings(), policy.ignoredRestriction(), false);
    }

    /** Returns the level of a target that has only weak rules. */
    private Level level(Rule rule) {
        Rivals own = rivals(rule.resource(), rule);
        Rivals services = rivals(Resource.SERVICE, rule);
        if (rule.resource() != Resource.INTENTION || services.count() == own.count()) {
            return own.lowestWeak();
        }
        // A service rule without a level for intentions may come first, and then the derived level applies.
        return services.strong() == null || services.strong() == Level.DENY ? Level.DENY : Level.READ;
    }

    private Rivals rivals(Resource resource, Rule rule) {
        return targets.getOrDefault(Target.of(resource, rule), NONE);
    }

    private static Level lower(Level one, Level other) {
        return one.compareTo(other) <= 0 ? one : other;
    }
}
