package dev.praetor.agent.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.json.JsonTree;
import dev.praetor.protocol.auth.AclSettings;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every reader of the mesh's default policy gets the same result. {@code DefaultPolicyTest} confirms Consul's column. */
final class IntentionDefaultTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # acl.enabled | acl.default_policy | default_intention_policy | Praetor | Consul's proxies | warns
        false | allow | ''    | allow | allow | false
        false | allow | allow | allow | allow | false
        false | allow | deny  | deny  | deny  | false
        false | allow | Allow | deny  | allow | false
        false | deny  | ''    | deny  | deny  | true
        false | deny  | allow | allow | allow | false
        false | deny  | deny  | deny  | deny  | false
        false | deny  | Allow | deny  | deny  | false
        true  | allow | ''    | allow | allow | false
        true  | allow | allow | allow | allow | false
        true  | allow | deny  | deny  | deny  | false
        true  | deny  | ''    | deny  | deny  | false
        true  | deny  | allow | allow | allow | false
        true  | deny  | deny  | deny  | deny  | false
        """)
    void decides(boolean acls, String aclPolicy, String policy, String praetor, String consul, boolean warns)
            throws ConfigException {
        for (String down : List.of("allow", "deny", "extend-cache", "async-cache")) {
            RuntimeConfig config = ConfigFixture.dev("""
                acl { enabled = %b default_policy = "%s" down_policy = "%s" }
                default_intention_policy = "%s"
                """.formatted(acls, aclPolicy, down, policy));
            var acl = new AclSettings(
                    acls, config.allowsByDefault(), down, false, "", UnaryOperator.identity(), Duration.ZERO);

            assertThat(config.intentionDefault().action()).isEqualTo(praetor);
            assertThat(ConnectConfig.of(config.settings()).allowsByDefault(acl)).isEqualTo(praetor.equals("allow"));
            assertThat(ComparedSettings.of(config)).containsEntry("default_intention_policy", '"' + praetor + '"');
            assertThat(ReportedSettings.parse(JsonTree.parse(DebugConfig.of(config, ""))))
                    .containsEntry("default_intention_policy", '"' + consul + '"');
            assertThat(config.deniesMeshWithoutAcls()).isEqualTo(warns);
        }
    }

    @Test
    void warnsOnlyWhereProxiesCanRun() throws ConfigException {
        String settings = "acl_default_policy = \"deny\" connect { enabled = false }";

        assertThat(ConfigFixture.dev(settings).deniesMeshWithoutAcls()).isFalse();
        assertThat(ConfigFixture.dev(settings, "server = false").deniesMeshWithoutAcls())
                .isTrue();
    }
}
