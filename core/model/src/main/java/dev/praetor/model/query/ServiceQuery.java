package dev.praetor.model.query;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.GoType;
import dev.praetor.model.wire.Key;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Selects the instances that a query returns.
 *
 * @param samenessGroup a Consul Enterprise feature; always empty when stored
 * @param failover where to look if there are no local instances
 * @param onlyPassing whether to exclude instances with warnings as well as critical ones
 * @param near the node to sort by proximity to; {@code _agent} for the caller's agent, {@code _ip} for the node with
 *     the caller's address, empty for random order
 * @param tags required tags, or excluded ones if prefixed with {@code !}
 * @param nodeMeta required node metadata
 * @param serviceMeta required service metadata
 * @param connect whether to return mesh-capable instances
 * @param peer the peer that the service was imported from; empty for a local service
 */
@GoStruct("ServiceQuery")
public record ServiceQuery(
        String service,
        String samenessGroup,
        QueryFailoverOptions failover,
        boolean onlyPassing,

        @Key("IgnoreCheckIDs") @GoType("[]types.CheckID") @Nullable
        List<String> ignoreCheckIds,

        String near,
        @Nullable List<String> tags,
        @Nullable Map<String, String> nodeMeta,
        @Nullable Map<String, String> serviceMeta,
        boolean connect,
        String peer) {}
