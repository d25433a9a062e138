package dev.praetor.model.acl.rule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Unreasonably large policies and tokens are parsed or rejected. These tests would not finish with superlinear cost.
 */
class RulesLimitsTest {

    private static final int MEGABYTE = 1 << 20;

    @Test
    void readsAMegabyteOfRules() throws RulesException {
        StringBuilder text = new StringBuilder();
        for (int number = 0; text.length() < MEGABYTE; number++) {
            text.append("key \"k").append(number).append("\" { policy = \"read\" }\n");
        }
        Authorizer authorizer = Authorizer.of(List.of(RuleSet.parse(text.toString())), false);
        assertThat(authorizer.allows(Resource.KEY, Access.READ, "k30000")).isTrue();
        assertThat(authorizer.allows(Resource.KEY, Access.READ, "k30000x")).isFalse();
    }

    @Test
    void readsDeeplyNestedPrefixes() throws RulesException {
        StringBuilder text = new StringBuilder();
        StringBuilder name = new StringBuilder();
        while (text.length() < MEGABYTE) {
            name.append('a');
            text.append("key_prefix \"").append(name).append("\" { policy = \"");
            text.append(name.length() % 2 == 0 ? "read" : "write").append("\" }\n");
        }
        Authorizer authorizer = Authorizer.of(List.of(RuleSet.parse(text.toString())), false);
        assertThat(authorizer.allows(Resource.KEY, Access.WRITE, "a".repeat(1_001)))
                .isTrue();
        assertThat(authorizer.allows(Resource.KEY, Access.WRITE, "a".repeat(1_000)))
                .isFalse();
    }

    @Test
    void readsANameOfAMegabyte() throws RulesException {
        String name = "n".repeat(MEGABYTE);
        RuleSet rules = RuleSet.parse("node \"" + name + "\" { policy = \"read\" }");
        Authorizer authorizer = Authorizer.of(List.of(rules), false);
        assertThat(authorizer.allows(Resource.NODE, Access.READ, name)).isTrue();
        assertThat(authorizer.allows(Resource.NODE, Access.READ, name + "n")).isFalse();
    }

    @Test
    void combinesTenThousandPolicies() throws RulesException {
        List<RuleSet> policies = new ArrayList<>();
        for (int number = 0; number < 10_000; number++) {
            policies.add(RuleSet.parse(SyntheticPolicies.rules(PolicyTemplate.SERVICE, "s" + number)));
        }
        Authorizer authorizer = Authorizer.of(policies, false);
        assertThat(authorizer.allows(Resource.SERVICE, Access.WRITE, "s9999-sidecar-proxy"))
                .isTrue();
        assertThat(authorizer.allows(Resource.SERVICE, Access.WRITE, "s10000")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a {", "a = [", "{\"a\":", "a = [{ a = ", "\"a\" "})
    void rejectsDeepNesting(String level) {
        assertThatExceptionOfType(RulesException.class)
                .isThrownBy(() -> RuleSet.parse(level.repeat(MEGABYTE / level.length())));
    }
}
