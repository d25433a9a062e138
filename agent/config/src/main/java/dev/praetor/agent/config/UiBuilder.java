package dev.praetor.agent.config;

import dev.praetor.agent.config.key.UiKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Builds the web UI configuration (config.md section 3). Not thread-safe. */
final class UiBuilder {

    private final Settings settings;

    UiBuilder(Settings settings) {
        this.settings = settings;
    }

    UiConfig build() {
        return new UiConfig(
                settings.get(UiKeys.ENABLED),
                settings.get(UiKeys.DIR),
                contentPath(),
                settings.get(UiKeys.METRICS_PROVIDER),
                settings.get(UiKeys.METRICS_PROVIDER_FILES),
                settings.get(UiKeys.METRICS_PROVIDER_OPTIONS),
                new UiConfig.MetricsProxy(
                        settings.get(UiKeys.PROXY_BASE_URL), settings.get(UiKeys.PROXY_PATH_ALLOWLIST), headers()),
                settings.get(UiKeys.DASHBOARD_URL_TEMPLATES));
    }

    private String contentPath() {
        String path = settings.get(UiKeys.CONTENT_PATH);
        if (path.isEmpty()) {
            return UiConfig.DEFAULT_PATH;
        }
        return (path.startsWith("/") ? "" : "/") + path + (path.endsWith("/") ? "" : "/");
    }

    private List<UiConfig.Header> headers() {
        List<UiConfig.Header> headers = new ArrayList<>();
        for (Map<String, Object> each : settings.get(UiKeys.PROXY_HEADERS)) {
            Settings header = new Settings(each);
            headers.add(new UiConfig.Header(header.get(UiKeys.HEADER_NAME), header.get(UiKeys.HEADER_VALUE)));
        }
        return headers;
    }
}
