package dev.praetor.cli.command.connect.envoy;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import java.util.List;

/** The flags for running Envoy as a gateway. They are recognized so that their use gets a clear error. */
final class GatewayFlags {
    static final String UNSUPPORTED =
            "Praetor does not support gateways yet. Use -sidecar-for or -proxy-id to run a sidecar.";

    private static final String NOTE = " Gateways are not supported yet.";

    private final Setting<String> kind;
    private final Setting<Boolean> mesh;
    private final Setting<Boolean> register;
    private final Setting<Boolean> exposeServers;

    GatewayFlags(FlagSet flags) {
        kind = flags.string("gateway", "", "Kind of gateway to run: api, ingress, mesh or terminating." + NOTE);
        mesh = flags.bool("mesh-gateway", "Deprecated form of -gateway=mesh." + NOTE);
        register = flags.bool("register", "Registers the gateway before starting it." + NOTE);
        exposeServers = flags.bool("expose-servers", "Routes WAN federation through the mesh gateway." + NOTE);
        flags.string("service", "", "Service name of the gateway." + NOTE);
        flags.value("address", "LAN address of the gateway." + NOTE);
        flags.value("wan-address", "WAN address of the gateway." + NOTE);
        flags.list("bind-address", "Address for the gateway to listen on, as `<name>=<ip>:<port>`." + NOTE);
        flags.string(
                "deregister-after-critical",
                "6h",
                "How long the gateway may be critical before it is deregistered." + NOTE);
    }

    void reject() throws ClientException {
        if (!List.of("", "api", "ingress", "mesh", "terminating").contains(kind.get())) {
            throw new ClientException("Gateway must be one of: api, terminating, mesh, or ingress");
        }
        if (!kind.get().isEmpty() || mesh.get() || exposeServers.get()) {
            throw new ClientException(UNSUPPORTED);
        }
        if (register.get()) {
            throw new ClientException("Auto-Registration can only be used for gateways");
        }
    }
}
