package dev.praetor.server.endpoint.agentless;

import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.agentless.Agentless;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.endpoint.StoredPermissions;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.table.StateReader;

/** The permissions to change stored instances and checks, with the errors of an agent. Missing objects need none. */
final class OwnedPermissions {

    private OwnedPermissions() {}

    static void requireInstance(Permissions permissions, StateReader state, String id) {
        ServiceInstance stored = CatalogReads.service(state, Agentless.NODE, id);
        if (stored != null) {
            permissions.require(Resource.SERVICE, Access.WRITE, stored.service().service());
        }
    }

    /** Returns whether the check exists. */
    static boolean requireCheck(Permissions permissions, StateReader state, String id) {
        HealthCheck stored = CatalogReads.check(state, Agentless.NODE, id);
        if (stored == null) {
            return false;
        }
        if (stored.serviceId().isEmpty()) {
            permissions.require(Resource.NODE, Access.WRITE, Agentless.NODE);
        } else {
            permissions.require(
                    Resource.SERVICE, Access.WRITE, new StoredPermissions(permissions, state).serviceOf(stored));
        }
        return true;
    }
}
