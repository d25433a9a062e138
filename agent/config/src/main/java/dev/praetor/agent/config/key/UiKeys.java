package dev.praetor.agent.config.key;

import java.util.List;
import java.util.Map;

/** Settings for the web UI. */
public final class UiKeys {

    static final KeyGroup KEYS = new KeyGroup("Web UI", Scope.LOCAL);
    private static final KeyGroup RELOADABLE = KEYS.reloadable();

    public static final Key<Boolean> ENABLED = KEYS.flag("ui_config.enabled", false, "UIConfig.Enabled")
            .inDev(true)
            .doc("Serves the built-in web UI.");
    public static final Key<String> DIR = RELOADABLE
            .text("ui_config.dir", "", "UIConfig.Dir")
            .doc("Directory to serve instead of the built-in web UI.");
    public static final Key<String> CONTENT_PATH =
            KEYS.text("ui_config.content_path", "/ui/").doc("URL path of the web UI.");
    public static final Key<Map<String, String>> DASHBOARD_URL_TEMPLATES = RELOADABLE
            .pairs("ui_config.dashboard_url_templates", "UIConfig.DashboardURLTemplates")
            .doc("Dashboard links. The `service` entry is a URL that may contain `{{Service.Name}}`.");
    public static final Key<String> METRICS_PROVIDER = RELOADABLE
            .text("ui_config.metrics_provider", "", "UIConfig.MetricsProvider")
            .doc("`prometheus`, or a provider that your script registers.");
    public static final Key<List<String>> METRICS_PROVIDER_FILES = RELOADABLE
            .strings("ui_config.metrics_provider_files", List.of(), "UIConfig.MetricsProviderFiles")
            .doc("Provider scripts, served as `assets/compiled-metrics-providers.js`.");
    public static final Key<String> METRICS_PROVIDER_OPTIONS = RELOADABLE
            .text("ui_config.metrics_provider_options_json", "", "UIConfig.MetricsProviderOptionsJSON")
            .doc("JSON object to pass to the provider.");
    public static final Key<String> PROXY_BASE_URL = RELOADABLE
            .text("ui_config.metrics_proxy.base_url", "")
            .doc("Metrics server to proxy. Callers need `node:read` and `service:read` on all names.");
    public static final Key<List<String>> PROXY_PATH_ALLOWLIST = RELOADABLE
            .strings("ui_config.metrics_proxy.path_allowlist", List.of())
            .doc("Paths that the metrics proxy forwards.");
    public static final Key<List<Map<String, Object>>> PROXY_HEADERS = RELOADABLE
            .objects("ui_config.metrics_proxy.add_headers", Kind.OBJECTS)
            .doc("Headers to set on forwarded requests.");
    public static final Key<String> HEADER_NAME =
            RELOADABLE.text("ui_config.metrics_proxy.add_headers[].name", "").doc("Header name.");
    public static final Key<String> HEADER_VALUE =
            RELOADABLE.text("ui_config.metrics_proxy.add_headers[].value", "").doc("Header value.");

    private UiKeys() {}
}
