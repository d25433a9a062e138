package dev.praetor.server.endpoint.config;

import dev.praetor.base.memory.Budget;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.memory.MemoryLimitException;
import dev.praetor.model.chain.LegacyChainGraph;
import dev.praetor.model.config.chain.ServiceResolverConfigEntry;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.gateway.TerminatingGatewayConfigEntry;
import dev.praetor.server.endpoint.binding.BoundGateways;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.mesh.GatewayVirtualIps;
import dev.praetor.state.table.StateReader;

/** Limits the work that a config entry causes once it is in the log, where nothing may reject it for its cost. */
final class DerivedWork {

    private static final long MAX_VALIDATION_BYTES = 8L << 20;

    private DerivedWork() {}

    /** Returns the limit that writing an entry would exceed, or an empty string. */
    static String error(ConfigEntry entry, StateReader state) {
        ConfigEntry stored = ConfigTables.lookup(state).find(entry.kind(), entry.name());
        if (stored != null && CheckedWrites.isSame(entry, stored)) {
            return "";
        }
        try {
            switch (entry) {
                case ServiceResolverConfigEntry resolver ->
                    LegacyChainGraph.chargeValidation(
                            resolver,
                            Budget.of(
                                    MAX_VALIDATION_BYTES,
                                    "validating the resolver",
                                    "use the same case for its service name in all failover targets"));
                case TerminatingGatewayConfigEntry gateway ->
                    GatewayVirtualIps.charge(
                            state,
                            gateway,
                            Budget.of(
                                    HeapShare.GATEWAY_LINKS.bytes(),
                                    "adding the services' virtual IPs to each gateway instance",
                                    "link fewer services; " + HeapShare.REMEDY));
                default -> BoundGateways.requireBounded(entry, state);
            }
            return entry instanceof TerminatingGatewayConfigEntry gateway
                    ? GatewayVirtualIps.shortage(state, gateway)
                    : "";
        } catch (MemoryLimitException exceeded) {
            return String.valueOf(exceeded.getMessage());
        }
    }
}
