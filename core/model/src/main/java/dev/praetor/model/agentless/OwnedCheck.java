package dev.praetor.model.agentless;

import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.wire.GoStruct;

/**
 * A check in a {@link ClusterRegistration}.
 *
 * @param check the catalog row; its status is empty unless the definition sets one
 * @param definition JSON that may hold secrets; empty for the check that represents maintenance mode
 */
@GoStruct("OwnedCheck")
public record OwnedCheck(HealthCheck check, String definition) {

    @Override
    public String toString() {
        return "OwnedCheck[" + check.checkId() + "]";
    }
}
