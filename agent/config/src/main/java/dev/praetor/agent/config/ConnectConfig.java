package dev.praetor.agent.config;

import dev.praetor.agent.config.key.DnsKeys;
import dev.praetor.agent.config.key.EnrollmentKeys;
import dev.praetor.agent.config.key.MeshKeys;
import dev.praetor.base.json.JsonNumber;
import dev.praetor.protocol.settings.AwsSigner;
import dev.praetor.protocol.settings.ConnectSettings;
import dev.praetor.protocol.settings.Enrollment;
import java.util.LinkedHashMap;
import java.util.Map;

/** Reads the {@code connect} settings for a server. Pure. */
public final class ConnectConfig {

    private ConnectConfig() {}

    /** The CA starts with the cluster only if the configuration asks for a CA or for certificates from it. */
    public static ConnectSettings of(Settings settings) {
        String provider = settings.get(MeshKeys.CA_PROVIDER);
        Map<String, Object> config = caConfig(settings);
        String domain = settings.get(DnsKeys.DOMAIN);
        return new ConnectSettings(
                isEnabled(settings),
                provider,
                config,
                settings.get(MeshKeys.CA_CREDENTIAL_DIRS),
                domain.endsWith(".") ? domain.substring(0, domain.length() - 1) : domain,
                issuesToAgents(settings) || !provider.isEmpty() || !config.isEmpty(),
                settings.get(MeshKeys.DEFAULT_INTENTION_POLICY),
                Enrollment.NONE,
                AwsSigner.NONE);
    }

    /** Returns whether the mesh is enabled. Certificates for agents need its CA, so they override {@code connect.enabled}. */
    static boolean isEnabled(Settings settings) {
        return settings.get(MeshKeys.ENABLED) || issuesToAgents(settings);
    }

    private static boolean issuesToAgents(Settings settings) {
        return settings.get(EnrollmentKeys.AUTO_ENCRYPT_ALLOW_TLS)
                || settings.get(EnrollmentKeys.AUTHORIZATION_ENABLED);
    }

    /** Returns {@code connect.ca_config} with the keys of the HTTP API. */
    static Map<String, Object> caConfig(Settings settings) {
        Map<String, Object> config = new LinkedHashMap<>();
        settings.get(MeshKeys.CA_CONFIG).forEach((key, value) -> config.put(ConnectSettings.apiKey(key), plain(value)));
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
