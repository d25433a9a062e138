package dev.praetor.agent.http.handler.agent;

import dev.praetor.agent.definition.ServiceDefinition;
import dev.praetor.agent.local.Conversions;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.LocalService;
import dev.praetor.agent.local.LocalSnapshot;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.central.ProxyCode;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.protocol.auth.ProxyCodePermission;
import java.util.stream.Stream;

/**
 * The permissions required to change local services and checks (http-api.md rows 55 to 63). Each method throws Consul's
 * permission error if one is missing.
 */
final class LocalWrites {

    private static final String PROXY = "connect-proxy";

    private LocalWrites() {}

    /** Requires write permission on a service. */
    static void requireServiceWrite(Permissions permissions, String name) {
        permissions.require(Resource.SERVICE, Access.WRITE, name);
    }

    /**
     * Registering a service also needs permission on the service and the checks that it replaces, and on a proxy's
     * destination. Code for Envoy needs {@code mesh:write}.
     */
    static void requireRegistrationWrite(
            Permissions permissions, LocalSnapshot snapshot, ServiceDefinition definition) {
        requireServiceWrite(permissions, definition.name());
        LocalService replaced = snapshot.service(definition.effectiveId());
        if (replaced != null) {
            requireServiceWrite(permissions, replaced.service().service());
        }
        if (definition.kind().equals(PROXY) && definition.proxy() != null) {
            requireServiceWrite(permissions, definition.proxy().destinationServiceName());
        }
        ProxyCodePermission.require(
                permissions, () -> Stream.ofNullable(definition.proxy()).flatMap(ProxyCode::in));
        for (String checkId : Conversions.serviceCheckIds(definition)) {
            LocalCheck existing = snapshot.check(checkId);
            if (existing != null) {
                requireCheckWrite(permissions, existing.check());
            }
        }
    }

    /** Requires write permission on the check's service, or on the node for a node check. */
    static void requireCheckWrite(Permissions permissions, HealthCheck check) {
        requireCheckWrite(permissions, check.serviceName(), check.node());
    }

    /**
     * @param service empty for a node check
     */
    static void requireCheckWrite(Permissions permissions, String service, String node) {
        if (service.isEmpty()) {
            permissions.require(Resource.NODE, Access.WRITE, node);
        } else {
            requireServiceWrite(permissions, service);
        }
    }
}
