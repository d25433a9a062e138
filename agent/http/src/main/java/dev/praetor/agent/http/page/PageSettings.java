package dev.praetor.agent.http.page;

import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.UiConfig;
import dev.praetor.agent.config.key.DnsKeys;
import dev.praetor.base.Build;
import dev.praetor.base.Version;
import dev.praetor.base.json.JsonTree;
import dev.praetor.model.wire.JsonWriter;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** The agent settings passed to the web UI as a JSON object. Contains no secrets. */
final class PageSettings {

    private PageSettings() {}

    /**
     * Returns the JSON text.
     *
     * @param agent the startup configuration
     * @param ui the current UI configuration, which a reload may have changed
     */
    static String json(RuntimeConfig agent, UiConfig ui, boolean aclsEnabled) {
        JsonWriter out = new JsonWriter();
        out.beginObject();
        text(out, "datacenter", agent.node().datacenter());
        text(out, "primaryDatacenter", agent.node().primaryDatacenter());
        text(out, "node", agent.node().name());
        text(out, "dnsDomain", agent.get(DnsKeys.DOMAIN));
        text(out, "version", Version.RELEASE);
        text(out, "praetorVersion", Build.current().version());
        text(out, "praetorCommit", Build.current().commit());
        flag(out, "aclsEnabled", aclsEnabled);
        text(out, "metricsProvider", ui.metricsProvider());
        out.key("metricsProviderOptions");
        out.any(options(ui));
        flag(out, "metricsProxy", !ui.metricsProxy().baseUrl().isEmpty());
        flag(out, "providerScripts", !ui.metricsProviderFiles().isEmpty());
        out.key("dashboards");
        out.any(ui.dashboardUrlTemplates());
        out.endObject();
        return new String(out.toByteArray(), StandardCharsets.UTF_8);
    }

    /** Returns the metrics provider options, which were validated to be an object, {@code null} or empty. */
    static Object options(UiConfig ui) {
        String optionsJson = ui.metricsProviderOptions();
        Object tree = optionsJson.isEmpty() ? null : JsonTree.parse(optionsJson.getBytes(StandardCharsets.UTF_8));
        return tree == null ? Map.of() : tree;
    }

    private static void text(JsonWriter out, String key, String value) {
        out.key(key);
        out.string(value);
    }

    private static void flag(JsonWriter out, String key, boolean value) {
        out.key(key);
        out.bool(value);
    }
}
