package dev.praetor.server.endpoint.config;

import dev.praetor.model.config.entry.ConfigEntry;
import java.util.List;

/**
 * Validates the settings that become Envoy configuration. The implementation is above this module, so it is found with
 * a {@link java.util.ServiceLoader} on first use.
 */
public interface ProxySettingsValidator {

    /** Returns one message for each setting that no proxy could use. Pure. */
    List<String> errors(ConfigEntry entry);
}
