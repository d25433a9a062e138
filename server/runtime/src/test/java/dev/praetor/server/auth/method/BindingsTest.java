package dev.praetor.server.auth.method;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class BindingsTest {

    private static final String NAME_ERROR =
            "Invalid Binding Rule: invalid BindName or BindVars: failed to validate bindType \"service\": ";

    /** The fields of the auth method in the transcript acl-login-jwt.json. */
    private static final Identity BLANK = identity("", "", "", List.of());

    private static final Identity ALICE = identity("Alice", "red", "prod", List.of("ops", "dev"));

    private static Identity identity(String user, String team, String env, List<String> groups) {
        return new Identity(
                "ada",
                "",
                Map.of("value", Map.of("user", user, "team", team, "env", env), "list", Map.of("groups", groups)),
                Map.of("value.user", user, "value.team", team, "value.env", env));
    }

    private static BindingRule rule(String selector, String type, String name) {
        return new BindingRule(selector, type, name, null);
    }

    private static void check(String selector, String type, String name, @Nullable String variable)
            throws MethodException {
        Bindings.check(new BindingRule(selector, type, name, variable), BLANK, new FewTemplates());
    }

    private static Grants grantsFor(BindingRule... rules) throws MethodException {
        return Bindings.of(List.of(rules), ALICE, new FewTemplates());
    }

    @Test
    void grantsTheSameAsTheTranscript() throws MethodException {
        Grants grants = grantsFor(
                rule("value.team == red and ops in list.groups", "service", "svc-${value.user}"),
                rule("", "role", "team-${value.team}"),
                rule("value.env == \"prod\"", "node", "node-${value.user}"));

        assertThat(grants)
                .isEqualTo(new Grants(
                        List.of("svc-alice"), List.of("node-alice"), List.of("team-red"), List.of(), List.of()));
    }

    @Test
    void grantsNothingWhenNoSelectorMatches() throws MethodException {
        assertThat(grantsFor(rule("value.team == blue", "service", "web"), rule("gone == x", "service", "web")))
                .isEqualTo(new Grants(List.of(), List.of(), List.of(), List.of(), List.of()));
    }

    @Test
    void deduplicatesGrants() throws MethodException {
        assertThat(grantsFor(rule("", "policy", "a/b"), rule("", "policy", "a/b"))
                        .policies())
                .containsExactly("a/b");
    }

    @Test
    void fillsTheVariableOfATemplatedPolicy() throws MethodException {
        Grants grants = grantsFor(
                new BindingRule("", "templated-policy", "builtin/service", "s-${value.user}"),
                new BindingRule("", "templated-policy", "builtin/dns", null));

        assertThat(grants.templatedPolicies())
                .containsExactly(
                        new Grants.TemplatedPolicy("builtin/service", "s-alice"),
                        new Grants.TemplatedPolicy("builtin/dns", null));
    }

    @Test
    void oneInvalidNameFailsTheLogin() {
        Identity malformed = identity("a b", "", "", List.of());
        List<BindingRule> rules = List.of(rule("", "service", "web"), rule("", "service", "${value.user}"));

        assertThatThrownBy(() -> Bindings.of(rules, malformed, new FewTemplates()))
                .isInstanceOf(MethodException.class)
                .hasMessage("invalid bind name: \"a b\"");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "value.team == red and ops in list.groups",
                "value.nope == 1",
                "value is empty",
                "x in value",
                "a in list.nope",
                "list.groups is empty",
                "value[\"a-b\"] == x"
            })
    void acceptsSelectorsOnKnownFields(String selector) {
        assertThatCode(() -> check(selector, "service", "web", null)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "value.user.x == 1    | Selector \"value.user.x\" is not valid",
                "value.user is empty  | Invalid match operator \"Is Empty\" for selector \"value.user\"",
                "list.groups == a     | Invalid match operator \"Equal\" for selector \"list.groups\"",
                "user == a            | Selector \"user\" is not valid",
                "serviceaccount.name == x | Selector \"serviceaccount\" is not valid",
                "value == a           | Invalid match operator \"Equal\" for selector \"value\"",
            })
    void rejectsInvalidSelectors(String selector, String reason) {
        assertThatThrownBy(() -> check(selector, "service", "web", null))
                .hasMessage("invalid Binding Rule: Selector is invalid: " + reason);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "x ${           | error interpreting template: parse error at 1:5: expected expression but found end"
                        + " of string",
                "${}            | error interpreting template: parse error at 1:3: expected expression but found \"}\"",
                "${value.user   | error interpreting template: parse error at 1:13: expected \"}\" but found end of"
                        + " string",
                "${value.nope}  | error interpreting template: 1:3: unknown variable accessed: value.nope",
                "${list.groups} | error interpreting template: 1:3: unknown variable accessed: list.groups",
                "$${value.user} | invalid bind name: \"${value.user}\"",
                "$$             | invalid bind name: \"$$\"",
                "A              | invalid bind name: \"A\"",
                "a.b            | invalid bind name: \"a.b\"",
                "-a             | invalid bind name: \"-a\"",
            })
    void rejectsInvalidBindNames(String name, String reason) {
        assertThatThrownBy(() -> check("", "service", name, null)).hasMessage(NAME_ERROR + reason);
    }

    @Test
    void reportsTheLineOfASyntaxError() {
        assertThatThrownBy(() -> check("", "service", "x\n${value.user", null))
                .hasMessageEndingWith("parse error at 2:13: expected \"}\" but found end of string");
    }

    @Test
    void acceptsNamesUpToTheMaximumLength() {
        for (String type : List.of("service", "node", "role")) {
            assertThatCode(() -> check("", type, "x".repeat(256), null)).doesNotThrowAnyException();
            assertThatThrownBy(() -> check("", type, "x".repeat(257), null)).hasMessageContaining("invalid bind name");
        }
        assertThatCode(() -> check("", "policy", "x".repeat(128), null)).doesNotThrowAnyException();
        assertThatThrownBy(() -> check("", "policy", "x".repeat(129), null)).hasMessageContaining("invalid bind name");
    }

    @ParameterizedTest
    @CsvSource({
        "role, A, true", "role, a/b, false", "role, -, true", "policy, a/b, true", "policy, a/b/c, false",
        "policy, /a, false", "policy, builtin/x, false", "policy, a b, false", "node, a_b, true", "node, -, false"
    })
    void validatesNamesPerBindType(String type, String name, boolean valid) {
        if (valid) {
            assertThatCode(() -> check("", type, name, null)).doesNotThrowAnyException();
        } else {
            assertThatThrownBy(() -> check("", type, name, null))
                    .hasMessageEndingWith("\"" + type + "\": invalid bind name: \"" + name + "\"");
        }
    }

    @Test
    void reportsInvalidFields() {
        assertThatThrownBy(() -> check("((", "", "", null)).hasMessageStartingWith("invalid Binding Rule: Selector is");
        assertThatThrownBy(() -> check("", "", "x", "x")).hasMessage("Invalid Binding Rule: no BindType is set");
        assertThatThrownBy(() -> check("", "bogus", "", null)).hasMessage("Invalid Binding Rule: no BindName is set");
        assertThatThrownBy(() -> check("", "bogus", "x", ""))
                .hasMessage("invalid Binding Rule: BindVars cannot be set when bind type is not templated-policy.");
        assertThatThrownBy(() -> check("", "bogus", "x", null))
                .hasMessage("Invalid Binding Rule: invalid BindName or BindVars: "
                        + "invalid Binding Rule: unknown BindType \"bogus\"");
    }

    @Test
    void checksTemplatedPolicies() {
        String error = "Invalid Binding Rule: invalid BindName or BindVars: failed to validate bindType "
                + "\"templated-policy\": ";
        assertThatCode(() -> check("", "templated-policy", "builtin/service", "${value.user}"))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> check("", "templated-policy", "${value.user}", "x"))
                .hasMessage(error + "Bind name for templated-policy bind type does not match existing template name: "
                        + "${value.user}");
        assertThatThrownBy(() -> check("", "templated-policy", "builtin/service", null))
                .hasMessageStartingWith(error + "templated policy failed validation: 1 error occurred:");
        assertThatThrownBy(() -> check("", "templated-policy", "builtin/service", "${value.nope}"))
                .hasMessage(error + "failed to interpret templated policy variables: "
                        + "1:3: unknown variable accessed: value.nope");
    }
}
