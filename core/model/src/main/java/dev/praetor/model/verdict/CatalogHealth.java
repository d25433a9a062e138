package dev.praetor.model.verdict;

import dev.praetor.base.Lists;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCounts;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeService;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The health that the catalog shows. An instance is as healthy as the worst of its own checks, its node's and its
 * sidecar's. Pure.
 *
 * @param services worst first, including those that pass
 * @param nodes those that are not passing, worst first
 */
public record CatalogHealth(List<ServiceHealth> services, List<Failure> nodes) {

    public static final CatalogHealth EMPTY = new CatalogHealth(List.of(), List.of());

    /** Identifies an instance. A proxy whose destination has no ID serves all instances on its node. */
    public record Key(String peer, String service, String node, String id) {
        Stream<Key> asDestination() {
            return Stream.of(this, new Key(peer, service, node, ""));
        }
    }

    /** The destination's service is empty unless the instance is a proxy. */
    public record Instance(Key key, Key destination, List<FailingCheck> failing) {}

    /** Lists at least the instances that fail or have a failing sidecar. */
    public record Service(String name, String peer, boolean isProxy, int count, List<Instance> instances) {}

    /** Judges a service that has at least one instance. */
    public static CatalogHealth ofService(String name, List<Instance> instances, List<Instance> proxies) {
        Service service = new Service(name, "", false, instances.size(), instances);
        return new CatalogHealth(List.of(judge(service, byDestination(proxies.stream()))), List.of());
    }

    /** Judges all local and imported instances, and the nodes of the checks. Passing instances are only counted. */
    public static CatalogHealth ofInstances(List<CheckServiceNode> entries, List<HealthCheck> checks) {
        Set<String> nodesOfFailingProxies = entries.stream()
                .filter(entry -> isProxy(entry) && fails(entry))
                .map(entry -> Objects.requireNonNull(entry.node()).node())
                .collect(Collectors.toSet());
        Map<List<String>, List<CheckServiceNode>> byService = new HashMap<>();
        for (CheckServiceNode entry : entries) {
            if (entry.node() != null && entry.service() != null) {
                byService
                        .computeIfAbsent(
                                List.of(entry.service().service(), entry.node().peerName()), _ -> new ArrayList<>())
                        .add(entry);
            }
        }
        List<Service> services = new ArrayList<>();
        byService.forEach((name, all) -> services.add(new Service(
                name.getFirst(),
                name.getLast(),
                isProxy(all.getFirst()),
                all.size(),
                all.stream()
                        .filter(entry -> fails(entry)
                                || nodesOfFailingProxies.contains(
                                        Objects.requireNonNull(entry.node()).node()))
                        .map(CatalogHealth::instanceOf)
                        .toList())));
        return ofDatacenter(services, FailingCheck.failing(checks));
    }

    private static boolean isProxy(CheckServiceNode entry) {
        return entry.node() != null
                && entry.service() != null
                && !entry.service().proxy().destinationServiceName().isEmpty();
    }

    private static boolean fails(CheckServiceNode entry) {
        for (HealthCheck check : Lists.orEmpty(entry.checks())) {
            if (!check.isPassing()) {
                return true;
            }
        }
        return false;
    }

    private static Instance instanceOf(CheckServiceNode entry) {
        Node node = Objects.requireNonNull(entry.node());
        NodeService service = Objects.requireNonNull(entry.service());
        return new Instance(
                new Key(node.peerName(), service.service(), node.node(), service.id()),
                new Key(
                        node.peerName(),
                        service.proxy().destinationServiceName(),
                        node.node(),
                        service.proxy().destinationServiceId()),
                FailingCheck.failing(entry.checks()));
    }

    /** Judges all services, and the nodes of the checks that are not passing. */
    public static CatalogHealth ofDatacenter(List<Service> services, List<FailingCheck> failing) {
        List<Instance> instances = services.stream()
                .flatMap(service -> service.instances().stream())
                .toList();
        Map<Key, List<FailingCheck>> sidecars = byDestination(instances.stream());
        Set<Key> destinations = instances.stream()
                .flatMap(instance -> instance.key().asDestination())
                .collect(Collectors.toSet());
        return new CatalogHealth(
                services.stream()
                        .filter(service -> service.count() > 0)
                        // A proxy is listed only if its failure counts for no other service.
                        .filter(service -> !service.isProxy()
                                || service.instances().stream()
                                        .anyMatch(proxy -> !proxy.failing().isEmpty()
                                                && !destinations.contains(proxy.destination())))
                        .map(service -> judge(service, sidecars))
                        .sorted(ServiceHealth.WORST_FIRST)
                        .toList(),
                failing.stream()
                        .filter(check -> check.serviceId().isEmpty())
                        .collect(Collectors.groupingBy(FailingCheck::node))
                        .entrySet()
                        .stream()
                        .flatMap(node -> Failure.of(node.getKey(), "", node.getValue()).stream())
                        .sorted(Failure.WORST_FIRST)
                        .toList());
    }

    public HealthCounts counts() {
        return new HealthCounts(
                equals(EMPTY),
                countServices(HealthState.DOWN),
                services.stream().filter(ServiceHealth::isSuspect).count(),
                countServices(HealthState.DEGRADED),
                countServices(HealthState.WARNING),
                countServices(HealthState.MAINTENANCE),
                countNodes(HealthState.CRITICAL),
                countNodes(HealthState.WARNING),
                countNodes(HealthState.MAINTENANCE));
    }

    private long countServices(HealthState state) {
        return services.stream()
                .filter(service -> service.state() == state && !service.isSuspect())
                .count();
    }

    private long countNodes(HealthState state) {
        return nodes.stream().filter(node -> node.state() == state).count();
    }

    private static Map<Key, List<FailingCheck>> byDestination(Stream<Instance> instances) {
        return instances.collect(Collectors.groupingBy(
                Instance::destination, Collectors.flatMapping(proxy -> proxy.failing().stream(), Collectors.toList())));
    }

    private static ServiceHealth judge(Service service, Map<Key, List<FailingCheck>> sidecars) {
        List<Failure> failures = new ArrayList<>();
        for (Instance instance : service.instances()) {
            // A sidecar's checks come last, because one of them mirrors the instance's.
            List<FailingCheck> checks = new ArrayList<>(instance.failing());
            instance.key().asDestination().forEach(key -> checks.addAll(sidecars.getOrDefault(key, List.of())));
            Failure.of(instance.key().node(), instance.key().id(), checks).ifPresent(failures::add);
        }
        return ServiceHealth.of(service.name(), service.peer(), service.count(), failures);
    }
}
