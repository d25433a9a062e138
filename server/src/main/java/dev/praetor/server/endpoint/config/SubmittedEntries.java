package dev.praetor.server.endpoint.config;

import dev.praetor.model.catalog.ServicePolicy;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.config.intention.ServiceIntentionsConfigEntry;
import dev.praetor.model.config.rule.PermissionCheck;
import dev.praetor.server.module.ProxySettingsValidator;

/**
 * The checks that apply only to entries that clients write. Replicated, restored and logged entries skip them, because
 * other releases may have accepted those.
 */
public final class SubmittedEntries {

    private SubmittedEntries() {}

    /** Returns why a client may not write an entry, or an empty string. */
    public static String error(ConfigEntry entry, ProxySettingsValidator validator) {
        String error = entry instanceof ServiceConfigEntry ? ServicePolicy.error(entry.meta()) : "";
        return error.isEmpty() ? proxySettingsError(entry, validator) : error;
    }

    /** Returns the errors in the settings that become Envoy configuration, or an empty string. */
    private static String proxySettingsError(ConfigEntry entry, ProxySettingsValidator validator) {
        if (entry instanceof ServiceIntentionsConfigEntry intentions) {
            return PermissionCheck.error(intentions);
        }

        return String.join("; ", validator.errors(entry));
    }
}
