package dev.praetor.agent.http.page;

import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.UiConfig;
import dev.praetor.agent.config.key.MeshKeys;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The settings passed to the index.html of Consul's web UI, under Consul's names. Contains no secrets. */
final class ConsulSettings {

    private ConsulSettings() {}

    /**
     * Returns the template values.
     *
     * @param agent the startup configuration
     * @param ui the current UI configuration
     */
    static Map<String, Object> of(RuntimeConfig agent, UiConfig ui, boolean aclsEnabled) {
        Map<String, Object> values = new HashMap<>();
        values.put("ContentPath", ui.address());
        values.put("ACLsEnabled", aclsEnabled);
        values.put("HCPEnabled", false);
        values.put("PeeringEnabled", agent.settings().get(MeshKeys.PEERING_ENABLED));
        values.put("LocalDatacenter", agent.node().datacenter());
        values.put("PrimaryDatacenter", agent.node().primaryDatacenter());
        values.put("UIConfig", ofUi(ui));
        if (!ui.metricsProviderFiles().isEmpty()) {
            values.put("ExtraScripts", List.of(ui.address() + ProviderScripts.NAME));
        }
        return values;
    }

    private static Map<String, @Nullable Object> ofUi(UiConfig ui) {
        Map<String, @Nullable Object> values = new HashMap<>();
        values.put("metrics_provider", ui.metricsProvider());
        values.put("metrics_proxy_enabled", !ui.metricsProxy().baseUrl().isEmpty());
        values.put("dashboard_url_templates", ui.dashboardUrlTemplates().isEmpty() ? null : ui.dashboardUrlTemplates());
        values.put("hcp_enabled", false);
        if (!ui.metricsProviderOptions().isEmpty()) {
            values.put("metrics_provider_options", PageSettings.options(ui));
        }
        return values;
    }
}
