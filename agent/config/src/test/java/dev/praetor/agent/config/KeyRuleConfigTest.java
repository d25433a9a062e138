package dev.praetor.agent.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.Bytes;
import dev.praetor.model.kv.KeyRule;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KeyRuleConfigTest {

    private static final String FIRST = "{ prefix = \"a/\", validate = true }";

    private static Settings read(String rules) throws ConfigException {
        return ConfigFixture.dev("key_rules = [" + rules + "]").settings();
    }

    @Test
    void orderMakesNoDifferenceToTheCluster() throws ConfigException {
        Settings settings = read(FIRST + ", { max_bytes = 8589934592, prefix = \"\" }");

        assertThat(KeyRuleConfig.of(settings))
                .containsExactly(
                        new KeyRule(Bytes.of("a/"), true, 0, List.of()),
                        new KeyRule(Bytes.EMPTY, null, 8L << 30, List.of()));
        assertThat(ClusterValues.of(read("{ prefix = \"\", max_bytes = 8589934592 }, " + FIRST)))
                .isEqualTo(ClusterValues.of(settings));
    }

    @Test
    void formatsKeepTheirOrderInAFieldThatEarlierReleasesIgnore() throws ConfigException {
        Map<String, String> values = ClusterValues.of(
                read(FIRST + ", { prefix = \"b/\", validate = true, formats = [\"z=yaml\", \"a=none\"] }"));

        assertThat(values.get("key_rules").replace('"', '\''))
                .isEqualTo(
                        "[{'formats':['z=yaml','a=none'],'prefix':'b/','validate':true},{'prefix':'a/','validate':true}]");
        assertThat(KeyRuleConfig.of(ClusterValues.inherit(ConfigFixture.dev(""), values)
                        .config()
                        .settings()))
                .contains(new KeyRule(Bytes.of("b/"), true, 0, List.of("z=yaml", "a=none")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        validate = true                   | needs a prefix
        prefix = "b", validate = true     | must end with a slash
        prefix = "/b/", validate = true   | not start with one
        prefix = "a/", max_bytes = 1      | has the same prefix as key_rules[0]
        prefix = "b/"                     | has no effect
        prefix = "b/", max_bytes = 0      | max_bytes must be positive, but is 0
        prefix = "b/", max_bytes = "1MiB" | expected type 'int'
        prefix = "b/", maxbytes = 1       | invalid config key
        prefix = "b/", formats = ["a=xml"] | formats needs validate = true
        prefix = "b/", validate = true, formats = ["a=ini"] | unknown format "ini"
        """)
    void namesTheInvalidRule(String fields, String error) {
        assertThatThrownBy(() -> read(FIRST + ", { " + fields + " }")).hasMessageContainingAll("key_rules[1]", error);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "[1]",
                "[{'prefix': 'a/', 'validate': true, 'formats': [1]}]",
                "[{'prefix': 1, 'validate': true}]",
                "[{'prefix': 'a/', 'validate': 'yes'}]",
                "[{'prefix': 'a/', 'max_bytes': 1.5}]",
                "[{'prefix': 'a/', 'max_bytes': null}]"
            })
    void skipsAnInvalidValueOfTheCluster(String json) throws ConfigException {
        ClusterValues.Inherited inherited =
                ClusterValues.inherit(ConfigFixture.dev(""), Map.of("key_rules", json.replace('\'', '"')));

        assertThat(inherited.rejected()).containsOnlyKeys("key_rules");
        assertThat(KeyRuleConfig.of(inherited.config().settings())).isEmpty();
    }
}
