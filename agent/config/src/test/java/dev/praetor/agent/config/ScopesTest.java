package dev.praetor.agent.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.agent.config.key.AllKeys;
import dev.praetor.agent.config.key.EnrollmentKeys;
import dev.praetor.agent.config.key.GossipKeys;
import dev.praetor.agent.config.key.Key;
import dev.praetor.agent.config.key.MeshKeys;
import dev.praetor.agent.config.key.Scope;
import dev.praetor.agent.config.key.ServerKeys;
import dev.praetor.model.settings.SettingChange;
import dev.praetor.model.settings.SettingsFile;
import dev.praetor.model.settings.SettingsReport;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks every setting against its declared scope. */
class ScopesTest {

    private static final String SECRET = "s3-secret";
    private static final String SCHEDULE = "{ embedded = true, aws_storage { s3_bucket = \"b\", s3_region = \"r\","
            + " access_key_id = \"id\", secret_access_key = \"" + SECRET + "\" } }";

    static List<Key<?>> clusterKeys() {
        return AllKeys.withScope(Scope.CLUSTER);
    }

    static List<Key<?>> agreedKeys() {
        return AllKeys.withScope(Scope.AGREE);
    }

    /** Returns a file with a valid value other than the default. */
    private static String fileWith(Key<?> key) {
        String value = switch (key.kind()) {
            case BOOL -> String.valueOf(key.defaultValue().equals(false));
            case INT -> "7";
            case FLOAT -> "1";
            case DURATION -> key.equals(ServerKeys.HEARTBEAT_TIMEOUT) ? "\"7m\"" : "\"420m\"";
            case STRING -> key.name().endsWith("v6") ? "\"fd00:9::/64\"" : "\"10.9.0.0/16\"";
            case STRINGS -> "[\"10.9.0.0/16\"]";
            case ANY -> SCHEDULE;
            case OBJECTS -> "[{ prefix = \"a/\", validate = true, max_bytes = 7 }]";
            default -> throw new AssertionError("ClusterValues has no test for the kind of " + key);
        };
        int dot = key.name().indexOf('.');
        return dot < 0
                ? key + " = " + value
                : key.name().substring(0, dot) + " { " + key.name().substring(dot + 1) + " = " + value + " }";
    }

