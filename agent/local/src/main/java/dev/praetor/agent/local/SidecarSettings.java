package dev.praetor.agent.local;

import dev.praetor.agent.config.Settings;
import dev.praetor.agent.config.key.MeshKeys;
import dev.praetor.model.central.CentralConfig;

/**
 * The agent's settings for proxies.
 *
 * @param sidecarPorts for sidecars that are defined without a port
 * @param exposePorts for the listeners through which proxies expose checks
 * @param centralConfig whether proxy defaults and service defaults are merged into proxies and gateways
 */
public record SidecarSettings(PortRange sidecarPorts, PortRange exposePorts, boolean centralConfig) {

    public static final SidecarSettings DEFAULTS = of(Settings.DEFAULTS);

    public static SidecarSettings of(Settings settings) {
        return new SidecarSettings(
                new PortRange(settings.get(MeshKeys.SIDECAR_MIN_PORT), settings.get(MeshKeys.SIDECAR_MAX_PORT)),
                new PortRange(settings.get(MeshKeys.EXPOSE_MIN_PORT), settings.get(MeshKeys.EXPOSE_MAX_PORT)),
                settings.get(MeshKeys.ENABLE_CENTRAL_SERVICE_CONFIG));
    }

    /** Returns a new registration, marked as waiting if it uses central configuration. */
    LocalService initial(LocalService local) {
        String kind = local.service().kind();
        return centralConfig && !kind.isEmpty() && CentralConfig.appliesTo(kind)
                ? local.withoutDefaults(CentralStatus.PENDING)
                : local;
    }
}
