package dev.praetor.model.operator;

import dev.praetor.model.wire.GoStruct;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The catalog usage of a datacenter.
 *
 * @param services the number of service names
 * @param connectServiceInstances mesh instances by kind, with every kind present
 * @param billableServiceInstances instances other than mesh components and the servers' own service
 */
@GoStruct("ServiceUsage")
public record ServiceUsage(
        int services,
        int serviceInstances,
        @Nullable Map<String, Integer> connectServiceInstances,
        int billableServiceInstances,
        int nodes) {}
