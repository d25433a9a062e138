package dev.praetor.agent.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class RestartSettingsTest {

    private static List<String> changed(String before, String after) throws ConfigException {
        return RestartSettings.changed(ConfigFixture.dev(before), ConfigFixture.dev(after));
    }

    @Test
    void namesEveryChangedSettingThatNeedsARestart() throws ConfigException {
        assertThat(changed("acl { default_policy = \"allow\" } retry_join = [\"a\"] datacenter = \"same\"", """
            acl { default_policy = "deny" tokens { initial_management = "secret" } }
            datacenter = "same"
            ports { http = 8400 }
            tagged_addresses { custom = "10.0.0.1" }
            ui_config { content_path = "/console/" }
            config_entries { bootstrap = [{ kind = "mesh" }] }
            """))
                .containsExactly(
                        "acl.default_policy", "ports.http", "retry_join", "tagged_addresses", "ui_config.content_path");
    }

    @Test
    void namesTheCommandForASettingThatOnlySeedsACluster() throws ConfigException {
        String seeds = "autopilot { min_quorum = 3, max_trailing_logs = 1 } connect { ca_config { x = 1 } }";

        assertThat(changed("", seeds)).isEmpty();
        assertThat(RestartSettings.changedSeeds(ConfigFixture.dev(""), ConfigFixture.dev(seeds)))
                .containsExactly(
                        "autopilot.max_trailing_logs, autopilot.min_quorum (run praetor operator autopilot set-config)",
                        "connect.ca_config (run praetor connect ca set-config)");
    }

    @Test
    void restartAppliesAGossipKeyOnlyWithoutASavedKeyring() throws ConfigException {
        String first = " encrypt = \"AAAAAAAAAAAAAAAAAAAAAA==\"";
        String second = " encrypt = \"AQAAAAAAAAAAAAAAAAAAAA==\"";
        String saved = "disable_keyring_file = false";

        assertThat(changed(saved, saved + first)).containsExactly("encrypt");
        assertThat(changed(first, second)).containsExactly("encrypt");
        assertThat(changed(saved + first, saved + second)).isEmpty();
    }

    @Test
    void omitsReloadableSettings() throws ConfigException {
        assertThat(changed("", """
            log_level = "warn"
            acl_token = "secret"
            node_meta { rack = "1" }
            service { name = "web" }
            check { name = "c" ttl = "10s" }
            dns_config { only_passing = true }
            limits { request_limits { mode = "enforcing" } }
            tls { defaults { tls_min_version = "TLSv1_3" } }
            """)).isEmpty();
    }

    @Test
    void usesTheCurrentNameOfADeprecatedKey() throws ConfigException {
        assertThat(changed("", "acl_default_policy = \"deny\"")).containsExactly("acl.default_policy");
        assertThat(changed("acl_default_policy = \"deny\"", "acl { default_policy = \"deny\" }"))
                .isEmpty();
    }
}
