package dev.praetor.agent.local;

import dev.praetor.model.central.CentralConfig;

/**
 * The agent's settings for proxies.
 *
 * @param sidecarPorts for sidecars that are defined without a port
 * @param exposePorts for the listeners through which proxies expose checks
 * @param centralConfig whether proxy defaults and service defaults are merged into proxies and gateways
 */
public record SidecarSettings(PortRange sidecarPorts, PortRange exposePorts, boolean centralConfig) {

    public static final SidecarSettings DEFAULTS =
            new SidecarSettings(new PortRange(21_000, 21_255), new PortRange(21_500, 21_755), true);

    /** Returns a new registration, marked as waiting if it uses central configuration. */
    LocalService initial(LocalService local) {
        String kind = local.service().kind();
        return centralConfig && !kind.isEmpty() && CentralConfig.appliesTo(kind)
                ? local.withoutDefaults(CentralStatus.PENDING)
                : local;
    }
}
