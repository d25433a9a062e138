package dev.praetor.agent.http.handler.agent;

import dev.praetor.agent.local.Conversions;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.LocalService;
import dev.praetor.agent.local.LocalSnapshot;
import dev.praetor.agent.local.ServiceDefinition;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.server.auth.Permissions;

/**
 * The permissions required to change local services and checks (http-api.md rows 55 to 63). Each method throws Consul's
 * permission error if one is missing.
 */
final class LocalWrites {

    private static final String PROXY = "connect-proxy";

    private LocalWrites() {}

    /** Requires write permission on a service. */
    static void service(Permissions rights, String name) {
        rights.require(Resource.SERVICE, Access.WRITE, name);
    }

    /** Registering a service also needs permission on the service and the checks that it replaces, and on a proxy's destination. */
    static void registration(Permissions rights, LocalSnapshot snapshot, ServiceDefinition definition) {
        service(rights, definition.name());
        LocalService replaced = snapshot.service(definition.effectiveId());
        if (replaced != null) {
            service(rights, replaced.service().service());
        }
        if (definition.kind().equals(PROXY) && definition.proxy() != null) {
            service(rights, definition.proxy().destinationServiceName());
        }
        for (String checkId : Conversions.serviceCheckIds(definition)) {
            LocalCheck existing = snapshot.check(checkId);
            if (existing != null) {
                check(rights, existing.check());
            }
        }
    }

    /** Requires write permission on the check's service, or on the node for a node check. */
    static void check(Permissions rights, HealthCheck check) {
        check(rights, check.serviceName(), check.node());
    }

    /**
     * @param service empty for a node check
     */
    static void check(Permissions rights, String service, String node) {
        if (service.isEmpty()) {
            rights.require(Resource.NODE, Access.WRITE, node);
        } else {
            service(rights, service);
        }
    }
}
