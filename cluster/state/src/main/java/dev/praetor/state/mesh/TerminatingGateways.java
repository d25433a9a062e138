package dev.praetor.state.mesh;

import dev.praetor.base.memory.Budget;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.ServiceNode;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.config.gateway.TerminatingGatewayConfigEntry;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.catalog.ListCheckServiceNodes;
import dev.praetor.state.catalog.ListServiceInstances;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.config.FindEntries;
import dev.praetor.state.gateway.GatewayLinks;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Adds terminating gateways to the mesh endpoints of their services. Commands do so only once virtual IPs are enabled,
 * so that the log entries before that keep their outcome. A change to a
 * gateway then raises the marks of its services, so a query for a service need not watch the gateways.
 */
public final class TerminatingGateways {

    /**
     * A query for a service's mesh endpoints. Of the config entries, it reads only those of terminating gateways, and if
     * one has a wildcard, the service's defaults.
     */
    public sealed interface Endpoints {
        String service();
    }

    private TerminatingGateways() {}

    /** Returns the query for a service's instances or mesh endpoints, with their nodes and checks. */
    public static Query<List<CheckServiceNode>> health(Scope scope, String service, boolean connect) {
        Query<List<CheckServiceNode>> direct = new ListCheckServiceNodes(scope, service, connect);
        return connect && scope.isLocal() ? new WithChecks(Names.lower(service), direct) : direct;
    }

    /** Returns the query for a service's instances or mesh endpoints, with their nodes. */
    public static Query<List<ServiceNode>> catalog(Scope scope, String service, boolean connect) {
        Query<List<ServiceNode>> direct = new ListServiceInstances(scope, service, connect);
        return connect && scope.isLocal() ? new WithNodes(Names.lower(service), direct) : direct;
    }

    private record WithChecks(String service, Query<List<CheckServiceNode>> direct)
            implements Query<List<CheckServiceNode>>, Endpoints {

        @Override
        public Indexed<List<CheckServiceNode>> run(StateSnapshot snapshot) {
            return withGateways(
                    snapshot,
                    service,
                    direct,
                    gateway -> new ListCheckServiceNodes(gateway, false),
                    instance -> instance.service() != null && isGateway(instance.service()));
        }

        @Override
        public Indexed<List<CheckServiceNode>> update(
                StateSnapshot snapshot, List<CheckServiceNode> earlier, @Unsigned long since) {
            // Gateways come last.
            boolean hadGateway = !earlier.isEmpty()
                    && isGateway(Objects.requireNonNull(earlier.getLast().service()));
            return hadGateway || !gatewaysOf(snapshot, service).isEmpty()
                    ? run(snapshot)
                    : direct.update(snapshot, earlier, since);
        }

        @Override
        public Interest interest() {
            return direct.interest();
        }
    }

    private record WithNodes(String service, Query<List<ServiceNode>> direct)
            implements Query<List<ServiceNode>>, Endpoints {

        @Override
        public Indexed<List<ServiceNode>> run(StateSnapshot snapshot) {
            return withGateways(
                    snapshot,
                    service,
                    direct,
                    gateway -> new ListServiceInstances(gateway, false),
                    instance -> instance.serviceKind().equals(GatewayLinks.TERMINATING));
        }

        @Override
        public Interest interest() {
            return direct.interest();
        }
    }

    private static <T> Indexed<List<T>> withGateways(
            StateSnapshot snapshot,
            String service,
            Query<List<T>> direct,
            Function<String, Query<List<T>>> instances,
            Predicate<T> isGateway) {
        Indexed<List<T>> result = direct.run(snapshot);
        List<String> gateways = gatewaysOf(snapshot, service);
        if (gateways.isEmpty()) {
            return result;
        }
        List<T> all = new ArrayList<>(result.value());
        gateways.forEach(gateway -> instances.apply(gateway).run(snapshot).value().stream()
                .filter(isGateway)
                .forEach(all::add));
        return new Indexed<>(result.index(), all);
    }

    private static List<String> gatewaysOf(StateSnapshot snapshot, String service) {
        return VirtualIps.isEnabled(snapshot)
                ? GatewayLinks.gatewaysOf(snapshot, service, GatewayLinks.TERMINATING)
                : List.of();
    }

    public static boolean isGateway(NodeService service) {
        return service.kind().equals(GatewayLinks.TERMINATING);
    }

    /** Returns the services whose mesh endpoints include an instance, if it is a terminating gateway. */
    public static List<String> servedBy(StateReader state, NodeService instance) {
        return isGateway(instance)
                ? linked(state, FindEntries.get(state, GatewayLinks.TERMINATING, instance.service()))
                : List.of();
    }

    /** Returns the services whose gateways may differ because one version of a row was added or removed. */
    public static List<String> relinkedBy(StateReader state, Table<?> table, @Nullable Object row) {
        if (table.equals(VirtualIpTables.STATUS)) {
            return FindEntries.ofKind(state, GatewayLinks.TERMINATING).stream()
                    .flatMap(entry -> linked(state, entry).stream())
                    .toList();
        }
        return switch (row) {
            case TerminatingGatewayConfigEntry entry -> linked(state, entry);
            case ServiceConfigEntry defaults when defaults.destination() != null -> ifWildcard(state, defaults.name());
            case ServiceInstance instance
            when instance.service().kind().isEmpty() ->
                ifWildcard(state, instance.service().service());
            case null, default -> List.of();
        };
    }

    private static List<String> ifWildcard(StateReader state, String service) {
        return VirtualIps.isEnabled(state) && GatewayLinks.hasTerminatingWildcard(state) ? List.of(service) : List.of();
    }

    private static List<String> linked(StateReader state, @Nullable ConfigEntry entry) {
        return VirtualIps.isEnabled(state)
                ? GatewayLinks.of(state, entry, Budget.unlimited()).stream()
                        .map(link -> link.service().name())
                        .toList()
                : List.of();
    }

    /** Returns the instances of the terminating gateways that have a config entry. */
    static List<ServiceInstance> configured(StateReader state) {
        return FindEntries.ofKind(state, GatewayLinks.TERMINATING).stream()
                .flatMap(entry -> instances(state, entry.name()).stream())
                .toList();
    }

    static List<ServiceInstance> instances(StateReader state, String gateway) {
        return state
                .table(CatalogTables.SERVICES)
                .rows(CatalogTables.SERVICES_BY_NAME)
                .prefix(new KeyBuilder().name(gateway).build())
                .toList()
                .stream()
                .filter(instance -> isGateway(instance.service()))
                .toList();
    }
}
