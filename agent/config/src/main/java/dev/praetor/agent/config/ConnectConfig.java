package dev.praetor.agent.config;

import dev.praetor.base.json.JsonNumber;
import dev.praetor.protocol.settings.ConnectSettings;
import dev.praetor.protocol.settings.Enrollment;
import java.util.LinkedHashMap;
import java.util.Map;

/** Reads the {@code connect} settings for a server. Pure. */
public final class ConnectConfig {

    private ConnectConfig() {}

    /** The CA starts with the cluster only if the configuration asks for a CA or for certificates from it. */
    public static ConnectSettings of(Settings settings) {
        String provider = settings.text("connect.ca_provider", "");
        Map<String, Object> config = caConfig(settings);
        boolean issuesToAgents = settings.flag("auto_encrypt.allow_tls", false)
                || settings.flag("auto_config.authorization.enabled", false);
        String domain = settings.text("domain", "consul");
        return new ConnectSettings(
                settings.flag("connect.enabled", true) || issuesToAgents,
                provider,
                config,
                settings.strings("connect.ca_credential_dirs"),
                domain.endsWith(".") ? domain.substring(0, domain.length() - 1) : domain,
                issuesToAgents || !provider.isEmpty() || !config.isEmpty(),
                settings.text("default_intention_policy", ""),
                Enrollment.NONE);
    }

    /** Returns {@code connect.ca_config} with the keys of the HTTP API. */
    static Map<String, Object> caConfig(Settings settings) {
        Map<String, Object> config = new LinkedHashMap<>();
        Settings.mapOf(settings.find("connect.ca_config"))
                .forEach((key, value) -> config.put(ConnectSettings.apiKey(key), plain(value)));
        return config;
    }

    /** JSON files keep numbers as text, but providers read them, and the log stores them, as numbers. */
    private static Object plain(Object value) {
        if (!(value instanceof JsonNumber(String text))) {
            return value;
        }
        return text.matches("-?\\d{1,18}") ? (Object) Long.valueOf(text) : (Object) Double.valueOf(text);
    }
}
