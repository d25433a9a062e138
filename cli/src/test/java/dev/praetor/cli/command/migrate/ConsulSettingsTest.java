package dev.praetor.cli.command.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.config.ConfigException;
import dev.praetor.agent.config.ConfigLoader;
import dev.praetor.agent.config.ConfigSources;
import dev.praetor.agent.config.HostAddresses;
import dev.praetor.agent.config.ReportedSettings;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.key.AllKeys;
import dev.praetor.agent.config.key.Key;
import dev.praetor.agent.config.key.Scope;
import dev.praetor.base.json.JsonTree;
import dev.praetor.migration.settings.SettingRule;
import dev.praetor.migration.settings.SettingsComparison;
import dev.praetor.model.doctor.Finding;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the rules against the declared settings, and against the settings that real Consul servers reported. */
final class ConsulSettingsTest {
    @TempDir
    Path directory;

    static RuntimeConfig load(Path directory) throws ConfigException {
        return ConfigLoader.load(
                new ConfigSources(
                        false, Map.of(), Map.of(), List.of(directory.toString()), "", List.of(), List.of(), "p1"),
                HostAddresses.ofThisMachine());
    }

    private static byte[] resource(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(ConsulSettingsTest.class.getResourceAsStream(name))) {
            return in.readAllBytes();
        }
    }

    private static Map<String, String> consul(String release) throws IOException {
        return ReportedSettings.parse(JsonTree.parse(resource("debug-config-" + release + ".json")));
    }

    private Map<String, String> standby(String change) throws IOException, ConfigException {
        Files.write(directory.resolve("a.hcl"), resource("server.hcl"));
        Files.writeString(directory.resolve("b.hcl"), "data_dir = \"" + directory + "\"\n" + change);
        return ReportedSettings.of(load(directory));
    }

    @Test
    void everySettingThatServersMustAgreeOnHasARule() {
        assertThat(AllKeys.withScope(Scope.AGREE))
                .as("decide in SettingRule what a difference from Consul means for a takeover")
                .filteredOn(key -> SettingRule.of(key.name()) == null)
                .isEmpty();
        assertThat(AllKeys.current().stream().map(Key::name)).containsAll(SettingRule.compared());
    }

    @ParameterizedTest
    @CsvSource({"1.15, performance.enable_xds_load_balancing", "1.21, ''", "1.23-dev, ''"})
    void readsEveryComparedSettingAsTheSameFileSetsIt(String release, String lacking) throws Exception {
        Map<String, String> consul = consul(release);
        Map<String, String> standby = standby("");
        List<String> names = new ArrayList<>(SettingRule.compared());
        names.remove(lacking);

        assertThat(standby).containsKeys(names.toArray(String[]::new));
        assertThat(names).allSatisfy(name -> assertThat(consul).containsEntry(name, standby.get(name)));
        assertThat(SettingsComparison.of(Map.of("c1", consul), Map.of("p1", standby), false))
                .isEqualTo(Finding.ok("settings", "The settings match those of c1"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        acl { enabled = false }                              | fail | acl.enabled is true on c1, but false on p2
        acl { down_policy = "allow" }                        | fail | acl.down_policy is "async-cache" on c1, but "allow" on p2
        acl { enable_token_replication = false }             | fail | acl.enable_token_replication
        primary_datacenter = "dc2"                           | fail | primary_datacenter is "dc1" on c1, but "dc2" on p2
        default_intention_policy = "allow"                   | fail | default_intention_policy is "deny" on c1
        peering { enabled = true }                           | fail | peering.enabled is false on c1
        domain = "consul"                                    | fail | domain is "example" on c1
        auto_config { authorization { static { bound_issuer = "x" } } } | fail | bound_issuer
        limits { kv_max_value_size = 999999 }                | fail | kv_max_value_size is 2000000 on c1
        limits { kv_max_value_size = 10000000 }              | warn | kv_max_value_size is 2000000 on c1
        session_ttl_min = "10s"                              | fail | session_ttl_min is "2s" on c1
        session_ttl_min = "1s"                               | warn | session_ttl_min is "2s" on c1
        tls { https { verify_incoming = false } }            | warn | tls.https.verify_incoming
        max_query_time = "3m"                                | warn | max_query_time
        default_intention_policy = "deny" domain = "example" | ok   | match
        performance { raft_multiplier = 1 }                  | ok   | match
        """)
    void judgesADifferenceOnOneStandby(String change, String level, String message) throws Exception {
        Finding finding = SettingsComparison.of(
                Map.of("c1", consul("1.21")), Map.of("p1", standby(""), "p2", standby(change)), false);

        assertThat(finding.level()).isEqualTo(level);
        assertThat(finding.message()).contains(message).doesNotContain("p1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"default_intention_policy", "encrypt_verify_incoming", "tls.internal_rpc.verify_server_hostname"
            })
    void anUnknownProtectiveSettingNeedsAConfirmationIfTheStandbyIsWeaker(String setting) throws Exception {
        Map<String, String> consul = consul("1.21");
        consul.remove(setting);
        Map<String, String> weak = new HashMap<>(standby(""));
        weak.put(setting, setting.endsWith("policy") ? "\"allow\"" : "false");

        Finding refused = SettingsComparison.of(Map.of("c1", consul), Map.of("p1", weak), false);

        assertThat(refused.level()).isEqualTo("fail");
        assertThat(refused.message()).contains(setting);
        assertThat(refused.fix()).contains("migrate check -config-dir", "-settings-checked");
        assertThat(SettingsComparison.of(Map.of("c1", consul), Map.of("p1", weak), true)
                        .level())
                .isEqualTo("warn");
    }

    @Test
    void namesUnknownSettingsAndFailsIfTheStandbysDisagreeOnOne() throws Exception {
        Map<String, String> consul = consul("1.21");
        consul.remove("domain");

        Finding alone = SettingsComparison.of(Map.of("c1", consul), Map.of("p1", standby("")), false);
        Finding split = SettingsComparison.of(
                Map.of("c1", consul), Map.of("p1", standby(""), "p2", standby("domain = \"consul\"")), false);

        assertThat(alone.level()).isEqualTo("warn");
        assertThat(alone.message()).isEqualTo("Not compared, because Consul's values are unknown: domain");
        assertThat(split.level()).isEqualTo("fail");
        assertThat(split.message()).isEqualTo("domain is \"consul\" on p2 and \"example\" on p1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # Consul's default_intention_policy | the standby's auto_config | difference
        ''    | false | default_intention_policy is "deny" on c1, but "allow" on p1
        allow | true  | acl.default_policy is "deny" on c1, but "allow" on p1
        allow | false | match
        """)
    void findsAForgottenDefaultPolicyWhereverItAppliesWithoutAcls(String policy, boolean autoConfig, String message)
            throws Exception {
        Map<String, String> standby = standby("acl { enabled = false default_policy = \"allow\" }");
        standby.put("auto_config.authorization.enabled", Boolean.toString(autoConfig));
        Map<String, String> consul = new HashMap<>(standby);
        consul.putAll(ReportedSettings.parse(Map.of(
                "ACLsEnabled",
                false,
                "ACLResolverSettings",
                Map.of("ACLDefaultPolicy", "deny"),
                "DefaultIntentionPolicy",
                policy)));

        assertThat(SettingsComparison.of(Map.of("c1", consul), Map.of("p1", standby), false)
                        .message())
                .contains(message);
    }

    @Test
    void aSessionTtlOfZeroMeansConsulsDefault() {
        assertThat(ReportedSettings.parse(Map.of("SessionTTLMin", "0s")))
                .containsExactly(Map.entry("session_ttl_min", "\"10s\""));
    }
}
