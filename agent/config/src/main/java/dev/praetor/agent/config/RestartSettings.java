package dev.praetor.agent.config;

import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Finds the changed settings that a reload does not apply. Pure. */
public final class RestartSettings {

    /** The keys that a reload applies, with everything below them. A key that is not listed needs a restart. */
    private static final Set<String> RELOADED = Set.of(
            "acl.tokens",
            "auto_reload_config",
            "cache",
            "checks",
            "disable_http_unprintable_char_filter",
            "discard_check_output",
            "discovery_max_stale",
            "dns_config",
            "enable_agent_tls_for_checks",
            "enable_debug",
            "enable_local_script_checks",
            "enable_script_checks",
            "http_config",
            "limits.http_max_conns_per_client",
            "limits.kv_max_value_size",
            "limits.request_limits",
            "limits.rpc_client_timeout",
            "limits.rpc_handshake_timeout",
            "limits.rpc_max_burst",
            "limits.rpc_max_conns_per_client",
            "limits.rpc_rate",
            "limits.txn_max_req_len",
            "log_level",
            "node_meta",
            "performance.raft_multiplier",
            "raft_snapshot_interval",
            "raft_snapshot_threshold",
            "raft_trailing_logs",
            "recursors",
            "server_name",
            "services",
            "telemetry.filter_default",
            "telemetry.prefix_filter",
            "tls",
            "translate_wan_addrs",
            "ui_config",
            "watches",
            "xds");

    /** Keys nested in reloadable keys that still need a restart. */
    private static final Set<String> EXCEPTIONS =
            Set.of("acl.tokens.initial_management", "ui_config.content_path", "ui_config.enabled");

    private RestartSettings() {}

    /**
     * The keys whose new values take effect only after a restart, sorted. A deprecated key is reported under its
     * current name.
     */
    public static List<String> changed(RuntimeConfig started, RuntimeConfig reloaded) {
        return KeyTable.load().paths("root").stream()
                .map(RestartSettings::outermostList)
                .distinct()
                .filter(key -> needsRestart(key) && !DeprecatedKeys.isReplaced(key))
                .filter(key -> !Objects.equals(
                        started.settings().find(key), reloaded.settings().find(key)))
                .sorted()
                .toList();
    }

    /** A list of objects is compared as a whole. */
    private static String outermostList(String path) {
        int list = path.indexOf("[]");
        return list < 0 ? path : path.substring(0, list);
    }

    private static boolean needsRestart(String key) {
        return EXCEPTIONS.contains(key)
                || RELOADED.stream().noneMatch(reloaded -> key.equals(reloaded) || key.startsWith(reloaded + "."));
    }
}
