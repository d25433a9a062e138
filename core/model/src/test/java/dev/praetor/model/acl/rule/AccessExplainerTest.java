package dev.praetor.model.acl.rule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that explanations agree with the authorizer on random policies. Set the seed with {@code -Dpraetor.seed=N}.
 */
class AccessExplainerTest {

    private final long seed = Seed.VALUE;

    private static Authorizer authorizer(List<NamedRules> policies, String extraRules, boolean allowByDefault)
            throws RulesException {
        RuleSet added = RuleSet.parse(extraRules);
        return Authorizer.of(
                Stream.concat(policies.stream().map(NamedRules::rules), Stream.of(added))
                        .toList(),
                allowByDefault);
    }

    private static List<AccessCheck> requests() {
        List<AccessCheck> requests = new ArrayList<>();
        for (Resource resource : Resource.values()) {
            for (Access access : Access.values()) {
                if (access != Access.LIST || resource == Resource.KEY) {
                    for (String name : List.of("", "a", "aé", "aa", "aaz", "é", "*")) {
                        requests.add(new AccessCheck(resource, access, name, false));
                    }
                }
            }
        }
        for (String name : List.of("", "a", "aé")) {
            requests.add(new AccessCheck(Resource.KEY, Access.WRITE, name, true));
            requests.add(new AccessCheck(Resource.KEY, Access.READ, name, true));
        }
        return requests;
    }

    @Test
    @Tag("slow")
    void decidingRuleMatchesAuthorizerAndMissingRuleGrantsAccess() throws RulesException {
        Random random = new Random(seed);
        for (int round = 0; round < 100; round++) {
            NaiveAuthorizer naive = NaiveAuthorizer.random(random);
            List<NamedRules> policies = new ArrayList<>();
            for (String text : naive.ruleSources()) {
                policies.add(new NamedRules("policy-" + policies.size(), RuleSet.parse(text)));
            }
            AccessExplainer explainer = new AccessExplainer(policies, naive.allowByDefault());
            Authorizer authorizer = authorizer(policies, "", naive.allowByDefault());
            for (AccessCheck request : requests()) {
                AccessExplanation explanation = explainer.explain(request);
                String description =
                        "seed %d round %d: %s with %s: %s".formatted(seed, round, request, naive, explanation);
                boolean allowed = request.isAllowedBy(authorizer);
                assertThat(explanation.allowed()).as(description).isEqualTo(allowed);
                assertThat(explanation.policy().isEmpty())
                        .as(description)
                        .isEqualTo(explanation.rule().isEmpty());
                boolean byDefault = explanation.rule().isEmpty() ? naive.allowByDefault() : !allowed;
                assertThat(request.isAllowedBy(authorizer(List.of(), explanation.rule(), byDefault)))
                        .as(description)
                        .isEqualTo(allowed);
                Authorizer extended = authorizer(policies, explanation.missing(), naive.allowByDefault());
                assertThat(authorizer.isWithin(extended)).as(description).isTrue();
                assertThat(request.isAllowedBy(extended))
                        .as(description)
                        .isEqualTo(allowed || !explanation.missing().isEmpty());
            }
        }
    }

    private static AccessExplanation explain(String rules, Resource resource, Access access, String name)
            throws RulesException {
        return new AccessExplainer(List.of(new NamedRules("ops", RuleSet.parse(rules))), false)
                .explain(new AccessCheck(resource, access, name, false));
    }

    @Test
    void formatsRulesInPolicySyntax() throws RulesException {
        String rules = "key_prefix \"app/\" { policy = \"read\" }";
        assertThat(explain(rules, Resource.KEY, Access.WRITE, "app/x"))
                .isEqualTo(new AccessExplanation(false, "ops", rules, "read", "key \"app/x\" { policy = \"write\" }"));
        assertThat(explain(rules, Resource.KEY, Access.WRITE, "app/").missing())
                .isEqualTo("key_prefix \"app/\" { policy = \"write\" }");
        assertThat(explain(rules, Resource.OPERATOR, Access.READ, "").missing()).isEqualTo("operator = \"read\"");
        assertThat(explain("", Resource.INTENTION, Access.WRITE, "web").missing())
                .isEqualTo("service \"web\" { policy = \"read\" intentions = \"write\" }");
    }

    @Test
    void suggestsNoRuleAgainstAnExactDeny() throws RulesException {
        assertThat(explain("key \"app/x\" { policy = \"deny\" }", Resource.KEY, Access.READ, "app/x")
                        .missing())
                .isEmpty();
        assertThat(explain("key_prefix \"app/\" { policy = \"deny\" }", Resource.KEY, Access.READ, "app/x")
                        .missing())
                .isEqualTo("key \"app/x\" { policy = \"read\" }");
    }
}
