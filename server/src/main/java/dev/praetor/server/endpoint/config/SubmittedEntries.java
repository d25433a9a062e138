package dev.praetor.server.endpoint.config;

import dev.praetor.model.catalog.ServicePolicy;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.config.intention.ServiceIntentionsConfigEntry;
import dev.praetor.model.config.rule.PermissionCheck;
import java.util.List;
import java.util.ServiceLoader;

/**
 * The checks that apply only to entries that clients write. Replicated, restored and logged entries skip them, because
 * other releases may have accepted those.
 */
public final class SubmittedEntries {

    private SubmittedEntries() {}

    private static final class Loaded {
        static final List<ProxySettingsValidator> VALIDATORS =
                ServiceLoader.load(ProxySettingsValidator.class, ProxySettingsValidator.class.getClassLoader()).stream()
                        .map(ServiceLoader.Provider::get)
                        .toList();
    }

    /** Returns why a client may not write an entry, or an empty string. */
    public static String error(ConfigEntry entry) {
        String error = entry instanceof ServiceConfigEntry ? ServicePolicy.error(entry.meta()) : "";
        return error.isEmpty() ? proxySettingsError(entry) : error;
    }

    /** Returns the errors in the settings that become Envoy configuration, or an empty string. */
    private static String proxySettingsError(ConfigEntry entry) {
        if (entry instanceof ServiceIntentionsConfigEntry intentions) {
            return PermissionCheck.error(intentions);
        }

        return String.join(
                "; ",
                Loaded.VALIDATORS.stream()
                        .flatMap(validator -> validator.errors(entry).stream())
                        .toList());
    }
}
