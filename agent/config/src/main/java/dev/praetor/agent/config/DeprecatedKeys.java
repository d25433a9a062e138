package dev.praetor.agent.config;

import dev.praetor.agent.config.key.AclKeys;
import dev.praetor.agent.config.key.AllKeys;
import dev.praetor.agent.config.key.AuditKeys;
import dev.praetor.agent.config.key.Key;
import dev.praetor.agent.config.key.LegacyKeys;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Maps deprecated keys to their replacements and warns about each. If both are set, the new key wins (config.md 4.1).
 * Pure.
 */
final class DeprecatedKeys {

    private DeprecatedKeys() {}

    /**
     * Returns the tree with values copied to their current keys. The old keys remain, so that errors can use the name
     * the user wrote.
     */
    static Map<String, Object> replace(Map<String, Object> tree, List<String> warnings) {
        Settings settings = new Settings(tree);
        Map<String, Object> out = tree;
        for (Key<?> old : AllKeys.renamed()) {
            Key<?> current = old.replacement();
            Object value = old.equals(LegacyKeys.TLS_MIN_VERSION) ? version(settings, warnings) : settings.find(old);
            if (value == null || current == null) {
                continue;
            }
            if (!LegacyKeys.RENAMED_UI.keys().contains(old)) {
                warnings.add(warning(old));
            }
            Map<String, Object> copy = Settings.with(Map.of(), current.name(), value);
            // A deprecated list is appended to the current one.
            out = value instanceof List<?> ? Merge.of(out, copy) : Merge.of(copy, out);
        }
        out = enableByDefault(out, AclKeys.ENABLED, LegacyKeys.ACL_DATACENTER);
        out = enableByDefault(out, AclKeys.ENABLE_TOKEN_REPLICATION, LegacyKeys.ACL_REPLICATION_TOKEN);
        if (settings.has(LegacyKeys.PREFER_SERVER_CIPHER_SUITES)) {
            warnings.add("The 'tls_prefer_server_cipher_suites' field is deprecated and will be ignored.");
        }
        return out;
    }

    /** A deprecated key that is not empty turns its feature on, unless the configuration turns the feature off. */
    private static Map<String, Object> enableByDefault(
            Map<String, Object> tree, Key<Boolean> feature, Key<String> old) {
        Settings settings = new Settings(tree);
        return settings.get(old).isEmpty() || settings.has(feature) ? tree : Settings.with(tree, feature.name(), true);
    }

    /** Warns about deprecated keys that have no replacement. These warnings come first. */
    static void warnAboutObsolete(Settings settings, List<String> warnings) {
        for (Object sink : settings.get(AuditKeys.SINKS).values()) {
            if (new Settings(Settings.mapOf(sink)).has(LegacyKeys.AUDIT_SINK_NAME)) {
                warnings.add("config key audit.sink[].name is deprecated and should be removed");
            }
        }
        if (settings.has(LegacyKeys.ACL_ENFORCE_VERSION_8)) {
            warnings.add("config key \"acl_enforce_version_8\" is deprecated and should be removed");
        }
    }

    /** Warns about deprecated UI keys. These warnings come after the others. */
    static void warnAboutUi(Settings settings, List<String> warnings) {
        for (Key<?> old : LegacyKeys.RENAMED_UI.keys()) {
            if (settings.has(old)) {
                warnings.add(warning(old));
            }
        }
    }

    /** Only the deprecated key accepts the deprecated version names. */
    private static @Nullable Object version(Settings settings, List<String> warnings) {
        Object value = settings.find(LegacyKeys.TLS_MIN_VERSION);
        TlsVersion known = value instanceof String text ? TlsVersion.ofOldName(text) : null;
        if (known == null) {
            return value;
        }
        warnings.add("'tls_min_version' value '" + value + "' is deprecated, please specify '" + known.configName()
                + "' instead");
        return known.configName();
    }

    private static String warning(Key<?> old) {
        return "The '" + old + "' field is deprecated. Use the '" + old.replacement() + "' field instead.";
    }
}