    @Test
    void clusterCannotSupplyJoinEntriesBecauseTheyMayBeCommands() throws ConfigException {
        for (Key<List<String>> key : List.of(
                GossipKeys.RETRY_JOIN,
                GossipKeys.RETRY_JOIN_WAN,
                MeshKeys.PRIMARY_GATEWAYS,
                EnrollmentKeys.SERVER_ADDRESSES)) {
            RuntimeConfig heir = ClusterValues.inherit(ConfigFixture.dev(""), Map.of(key.name(), "[\"exec=true\"]"))
                    .config();

            assertThat(AllKeys.withScope(Scope.LOCAL)).contains(key);
            assertThat(heir.settings().get(key)).isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("clusterKeys")
    void serverWithoutTheBlockInheritsIt(Key<?> key) throws ConfigException {
        RuntimeConfig source = ConfigFixture.dev(fileWith(key));
        Map<String, String> values = ClusterValues.of(source.settings());
        ClusterValues.Inherited heir = ClusterValues.inherit(ConfigFixture.dev(""), values);

        assertThat(key.reloadable()).isTrue();
        assertThat(values).containsOnlyKeys(key.name());
        assertThat(heir.rejected()).isEmpty();
        if (key.equals(ServerKeys.SNAPSHOT_AGENT)) {
            assertThat(SnapshotAgentConfig.embedded(heir.config().settings(), Map.of())
                            .parser()
                            .apply(values.get(key.name()))
                            .destinations())
                    .hasSize(1);
        } else {
            assertThat(heir.config().settings().get(key))
                    .isEqualTo(source.settings().get(key))
                    .isNotEqualTo(key.defaultValue());
        }
    }

    @ParameterizedTest
    @MethodSource("clusterKeys")
    void reportsAFileThatDiffersFromTheCluster(Key<?> key) throws ConfigException {
        RuntimeConfig own = ConfigFixture.dev(fileWith(key));
        Map<String, String> other = Map.of(key.name(), ClusterValues.json(key.defaultValue()));

        SettingsReport report = ComparedSettings.report(own, own, other, false);

        assertThat(report.overriddenValues()).containsOnlyKeys(key.name());
        assertThat(report.toString()).doesNotContain(SECRET);
        assertThat(ComparedSettings.report(own, own, ClusterValues.of(own.settings()), false)
                        .overriddenValues())
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("clusterKeys")
    void settingThatTheClusterRemovedHasItsDefaultDespiteTheFile(Key<?> key) throws ConfigException {
        RuntimeConfig own = ConfigFixture.dev(fileWith(key));

        SettingsReport report = ComparedSettings.report(own, own, Map.of(), false);

        assertThat(report.effectiveValues()).isEqualTo(ComparedSettings.of(ConfigFixture.dev("")));
        assertThat(report.overriddenValues()).containsOnlyKeys(key.name());
    }

    @Test
    void describesChangesWithoutSecrets() {
        assertThat(ComparedSettings.changes(
                        Map.of(
                                "agentless.max_checks",
                                "1",
                                "agentless.agent_api",
                                "true",
                                "snapshot_agent",
                                SECRET,
                                "unknown",
                                SECRET),
                        Map.of(
                                "agentless.max_checks",
                                "2",
                                "agentless.agent_api",
                                "true",
                                "snapshot_agent",
                                SECRET + "2",
                                "heartbeat_timeout",
                                "\"5s\"")))
                .containsExactly(
                        new SettingChange("agentless.max_checks", "1", "2"),
                        new SettingChange("heartbeat_timeout", "", "\"5s\""),
                        new SettingChange("snapshot_agent", "hidden", "hidden"),
                        new SettingChange("unknown", "hidden", ""));
    }

    @ParameterizedTest
    @MethodSource("agreedKeys")
    void comparisonShowsADifference(Key<?> key) throws ConfigException {
        RuntimeConfig base = ConfigFixture.dev("");
        Object other = switch (key.kind()) {
            case BOOL -> base.settings().get(key).equals(false);
            case INT, UINT -> 7L;
            case FLOAT -> 7.5;
            case DURATION -> "7h";
            case STRING -> "other";
            case STRINGS -> List.of("other");
            case MAP -> Map.of("a", "b");
            default -> throw new AssertionError("ComparedSettings has no test for the kind of " + key);
        };
        RuntimeConfig changed = switch (key.name()) {
            case "datacenter", "primary_datacenter", "domain" -> ConfigFixture.dev(key + " = \"other\"");
            case String name when name.startsWith("tls.") -> tls("internal_rpc", name.split("\\.", 3)[2]);
            default -> base.withSettings(base.settings().with(key, other));
        };

        assertThat(ComparedSettings.of(changed).get(key.name()))
                .isNotEqualTo(ComparedSettings.of(base).get(key.name()));
    }

    private static RuntimeConfig tls(String block, String flag) throws ConfigException {
        return ConfigFixture.dev("tls { " + block + " { " + flag + " = true } }");
    }

    @Test
    void inheritingFromTlsDefaultsIsNoDifference() throws ConfigException {
        assertThat(ComparedSettings.of(tls("defaults", "verify_incoming")))
                .isEqualTo(ComparedSettings.of(tls("internal_rpc", "verify_incoming")));
    }

    @Test
    void aMeshThatAutoEncryptEnablesIsEnabled() throws ConfigException {
        assertThat(ComparedSettings.of(
                        ConfigFixture.dev("connect { enabled = false } auto_encrypt { allow_tls = true }")))
                .containsEntry("connect.enabled", "true");
    }

    @Test
    void spellingIsNoDifference() throws ConfigException {
        assertThat(ComparedSettings.of(ConfigFixture.dev("""
            domain = "consul"
            primary_datacenter = "dc1"
            default_intention_policy = "allow"
            session_ttl_min = "10000ms"
            history { exclude_prefixes = ["_rexec/", "vault/"] }
            """))).isEqualTo(ComparedSettings.of(ConfigFixture.dev("")));
    }

    @Test
    void reportsTheRunningValueOfASettingThatNeedsARestart() throws ConfigException {
        RuntimeConfig reloaded = ConfigFixture.dev("session_ttl_min = \"1s\" limits { kv_max_value_size = 9 }");

        assertThat(ComparedSettings.report(ConfigFixture.dev(""), reloaded, Map.of(), false)
                        .effectiveValues())
                .containsEntry("session_ttl_min", "\"10s\"")
                .containsEntry("limits.kv_max_value_size", "9");
    }

    @Test
    void secretsStayOutOfComparisonsAndSnapshots() throws ConfigException {
        RuntimeConfig base = ConfigFixture.dev("");
        RuntimeConfig config =
                base.withSettings(base.settings().with(EnrollmentKeys.JWKS_URL, "https://u:" + SECRET + "@idp/keys"));

        assertThat(ComparedSettings.of(config).toString()).contains("idp/keys").doesNotContain(SECRET);
        assertThat(ComparedSettings.of(config).keySet()).noneMatch(name -> name.matches("encrypt|acl.tokens.*"));
        assertThat(ClusterValues.isExported("snapshot_agent")).isFalse();
        assertThat(ClusterValues.isExported("unknown")).isFalse();
        assertThat(ClusterValues.isExported("agentless.check_cidrs")).isTrue();
    }

    @Test
    void skipsInvalidValuesOfTheCluster() throws ConfigException {
        Map<String, String> invalid = Map.of(
                "agentless.check_cidrs", "[\"everything\"]",
                "agentless.max_checks", "1.5",
                "agentless.default_lease", "\"soon\"",
                "agentless.agent_api", "{",
                "cleanup.failed_node_after", "\"1ms\"",
                "connect.virtual_ip_cidr_v4", "\"127.0.0.0/8\"",
                "enrollment.cert_ttl", "\"1s\"",
                "history.exclude_prefixes", "[1]");
        RuntimeConfig own = ConfigFixture.dev("");

        ClusterValues.Inherited inherited = ClusterValues.inherit(own, invalid);

        assertThat(inherited.rejected()).containsOnlyKeys(invalid.keySet());
        assertThat(inherited.config()).isSameAs(own);
    }

    @Test
    void rejectsValuesThatAreTooLargeToStore() {
        String file = "history { exclude_prefixes = [\"" + "x".repeat(SettingsFile.MAX_BYTES) + "\"] }";

        assertThatThrownBy(() -> ConfigFixture.dev(file))
                .hasMessageContaining("the limit is 262144; shorten history.exclude_prefixes");
    }
}
