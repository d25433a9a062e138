package dev.praetor.agent;

import dev.praetor.agent.config.Settings;
import dev.praetor.agent.local.PortRange;
import dev.praetor.agent.local.SidecarSettings;

/** Builds the sidecar settings from the configuration. Pure. */
final class SidecarSettingsFactory {

    private SidecarSettingsFactory() {}

    static SidecarSettings from(Settings settings) {
        SidecarSettings defaults = SidecarSettings.DEFAULTS;
        return new SidecarSettings(
                new PortRange(
                        settings.integer(
                                "ports.sidecar_min_port",
                                defaults.sidecarPorts().min()),
                        settings.integer(
                                "ports.sidecar_max_port",
                                defaults.sidecarPorts().max())),
                new PortRange(
                        settings.integer(
                                "ports.expose_min_port", defaults.exposePorts().min()),
                        settings.integer(
                                "ports.expose_max_port", defaults.exposePorts().max())),
                settings.flag("enable_central_service_config", defaults.centralConfig()));
    }
}
