package dev.praetor.agent.config;

import dev.praetor.base.text.Spelling;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Suggests a replacement for an unknown key: its current name, or a key with a similar spelling. Pure. */
final class KeyAdvice {

    /** Keys of other Consul releases or of API requests, by section and name. */
    private static final Map<String, String> RENAMED_KEYS = Map.ofEntries(
            Map.entry("check.script", "args"),
            Map.entry("service.tag", "tags"),
            Map.entry("service_proxy.destination_service", "destination_service_name"),
            Map.entry("ports.rpc", "server"),
            Map.entry("root.acl_agent_master", "acl.tokens.agent_recovery"),
            Map.entry("root.advertise_addrs", "advertise_addr"),
            Map.entry("root.port", "a \"service\" block around a service definition, or ports for the agent's own"),
            Map.entry("root.recursor", "recursors"),
            Map.entry("root.retry_join_ec2", "retry_join"),
            Map.entry("root.retry_join_gce", "retry_join"),
            Map.entry("root.retry_join_azure", "retry_join"),
            Map.entry("root.serf_lan_bind", "serf_lan"),
            Map.entry("root.serf_wan_bind", "serf_wan"),
            Map.entry("root.statsd_addr", "telemetry.statsd_address"),
            Map.entry("root.statsite_addr", "telemetry.statsite_address"),
            Map.entry("root.statsite_prefix", "telemetry.metrics_prefix"),
            Map.entry("root.dogstatsd_addr", "telemetry.dogstatsd_addr"),
            Map.entry("root.dogstatsd_tags", "telemetry.dogstatsd_tags"),
            Map.entry("root.token_dirs", "connect.ca_credential_dirs"),
            Map.entry("root.http_api_response_headers", "http_config.response_headers"));

    private KeyAdvice() {}

    /**
     * Returns the suggested key, or {@code null} if none is similar.
     *
     * @param section the section of the unknown key
     * @param known the valid keys of that section
     */
    static @Nullable String suggestion(String section, String name, Collection<String> known) {
        String path = section + "." + name.toLowerCase(Locale.ROOT);
        String former = RENAMED_KEYS.get(path);
        return former != null ? former : Spelling.nearest(name, known);
    }
}
