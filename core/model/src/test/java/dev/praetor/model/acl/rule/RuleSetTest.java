package dev.praetor.model.acl.rule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests rule parsing (semantics.md 11.1). Inputs and messages were checked against a real Consul. */
class RuleSetTest {

    private static String parseError(String rules) {
        return catchThrowableOfType(RulesException.class, () -> RuleSet.parse(rules))
                .message();
    }

    private static Authorizer authorizer(String rules) throws RulesException {
        return Authorizer.of(List.of(RuleSet.parse(rules)), false);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "   ",
                "bogus \"x\" { policy = \"read\" }",
                "key \"x\" { policy = \"list\" }",
                "node_prefix \"\" { policy = \"write\" extra = 1 }",
                "session \"s\" { policy = \"deny\" }\nsession \"s\" { policy = \"read\" }",
                "query \"q\" { policy = \"write\" }\n# comment\n// other",
                "mesh = \"write\"",
                "peering = \"read\"",
                "identity \"x\" { policy = \"bogus\" }",
                "namespace \"x\" { policy = \"read\" }",
                "partition \"x\" { policy = \"read\" }",
                "service_prefix \"\" { policy = \"deny\" intentions = \"deny\" }",
                "key \"k\" { policy = \"write\" sentinel { code = \"main = rule { true }\" } }",
                "policy = \"read\"",
                "acl = \"read\"\noperator = \"deny\"\nmesh = \"read\"",
                "acl = \"\"",
                "{}",
                "key = []",
            })
    void accepts(String rules) throws RulesException {
        RuleSet.parse(rules);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        acl = "list" | Invalid acl policy: "list"
        operator = "maybe" | Invalid operator policy: "maybe"
        acl = 5 | Invalid acl policy: "5"
        agent "a" { policy = "x" } | Invalid agent policy: &acl.AgentRule{Node:"a", Policy:"x"}
        agent_prefix "a" { policy = "x" } | Invalid agent_prefix policy: &acl.AgentRule{Node:"a", Policy:"x"}
        key "x" { } | Invalid key policy: &acl.KeyRule{Prefix:"x", Policy:"", EnterpriseRule:acl.EnterpriseRule{}}
        key "\\n\\"" { } | Invalid key policy: &acl.KeyRule{Prefix:"\\n\\"", Policy:"", EnterpriseRule:acl.EnterpriseRule{}}
        key "x" "y" { policy = "read" } | Invalid key policy: &acl.KeyRule{Prefix:"x", Policy:"", EnterpriseRule:acl.EnterpriseRule{}}
        {"key":{"a":{"policy":"nope"}}} | Invalid key policy: &acl.KeyRule{Prefix:"a", Policy:"nope", EnterpriseRule:acl.EnterpriseRule{}}
        node "n" { policy = "list" } | Invalid node policy: &acl.NodeRule{Name:"n", Policy:"list", EnterpriseRule:acl.EnterpriseRule{}}
        service "x" { policy = "list" } | Invalid service policy: &acl.ServiceRule{Name:"x", Policy:"list", Intentions:"", EnterpriseRule:acl.EnterpriseRule{}}
        service "web" { intentions = "write" } | Invalid service policy: &acl.ServiceRule{Name:"web", Policy:"", Intentions:"write", EnterpriseRule:acl.EnterpriseRule{}}
        service "a" { policy = "read" intentions = "x" } | Invalid service intentions policy: &acl.ServiceRule{Name:"a", Policy:"read", Intentions:"x", EnterpriseRule:acl.EnterpriseRule{}}
        session_prefix "x" { policy = "bogus" } | Invalid session_prefix policy: &acl.SessionRule{Node:"x", Policy:"bogus"}
        event "e" { policy = 3 } | Invalid event policy: &acl.EventRule{Event:"e", Policy:"3"}
        query_prefix "x" { policy = "bogus" } | Invalid query_prefix policy: &acl.PreparedQueryRule{Prefix:"x", Policy:"bogus"}
        """)
    void rejectsInvalidLevels(String rules, String message) {
        assertThat(parseError(rules)).isEqualTo(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        key_prefix "" { policy = "read" | At 1:33: object expected closing RBRACE got: EOF
        key "x" "read" | At 1:15: key 'key "x" "read"' expected start of object ('{') or assignment ('=')
        agent_prefix "" = "read" | At 1:17: nested object expected: LBRACE got: ASSIGN
        acl = true | root.acl: unknown type for string *ast.LiteralType
        acl { } | root.acl: unknown type for string *ast.ObjectList
        key "x" { policy = ["read"] } | root.key.x.policy: unknown type for string *ast.ListType
        key = "x" | root.key: unknown slice type: *ast.LiteralType
        """)
    void rejectsMalformedRules(String rules, String message) {
        assertThat(parseError(rules)).isEqualTo("Failed to parse ACL rules: " + message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        keyring = "write" keyring = "read" | "keyring" at 1:19
        key "x" { policy = "read" policy = "write" } | "policy" at 1:27
        "policy" = 1 "policy" = 2 | "\\"policy\\"" at 1:14
        é = "éé" a = 1 a = 2 | "a" at 1:16
        foo = [{ a = 1, a = 2 }] | "a" at 1:17
        a = "${"x = 1"}\\"" /* a = 2 */ a = 3 | "a" at 1:32
        """)
    void rejectsRepeatedArguments(String rules, String argument) {
        assertThat(parseError(rules))
                .isEqualTo("Failed to parse ACL rules: The argument " + argument
                        + " was already set. Each argument can only be defined once");
    }

    @Test
    void countsLinesUpToTheRepeatedArgument() {
        assertThat(parseError("a = <<-E\r\nb = 1\r\nE\r\n E\r\nb = 2 # a = 1\r\n  a = 3"))
                .contains("\"a\" at 6:3 ");
    }

    @Test
    void blocksMayRepeatTheKeysOfOthers() throws RulesException {
        RuleSet.parse("a { b = 1 } a { b = 2 } b = 3 c = [{ b = 1 }, { b = 2 }]");
    }

    /** Errors are reported in Consul's validation order, not in source order. */
    @Test
    void reportsTheFirstError() {
        assertThat(parseError("service \"a\" { policy = \"x\" } node \"b\" { policy = \"x\" }"))
                .startsWith("Invalid node policy");
        assertThat(parseError("agent \"a\" { policy = \"x\" } acl = \"x\"")).startsWith("Invalid acl policy");
        assertThat(parseError("peering = \"x\" keyring = \"x\"")).startsWith("Invalid keyring policy");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "key \"x\" { policy = \"read\" }",
                "key x { policy = \"read\" }",
                "KEY \"x\" { Policy = \"READ\" }",
                "key = { \"x\" = { policy = \"read\" } }",
                "key { x { policy = \"read\" } }",
                "{\"key\": {\"x\": {\"policy\": \"read\"}}}",
                "{\"key\": [{\"x\": {\"policy\": \"read\"}}]}",
                "{\"key\": {\"x\": [{\"policy\": \"read\"}]}}",
            })
    void parsesEquivalentSyntaxesAlike(String rules) throws RulesException {
        assertThat(authorizer(rules)).isEqualTo(authorizer("key \"x\" { policy = \"read\" }"));
    }

    @Test
    void unnamedBlockTakesItsFieldName() throws RulesException {
        assertThat(authorizer("key { policy = \"read\" }"))
                .isEqualTo(authorizer("key \"policy\" { policy = \"read\" }"));
    }

    @Test
    void lastCaseVariantWins() throws RulesException {
        assertThat(authorizer("keyring = \"write\" Keyring = \"read\"")).isEqualTo(authorizer("keyring = \"read\""));
    }
}
