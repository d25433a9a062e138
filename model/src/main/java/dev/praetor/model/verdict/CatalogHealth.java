package dev.praetor.model.verdict;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeService;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

    /** Lists at least the instances that fail or have a sidecar. */
    public record Service(String name, String peer, boolean isProxy, int count, List<Instance> instances) {}

    /** Judges a service that has at least one instance. */
    public static CatalogHealth ofService(String name, List<Instance> instances, List<Instance> proxies) {
        Service service = new Service(name, "", false, instances.size(), instances);
        return new CatalogHealth(List.of(judge(service, byDestination(proxies.stream()))), List.of());
    }

    /** Judges all local and imported instances, and the nodes of the checks that are not passing. */
    public static CatalogHealth ofInstances(List<CheckServiceNode> entries, List<FailingCheck> failing) {
        Map<List<String>, List<Instance>> byService = new HashMap<>();
        for (CheckServiceNode entry : entries) {
            Node node = entry.node();
            NodeService service = entry.service();
            if (node != null && service != null) {
                String peer = node.peerName();
                byService
                        .computeIfAbsent(List.of(service.service(), peer), _ -> new ArrayList<>())
                        .add(new Instance(
                                new Key(peer, service.service(), node.node(), service.id()),
                                new Key(
                                        peer,
                                        service.proxy().destinationServiceName(),
                                        node.node(),
                                        service.proxy().destinationServiceId()),
                                FailingCheck.failing(entry.checks())));
            }
        }
        List<Service> services = new ArrayList<>();
        byService.forEach((name, instances) -> services.add(new Service(
                name.getFirst(),
                name.getLast(),
                !instances.getFirst().destination().service().isEmpty(),
                instances.size(),
                instances)));
        return ofDatacenter(services, failing);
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
