package dev.praetor.model.catalog;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.GoType;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An agent's report on the health of one instance, or of its node. It changes no definition.
 *
 * @param id the agent's node ID
 * @param service the {@linkplain Endpoints#of endpoint} that the checks probe; null for the node
 * @param checks all of its checks. A report on an instance may add the failures of its node that the catalog lacks
 */
@GoStruct("HealthUpdate")
public record HealthUpdate(
        String datacenter,
        String node,
        @GoType("types.NodeID") @Key("ID") String id,
        @Nullable NodeService service,
        @Nullable List<HealthCheck> checks,
        @Inline WriteRequest writeRequest)
        implements AddressedWrite {

    /** Returns the instance's ID, or an empty string for the node. */
    public String serviceId() {
        return service == null ? "" : service.id();
    }
}
