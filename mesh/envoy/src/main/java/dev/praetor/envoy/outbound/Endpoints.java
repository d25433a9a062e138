package dev.praetor.envoy.outbound;

import dev.praetor.envoy.common.Addresses;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.Instance;
import dev.praetor.envoy.resource.Key;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.Resource;
import dev.praetor.envoy.resource.ResourceKey;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.catalog.ServiceAddress;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A cluster's endpoints. They do not depend on the calling service, so all callers in a datacenter share them.
 *
 * @param onlyPassing whether instances with a warning count as unhealthy
 * @param gateways the mesh gateways through which to reach the instances, or null to connect directly
 */
public record Endpoints(
        String name,
        Key<List<Instance>> instances,
        boolean onlyPassing,
        Input.@Nullable MeshGateways gateways,
        String callerDatacenter)
        implements ResourceKey {

    private static final int MAX_WEIGHT = 128;

    /**
     * Envoy multiplies a cluster's share of healthy endpoints by this percentage, and sends what is missing from 100% to
     * the next failover target. With its default of 140, one drained instance of two would divert 30% of the traffic.
     */
    private static final int FAILOVER_OVERPROVISIONING = 100_000;

    public static Endpoints direct(String name, Input<List<Instance>> instances, String callerDatacenter) {
        return new Endpoints(name, instances, false, null, callerDatacenter);
    }

    @Override
    public ResourceType type() {
        return ResourceType.ENDPOINTS;
    }

    @Override
    public Resource compute(Reader reader) {
        List<Instance> targets = reader.get(instances);
        boolean anyHealthy = targets.stream().anyMatch(instance -> instance.healthy(onlyPassing));
        List<Message> endpoints = new ArrayList<>();
        for (Instance instance : gateways == null ? targets : reader.get(gateways)) {
            ServiceAddress address = instance.addressFrom(callerDatacenter);
            // Envoy would reject all endpoints because of one that has a host name or an invalid port.
            if (Addresses.isIp(address.address()) && Addresses.isPort(address.port())) {
                boolean healthy =
                        gateways == null ? instance.healthy(onlyPassing) : anyHealthy && instance.healthy(false);
                endpoints.add(endpoint(address, healthy, instance.weight()));
            }
        }
        Message assignment = Message.of("endpoints", List.of(Message.of("lb_endpoints", endpoints)));
        if (Names.isFailoverCluster(name)) {
            assignment = assignment.with("policy.overprovisioning_factor", FAILOVER_OVERPROVISIONING);
        }
        return Resource.of(this, assignment);
    }

    public static Message endpoint(ServiceAddress address, boolean healthy, int weight) {
        return Message.of("endpoint.address", Addresses.socket(address.address(), address.port()))
                .with("health_status", healthy ? "HEALTHY" : "UNHEALTHY")
                .with("load_balancing_weight", Math.clamp(weight, 1, MAX_WEIGHT));
    }
}
