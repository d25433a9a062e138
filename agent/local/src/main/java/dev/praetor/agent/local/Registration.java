package dev.praetor.agent.local;

import dev.praetor.agent.definition.ServiceDefinition;
import dev.praetor.check.CheckType;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;

/** A service and its checks, ready to be added to the local state. */
record Registration(LocalService service, List<LocalCheck> checks) {

    /**
     * Converts a definition. Returns the service, followed by its sidecar if it has one.
     *
     * @param ports assigns a port to a sidecar ID
     */
    static List<Registration> of(
            String node,
            ServiceDefinition definition,
            String token,
            Origin origin,
            SidecarSettings settings,
            ToIntFunction<String> ports) {
        Registration service = of(
                node, definition, settings.initial(new LocalService(Conversions.service(definition), token, origin)));
        ServiceDefinition sidecar =
                definition.sidecar() == null ? null : Sidecars.of(definition, settings.ipv6(), ports);
        if (sidecar == null) {
            return List.of(service);
        }
        NodeService proxy = NodeServiceBuilder.from(Conversions.service(sidecar))
                .locallyRegisteredAsSidecar(true)
                .build();
        String proxyToken = sidecar.token().isEmpty() ? token : sidecar.token();
        return List.of(service, of(node, sidecar, settings.initial(new LocalService(proxy, proxyToken, origin))));
    }

    private static Registration of(String node, ServiceDefinition definition, LocalService local) {
        List<CheckType> types = definition.allChecks();
        List<LocalCheck> checks = new ArrayList<>();
        for (int index = 0; index < types.size(); index++) {
            CheckType type = types.get(index);
            HealthCheck check = Conversions.serviceCheck(node, local.service(), type, index + 1, types.size());
            checks.add(new LocalCheck(check, type, local.token(), local.origin(), null));
        }
        return new Registration(local, checks);
    }

    /** Returns a service with its checks as the files last defined it, or nothing if they did not. */
    static List<Registration> configuredIn(LocalSnapshot state, String id) {
        LocalService service = state.service(id);
        if (service == null || service.origin() != Origin.CONFIG) {
            return List.of();
        }
        return List.of(new Registration(
                service,
                state.checksOf(id).stream()
                        .filter(check -> check.origin() == Origin.CONFIG)
                        .toList()));
    }

    /** @param replaceExistingChecks whether to remove the service's other checks */
    LocalSnapshot addTo(LocalSnapshot state, boolean replaceExistingChecks) {
        LocalSnapshot next = replaceExistingChecks ? state.withoutServiceAndChecks(service.id()) : state;
        next = next.with(service.replacing(state.service(service.id())));
        for (LocalCheck check : checks) {
            next = SharedCheckIds.add(next, check, state);
        }
        return next;
    }
}
