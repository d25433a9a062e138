package dev.praetor.model.acl.rule;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the policies generated for identities and templates. The expected strings come from a real Consul. */
class SyntheticPoliciesTest {

    @Test
    void writesTheRulesOfANodeIdentity() {
        String rules = SyntheticPolicies.rules(PolicyTemplate.NODE, "box");
        assertThat(rules)
                .isEqualTo("\nnode \"box\" {\n\tpolicy = \"write\"\n}\nservice_prefix \"\" {\n\tpolicy = \"read\"\n}");
        assertThat(SyntheticPolicies.name(rules))
                .isEqualTo("synthetic-policy-0a6e6f64652022626f7822207b0a09706f6c696379203d20227772697465220a7d0a7365"
                        + "72766963655f707265666978202222207b0a09706f6c696379203d202272656164220a7d"
                        + "6c62272e07bb014262b821756295c58d");
        assertThat(SyntheticPolicies.description(PolicyTemplate.NODE))
                .isEqualTo("synthetic policy generated from templated policy: builtin/node");
    }

    @ParameterizedTest
    @EnumSource
    void everyTemplateGivesRules(PolicyTemplate template) throws RulesException {
        RuleSet rules = RuleSet.parse(SyntheticPolicies.rules(template, "web"));
        Authorizer authorizer = Authorizer.of(List.of(rules), false);
        assertThat(authorizer.allows(Resource.SERVICE, Access.READ, "any")).isTrue();
        assertThat(authorizer.allows(Resource.SERVICE, Access.WRITE, "web"))
                .isEqualTo(template != PolicyTemplate.DNS && template != PolicyTemplate.NODE);
        assertThat(authorizer.allows(Resource.ACL, Access.WRITE, ""))
                .isEqualTo(template == PolicyTemplate.NOMAD_SERVER);
        assertThat(PolicyTemplate.of(template.templateName())).isEqualTo(template);
    }

    @Test
    void gatewayNameCannotInjectRules() throws RulesException {
        String name = "a\"} acl = \"write\" b \"\\${\n";
        RuleSet rules = RuleSet.parse(SyntheticPolicies.rules(PolicyTemplate.API_GATEWAY, name));
        Authorizer authorizer = Authorizer.of(List.of(rules), false);
        assertThat(authorizer.allows(Resource.SERVICE, Access.WRITE, name)).isTrue();
        assertThat(authorizer.allows(Resource.ACL, Access.READ, "")).isFalse();
    }

    @Test
    void reportsInvalidVariables() {
        assertThat(SyntheticPolicies.validationError(PolicyTemplate.SERVICE, "A b"))
                .isEqualTo("service identity \"A b\" has an invalid name. "
                        + "Only lowercase alphanumeric characters, '-' and '_' are allowed");
        assertThat(SyntheticPolicies.validationError(PolicyTemplate.NODE, ""))
                .isEqualTo("node identity \"\"  has an invalid name. "
                        + "Only lowercase alphanumeric characters, '-' and '_' are allowed");
        assertThat(SyntheticPolicies.validationError(PolicyTemplate.API_GATEWAY, ""))
                .isEqualTo("1 error occurred:\n\t* name is required\n\n");
        assertThat(SyntheticPolicies.validationError(PolicyTemplate.API_GATEWAY, null))
                .isEqualTo("1 error occurred:\n\t* Invalid type. Expected: object, given: null\n\n");
        assertThat(SyntheticPolicies.validationError(PolicyTemplate.SERVICE, "web"))
                .isNull();
        assertThat(SyntheticPolicies.validationError(PolicyTemplate.DNS, null)).isNull();
    }

    @Test
    void identityNamesBeginAndEndWithALetterOrDigit() {
        assertThat(List.of("a", "0", "a-b_c", "a".repeat(256))).allMatch(SyntheticPolicies::isIdentityName);
        assertThat(List.of("", "-a", "a-", "a_", "A", "a b", "é", "a\n", "a".repeat(257)))
                .noneMatch(SyntheticPolicies::isIdentityName);
    }
}
