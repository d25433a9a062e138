package dev.praetor.model.acl.rule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RuleWarningsTest {

    @Test
    void warnsAboutIgnoredParts() {
        assertThat(RuleSet.warningsOf("""
            keys_prefix "secret/" { policy = "deny" }
            service "web" { policy = "write" intention = "deny" }
            node "n" { policy = "read" intentions = "deny" }
            session_prefix { policy = "deny" }
            operator = "READ"
            """))
                .containsExactlyInAnyOrder(
                        "unknown rule \"keys_prefix\" is ignored",
                        "unknown field \"intention\" in service \"web\" is ignored",
                        "unknown field \"intentions\" in node \"n\" is ignored",
                        "a session_prefix rule has no name and applies only to \"policy\"; write session_prefix"
                                + " \"NAME\" { ... }",
                        "operator = \"READ\" is ignored; write \"read\"");
        assertThat(RuleSet.warningsOf("{\"acl_prefix\": {\"\": {\"policy\": \"write\"}}}"))
                .containsExactly("unknown rule \"acl_prefix\" is ignored");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        partition "default" { key_prefix "secret/" { policy = "deny" } }                                 | partition
        {"namespace": {"a": {"key": {"k": {"policy": "Deny"}}}}}                                         | namespace
        key_prefix "" { policy = "write" } namespace_prefix "" { key_prefix "a/" { policy = "read" } }   | namespace_prefix
        keys_prefix "secret/" { policy = "deny" }                                                        | keys_prefix
        service "web" { policy = "write" intention = "deny" }                                            | intention
        key_prefix "" { policy = "write" } key_prefx "prod/" { policy = "read" }                         | key_prefx
        key_prefix "dev/" { policy = "write" } key_prefx "prod/" { policy = "read" }                     |
        key_prefix { policy = "deny" }                                                                   | has no name
        operator = "write" mesh = "Read"                                                                 | mesh
        key "k" { policy = "deny" Policy = "read" }                                                      | set again
        key_prefix "" { policy = "write" } namespace_prefix "" { key_prefix "" { policy = "read" } }     |
        partition "default" { mesh = "write" namespace "a" { service_prefix "" { policy = "read" } } }   |
        """)
    void findsAnIgnoredPartThatWouldRestrictAccess(String rules, @Nullable String part) throws RulesException {
        String restriction = RuleSet.parseStored(rules).ignoredRestriction();

        assertThat(restriction.isEmpty()).as(restriction).isEqualTo(part == null);
        assertThat(restriction).contains(Objects.requireNonNullElse(part, ""));
    }

    @Test
    void validRulesHaveNoWarnings() throws RulesException {
        assertThat(RuleSet.parse("ACL = \"read\" Service \"a\" { Policy = \"read\" Intentions = \"deny\" }")
                        .warnings())
                .isEmpty();
        assertThat(RuleSet.parse("""
            {"key_prefix": {"a": {"policy": "read"}, "b": {"policy": "list"}}, "mesh": "read",
             "node": [{"n": [{"policy": "read"}]}]}
            """).warnings()).isEmpty();
    }

    @Test
    void warningsAreFewShortAndAscii() {
        String rules = IntStream.range(0, 30)
                .mapToObj(number -> "\"" + number + "\\r\\né" + "x".repeat(1000) + "\" = 1\n")
                .collect(Collectors.joining());
        assertThat(RuleSet.warningsOf(rules))
                .hasSize(11)
                .endsWith("20 more warnings are not shown")
                .allMatch(warning -> warning.matches("[ -~]{1,120}"));
    }

    @Test
    void explainsTypographicQuotes() {
        assertThatThrownBy(() -> RuleSet.parse("key_prefix “shop/” { policy = “read” }"))
                .hasMessageEndingWith("At 1:12: illegal char (write \" in place of “)");
    }
}
