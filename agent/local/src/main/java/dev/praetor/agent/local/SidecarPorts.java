package dev.praetor.agent.local;

import dev.praetor.agent.definition.ServiceDefinition;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Assigns ports to the sidecars of one registration or reload. Not thread-safe. */
final class SidecarPorts {

    private final PortRange range;
    private final Map<String, Integer> byService = new HashMap<>();

    SidecarPorts(PortRange range) {
        this.range = range;
    }

    /** Gives sidecars the ports that they had before the agent started. */
    SidecarPorts reserveAssigned(AssignedPorts assigned, List<ServiceDefinition> definitions) {
        for (ServiceDefinition definition : definitions) {
            ServiceDefinition sidecar = definition.sidecar();
            if (sidecar != null && sidecar.port() <= 0) {
                String id = Sidecars.id(definition.effectiveId());
                reserve(id, assigned.ofSidecar(id));
            }
        }
        return this;
    }

    /** Keeps the ports of existing services from other sidecars. */
    SidecarPorts reserveExisting(Collection<LocalService> services) {
        services.forEach(local -> reserve(local.id(), local.service().port()));
        return this;
    }

    /** Keeps the explicit ports of new services and their sidecars from other sidecars. */
    SidecarPorts reserveDefined(List<ServiceDefinition> definitions) {
        for (ServiceDefinition definition : definitions) {
            reserve(definition.effectiveId(), definition.port());
            ServiceDefinition sidecar = definition.sidecar();
            if (sidecar != null) {
                reserve(Sidecars.id(definition.effectiveId()), sidecar.port());
            }
        }
        return this;
    }

    private void reserve(String serviceId, int port) {
        if (range.contains(port)) {
            byService.put(serviceId, port);
        }
    }

    /**
     * Returns a sidecar's current port, or else the lowest free one.
     *
     * @throws DefinitionRejectedException if no port is free
     */
    int assign(String sidecarId) {
        if (!range.isEnabled()) {
            throw new DefinitionRejectedException(
                    "no port provided for sidecar_service and auto-assignment disabled in config");
        }
        Integer current = byService.remove(sidecarId);
        Set<Integer> used = Set.copyOf(byService.values());
        int port = current == null || used.contains(current) ? range.lowestFree(used) : current;
        if (port == 0) {
            throw new DefinitionRejectedException(
                    "no port provided for sidecar_service and none left in the configured range [" + range.min() + ", "
                            + range.max() + "]");
        }
        byService.put(sidecarId, port);
        return port;
    }
}
