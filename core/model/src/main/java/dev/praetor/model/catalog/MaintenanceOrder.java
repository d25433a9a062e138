package dev.praetor.model.catalog;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Asks an agent to enter or leave maintenance mode. The agent must claim it first.
 *
 * @param serviceId empty for the whole node
 * @param serviceName the service on which the caller's permission was checked
 * @param passedWithin the greatest age of each check's last success, or null for an unconditional order
 */
@GoStruct("MaintenanceOrder")
public record MaintenanceOrder(
        @Key("ID") String id,
        @Key("ServiceID") String serviceId,
        String serviceName,
        boolean enable,
        String reason,
        @OmitEmpty @Nullable Duration passedWithin) {

    /** Whether this order covers the agent's instance with its ID, which may differ from the one in the catalog. */
    public boolean appliesTo(@Nullable NodeService local) {
        return local == null ? serviceId.isEmpty() : local.service().equals(serviceName);
    }
}
