package dev.praetor.model.acl.rule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.praetor.build.SeedSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rules that Consul may have stored. The levels were observed on Consul 1.21.4, with policies that 1.15.4 wrote. */
class StoredRulesTest {

    private static Level levelOfKey(RuleSet rules, String name) {
        return rules.rules().stream()
                .filter(rule -> rule.resource() == Resource.KEY
                        && !rule.isPrefix()
                        && rule.name().equals(name))
                .map(Rule::level)
                .reduce(Level::mergedWith)
                .orElse(Level.DENY);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        key "a" { policy = "deny" policy = "write" } | write
        key "a" { policy = "write" policy = "deny" } | deny
        key "a" { policy = "write" Policy = "write" policy = "deny" } | deny
        key "a" { policy = 1 policy = "read" } | read
        operator = "read" operator = "write" key "a" { policy = "read" } | read
        x = 1 x = "y" x { } key "a" { policy = "write" } | write
        key "b" { policy = "deny" } key { a { policy = "write" } } | write
        key { a { policy = "deny" } } key "a" { policy = "write" } | deny
        key = { a = { policy = "read" } } key = { a = { policy = "write" } } | write
        key "a" "b" "c" { policy = "read" } | read
        key "a" { policy = "read" } operator = | read
        {"key": {"a": {"policy": "write", "policy": "read"}}} | read
        {"key": {"a": {"policy": "read"}} "key_prefix": {"": {"policy": "write"}}} | read
        {"operator": "read" "key": {"a": {"policy": "write"}}} | deny
        {"key": {"a": {"policy": "write" | write
        {"key": {"a": {"policy": "read", "x": }}} | read
        {"key": {"a": {"policy": "read", "x": [1 }, "a": {"policy": "write"}}} | write
        {"key": {"a": {"policy": "read"}}}, "key": {"a": {"policy": "write"}}} | read
        {"key": {"a": {"policy": "read"}}} 'unread | read
        {"key": [{"a": [{"policy": "write"}]}]} | write
        """)
    void grantsWhatConsulGrants(String rules, String level) throws RulesException {
        assertThat(levelOfKey(RuleSet.parseStored(rules), "a").text()).isEqualTo(level);
    }

    @Test
    void theLastValueOfARepeatedScalarWins() throws RulesException {
        assertThat(RuleSet.parseStored("acl = \"write\" ACL = \"read\" acl = \"deny\"")
                        .rules())
                .containsExactly(Rule.ofAll(Resource.ACL, Level.DENY));
    }

    @Test
    void distinguishesItsOwnLimitsFromErrorsThatConsulShares() {
        assertThat(error("x = [" + "{ x = ".repeat(300) + "1" + " }".repeat(300) + "]")
                        .isOverLimit())
                .isTrue();
        assertThat(error("{\"x\": ".repeat(300)).isOverLimit()).isTrue();
        assertThat(error("key \"a\" {").isOverLimit()).isFalse();
        assertThat(error("mesh = \"maybe\"").isOverLimit()).isFalse();
    }

    private static RulesException error(String rules) {
        return catchThrowableOfType(RulesException.class, () -> RuleSet.parseStored(rules));
    }

    /** Damaged rules are either rejected or read, and a policy that may be written keeps its meaning once stored. */
    @ParameterizedTest
    @SeedSource(count = 2)
    void survivesDamagedRules(long seed) {
        Random random = new Random(seed);
        List<String> samples = List.of(
                "key \"a\" { policy = \"deny\" x = [1, { y = 2 }] } operator = \"read\"",
                "{\"key\": {\"a\": {\"policy\": \"deny\", \"x\": [1, {}]}}, \"operator\": \"read\"}");
        for (int round = 0; round < 3_000; round++) {
            StringBuilder text = new StringBuilder(samples.get(round % 2));
            for (int edits = random.nextInt(4); edits > 0; edits--) {
                int at = random.nextInt(text.length());
                text.replace(at, at + random.nextInt(2), String.valueOf("{}[],:=\" ".charAt(random.nextInt(9))));
            }
            List<Rule> stored = rulesOrNull(() -> RuleSet.parseStored(text.toString()));
            List<Rule> written = rulesOrNull(() -> RuleSet.parse(text.toString()));
            if (written != null) {
                assertThat(stored).as(text.toString()).isEqualTo(written);
            }
        }
    }

    private interface Parse {
        RuleSet run() throws RulesException;
    }

    private static @Nullable List<Rule> rulesOrNull(Parse parse) {
        try {
            return parse.run().rules();
        } catch (RulesException rejected) {
            return null;
        }
    }

    /** Each rule is {@code POLICY} or {@code POLICY/INTENTIONS}. The results are the lowest of Consul's for any order. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        WRITE                 | write | deny
        WRITE read            | read  | read
        READ write            | write | read
        WRITE Read            | read  | deny
        DENY write            | deny  | deny
        WRITE/WRITE           | write | write
        read/WRITE read/read  | read  | read
        read/WRITE write      | write | read
        read/READ deny        | deny  | deny
        READ/WRITE READ       | read  | deny
        READ read/write       | read  | write
        """)
    void aLevelThatIsNotInLowercaseGrantsNoMoreThanInConsul(String levels, String service, String intentions)
            throws RulesException {
        List<NamedRules> policies = new ArrayList<>();
        for (String rule : levels.split(" ", -1)) {
            String body = "policy = \"" + rule.replace("/", "\" intentions = \"") + "\"";
            policies.add(new NamedRules(rule, RuleSet.parseStored("service \"a\" { " + body + " }")));
        }
        for (List<NamedRules> ordered : List.of(policies, policies.reversed())) {
            AccessExplainer explainer = new AccessExplainer(ordered, true);
            Map.of(Resource.SERVICE, service, Resource.INTENTION, intentions).forEach((resource, level) -> {
                AccessExplanation read = explainer.explain(new AccessCheck(resource, Access.READ, "a", false));
                AccessExplanation write = explainer.explain(new AccessCheck(resource, Access.WRITE, "a", false));
                assertThat(read.allowed()).isEqualTo(!level.equals("deny"));
                assertThat(write.allowed()).isEqualTo(level.equals("write"));
                assertThat(write.level()).isEqualTo(level);
            });
        }
    }
}
