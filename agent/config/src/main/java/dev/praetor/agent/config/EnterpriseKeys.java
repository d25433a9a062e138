package dev.praetor.agent.config;

import java.util.List;

/** Warns about Consul Enterprise keys, which have no effect (config.md, class X). Pure. */
final class EnterpriseKeys {

    /** In the order of the warnings. */
    private static final List<String> KEYS = List.of(
            "partition",
            "autopilot.upgrade_version_tag",
            "autopilot.disable_upgrade_migration",
            "dns_config.prefer_namespace",
            "acl.msp_disable_bootstrap",
            "acl.tokens.managed_service_provider",
            "audit.rpc_enabled",
            "license_path",
            "reporting.license.enabled");

    private EnterpriseKeys() {}

    static void warn(Settings settings, List<String> warnings) {
        for (String key : KEYS) {
            if (settings.has(key)) {

                warnings.add("\"" + key + "\" is a Consul Enterprise configuration and will have no effect");
            }
        }
    }
}
