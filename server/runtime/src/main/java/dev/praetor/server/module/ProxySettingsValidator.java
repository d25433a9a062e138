package dev.praetor.server.module;

import dev.praetor.model.config.entry.ConfigEntry;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Validates the settings that become Envoy configuration. The implementation is above this module, so the agent passes
 * it in {@code ServerExtensions}.
 */
public interface ProxySettingsValidator {
    /** For a server without an agent, which configures no proxies. */
    ProxySettingsValidator NONE = (_, _) -> List.of();

    /** Returns one message for each setting that no proxy could use, unless the stored entry has it too. Pure. */
    List<String> errors(ConfigEntry entry, @Nullable ConfigEntry stored);
}
