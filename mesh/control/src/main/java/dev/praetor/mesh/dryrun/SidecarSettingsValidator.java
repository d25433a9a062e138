package dev.praetor.mesh.dryrun;

import dev.praetor.envoy.sidecar.EntryCheck;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.server.module.ProxySettingsValidator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Validates a config entry with the parsers that sidecars use. */
public final class SidecarSettingsValidator implements ProxySettingsValidator {

    @Override
    public List<String> errors(ConfigEntry entry, @Nullable ConfigEntry stored) {
        return EntryCheck.errors(entry, stored);
    }
}
