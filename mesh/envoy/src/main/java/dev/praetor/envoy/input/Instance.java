package dev.praetor.envoy.input;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.ServiceAddress;
import dev.praetor.model.catalog.Weights;
import dev.praetor.model.mesh.ServiceVirtualIp;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An instance that accepts mesh traffic.
 *
 * @param service the service whose certificate the instance presents
 * @param lan the address for callers in the same datacenter
 * @param wan the address for callers in other datacenters
 * @param weight the weight for its current health
 * @param virtualIps the addresses under which transparent proxies reach the service
 * @param createIndex decides which of two instances with the same address is the current one
 */
public record Instance(
        String service,
        String datacenter,
        ServiceAddress lan,
        ServiceAddress wan,
        Health health,
        int weight,
        boolean dialedDirectly,
        List<String> virtualIps,
        long createIndex) {

    /** The worst status of an instance's checks. */
    public enum Health {
        PASSING,
        WARNING,
        CRITICAL
    }

    private static final String VIRTUAL_IP_TAG = "consul-virtual";
    private static final Comparator<Instance> ORDER = Comparator.comparing(
                    (Instance instance) -> instance.lan().address())
            .thenComparingInt(instance -> instance.lan().port())
            .thenComparingLong(Instance::createIndex);

    /**
     * Reduces a query result and sorts it by address, so that shuffled results are equal.
     *
     * @param service the service that was queried; empty for gateways
     * @param datacenter the datacenter that returned the result
     */
    public static List<Instance> of(List<CheckServiceNode> nodes, String service, String datacenter) {
        List<Instance> instances = new ArrayList<>(nodes.size());
        for (CheckServiceNode entry : nodes) {
            if (entry.node() != null && entry.service() != null) {
                instances.add(of(entry.node(), entry.service(), health(entry.checks()), service, datacenter));
            }
        }
        instances.sort(ORDER);
        return List.copyOf(instances);
    }

    private static Instance of(Node node, NodeService instance, Health health, String queried, String datacenter) {
        Map<String, ServiceAddress> tagged = Objects.requireNonNullElse(instance.taggedAddresses(), Map.of());
        Map<String, String> nodeTagged = Objects.requireNonNullElse(node.taggedAddresses(), Map.of());
        ServiceAddress own = new ServiceAddress(instance.address(), instance.port());
        Weights weights = Objects.requireNonNullElse(instance.weights(), new Weights(1, 1));
        boolean gateway = instance.kind().equals("terminating-gateway");
        List<String> virtualIps = (gateway
                        ? Stream.of(VIRTUAL_IP_TAG + ":" + queried)
                        : Stream.of(VIRTUAL_IP_TAG, ServiceVirtualIp.TAGGED_IPV6_ADDRESS, "virtual"))
                .filter(tagged::containsKey)
                .map(tag -> Objects.requireNonNull(tagged.get(tag)).address())
                .toList();
        String service = instance.kind().equals("connect-proxy")
                ? instance.proxy().destinationServiceName()
                : instance.service();
        return new Instance(
                gateway && !queried.isEmpty() ? queried : service,
                node.datacenter().isEmpty() ? datacenter : node.datacenter(),
                withDefaults(own, node.address(), instance.port()),
                withDefaults(
                        tagged.getOrDefault("wan", own),
                        nodeTagged.getOrDefault("wan", node.address()),
                        instance.port()),
                health,
                health == Health.WARNING ? weights.warning() : weights.passing(),
                instance.proxy().transparentProxy().dialedDirectly(),
                virtualIps,
                instance.raftIndex().createIndex());
    }

    private static ServiceAddress withDefaults(ServiceAddress address, String host, int port) {
        return new ServiceAddress(
                address.address().isEmpty() ? host : address.address(), address.port() == 0 ? port : address.port());
    }

    private static Health health(@Nullable List<HealthCheck> checks) {
        Health worst = Health.PASSING;
        for (HealthCheck check : Objects.requireNonNullElse(checks, List.<HealthCheck>of())) {
            if (check.isCritical()) {
                return Health.CRITICAL;
            }
            if (!check.isPassing()) {
                worst = Health.WARNING;
            }
        }
        return worst;
    }

    /** Returns the address for a caller in the given datacenter. */
    public ServiceAddress addressFrom(String callerDatacenter) {
        return datacenter.equals(callerDatacenter) ? lan : wan;
    }

    /** Returns whether the instance should receive traffic. */
    public boolean healthy(boolean onlyPassing) {
        return weight > 0 && (health == Health.PASSING || (health == Health.WARNING && !onlyPassing));
    }
}
