package dev.praetor.state.catalog;

import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.Node;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.tree.Cursor;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Catalog lookups, on a snapshot or within a transaction. Methods without a scope read the local one. */
public final class CatalogReads {

    private CatalogReads() {}

    public static @Nullable Node node(StateReader state, String name) {
        return node(state, Scope.LOCAL, name);
    }

    public static @Nullable Node node(StateReader state, Scope scope, String name) {
        return state.table(CatalogTables.NODES).rows().get(CatalogTables.nodeKey(scope, name));
    }

    /** The node with an ID. */
    public static @Nullable Node nodeById(StateReader state, String id) {
        return id.isEmpty()
                ? null
                : state.table(CatalogTables.NODES)
                        .rows(CatalogTables.NODES_BY_ID)
                        .get(CatalogTables.idKey(Scope.LOCAL, id));
    }

    /**
     * Looks up a node by an ID prefix of at least two hex digits, ignoring dashes; null if it is ambiguous.
     * An odd last character is ignored as in Consul.
     */
    static @Nullable Node nodeByIdPrefix(StateReader state, Scope scope, String idPrefix) {
        String even = idPrefix.substring(0, idPrefix.length() / 2 * 2);
        long digits = even.chars().filter(character -> character != '-').count();
        if (digits < 2 || digits % 2 != 0) {
            return null;
        }
        Cursor<Node> nodes = state.table(CatalogTables.NODES)
                .rows(CatalogTables.NODES_BY_ID)
                .prefix(CatalogTables.idKey(scope, even));
        if (!nodes.next()) {
            return null;
        }
        Node found = nodes.value();
        return nodes.next() ? null : found;
    }

    /** An instance by its node and ID. */
    public static @Nullable ServiceInstance service(StateReader state, String node, String id) {
        return state.table(CatalogTables.SERVICES).rows().get(CatalogTables.serviceKey(node, id));
    }

    /**
     * A stored spelling of a service name, which lookups match in any letter case. Returns the given name if an
     * instance spells it exactly that way, or if the service has no instances.
     */
    public static String serviceSpelling(StateReader state, String name) {
        if (state.table(CatalogTables.SERVICE_NAMES).rows().get(CatalogTables.summaryKey(name)) != null) {
            return name;
        }
        Cursor<ServiceInstance> instances = state.table(CatalogTables.SERVICES)
                .rows(CatalogTables.SERVICES_BY_NAME)
                .prefix(new KeyBuilder().name(name).build());
        return instances.next() ? instances.value().service().service() : name;
    }

    /** The instances of a service, by node and ID. */
    public static List<ServiceInstance> instances(StateReader state, String service) {
        return Instances.of(state, Scope.LOCAL, service, false);
    }

    /** The gateways of all kinds, by node and ID. */
    public static List<ServiceInstance> gateways(StateReader state) {
        return state.table(CatalogTables.SERVICES)
                .rows(CatalogTables.GATEWAYS)
                .prefix(Scope.LOCAL.prefix())
                .toList();
    }

    /** The gateways, and then the sidecars by their destination. */
    public static List<ServiceInstance> proxies(StateReader state) {
        List<ServiceInstance> proxies = gateways(state);
        Cursor<ServiceInstance> endpoints = state.table(CatalogTables.SERVICES)
                .rows(CatalogTables.SERVICES_BY_DESTINATION)
                .prefix(Scope.LOCAL.prefix());
        while (endpoints.next()) {
            if (endpoints.value().service().kind().equals(CatalogTables.SIDECAR)) {
                proxies.add(endpoints.value());
            }
        }
        return proxies;
    }

    /** The instances on a node, by ID. */
    public static List<ServiceInstance> services(StateReader state, String node) {
        return services(state, Scope.LOCAL, node);
    }

    public static List<ServiceInstance> services(StateReader state, Scope scope, String node) {
        return state.table(CatalogTables.SERVICES)
                .rows()
                .prefix(CatalogTables.nodeKey(scope, node))
                .toList();
    }

    public static boolean hasServices(StateReader state, String node) {
        return state.table(CatalogTables.SERVICES).rows().hasPrefix(CatalogTables.nodeKey(Scope.LOCAL, node));
    }

    /** A check by its node and ID. */
    public static @Nullable HealthCheck check(StateReader state, String node, String checkId) {
        return state.table(CatalogTables.CHECKS).rows().get(CatalogTables.checkKey(node, checkId));
    }

    /** The checks of a node and of the services on it, by ID. */
    public static List<HealthCheck> checks(StateReader state, String node) {
        return checks(state, Scope.LOCAL, node);
    }

    public static List<HealthCheck> checks(StateReader state, Scope scope, String node) {
        return state.table(CatalogTables.CHECKS)
                .rows()
                .prefix(CatalogTables.nodeKey(scope, node))
                .toList();
    }

    /** The checks of one service on a node, by ID; an empty service ID selects the node checks. */
    public static List<HealthCheck> checks(StateReader state, String node, String serviceId) {
        return state.table(CatalogTables.CHECKS)
                .rows(CatalogTables.CHECKS_BY_SERVICE_ID)
                .prefix(new KeyBuilder().name(node).name(serviceId).build())
                .toList();
    }

    /** Returns an instance's health as discovery sees it. */
    public static String health(StateReader state, ServiceInstance instance) {
        return health(state, instance, true);
    }

    /**
     * Returns the worst status of an instance's checks and its node's. As in discovery, an unknown status is a warning.
     *
     * @param suspicions whether a suspect instance counts as critical, or has the status of its other checks
     */
    public static String health(StateReader state, ServiceInstance instance, boolean suspicions) {
        return healthWithout(state, instance, check -> !suspicions && check.isSuspicion());
    }

    /** Returns the health that an instance would have without some checks. */
    public static String healthWithout(StateReader state, ServiceInstance instance, Predicate<HealthCheck> ignored) {
        String worst = HealthCheck.PASSING;
        for (String owner : List.of("", instance.service().id())) {
            for (HealthCheck check : checks(state, instance.node(), owner)) {
                if (ignored.test(check)) {
                    continue;
                }
                if (check.isCritical()) {
                    return HealthCheck.CRITICAL;
                }
                worst = check.isPassing() ? worst : HealthCheck.WARNING;
            }
        }
        return worst;
    }

    /** Returns whether node metadata contains all pairs of a filter. */
    static boolean matches(@Nullable Map<String, String> meta, Map<String, String> filter) {
        return filter.isEmpty() || (meta != null && meta.entrySet().containsAll(filter.entrySet()));
    }

    /** Returns the checks that are not passing, in a new list. */
    static List<HealthCheck> failingChecks(StateReader state) {
        return state.table(CatalogTables.CHECKS)
                .rows(CatalogTables.FAILING_CHECKS)
                .prefix(Scope.LOCAL.prefix())
                .toList();
    }
}
