package dev.praetor.server.endpoint.acl;

import dev.praetor.model.acl.ACLLink;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLRole;
import dev.praetor.protocol.RpcException;
import dev.praetor.state.acl.AclTables;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Resolves links by ID or name. The ID takes precedence. */
final class Links {

    private final AclTools tools;

    Links(AclTools tools) {
        this.tools = tools;
    }

    /**
     * Resolves and deduplicates policy links.
     *
     * @param mustExist whether a policy linked by ID must exist; a policy linked by name always must
     */
    @Nullable
    List<ACLLink> policies(@Nullable List<ACLLink> links, boolean mustExist) {
        return resolve(links, mustExist, "policy", (byName, value) -> {
            ACLPolicy policy = tools.find(AclTables.POLICIES, byName ? AclTables.POLICIES_BY_NAME : null, value);
            return policy == null ? null : new ACLLink(policy.id(), policy.name());
        });
    }

    /** Resolves and deduplicates role links. Every role must exist. */
    @Nullable
    List<ACLLink> roles(@Nullable List<ACLLink> links) {
        return resolve(links, true, "role", (byName, value) -> {
            ACLRole role = tools.find(AclTables.ROLES, byName ? AclTables.ROLES_BY_NAME : null, value);
            return role == null ? null : new ACLLink(role.id(), role.name());
        });
    }

    private static @Nullable List<ACLLink> resolve(
            @Nullable List<ACLLink> links,
            boolean mustExist,
            String kind,
            BiFunction<Boolean, String, @Nullable ACLLink> find) {
        if (links == null) {
            return null;
        }
        Map<String, ACLLink> found = new LinkedHashMap<>();
        for (ACLLink link : links) {
            boolean byName = link.id().isEmpty();
            String value = byName ? link.name() : link.id();
            ACLLink linked = find.apply(byName, value);
            if (linked == null && (byName || mustExist)) {
                throw new RpcException(
                        "No such ACL " + kind + " with " + (byName ? "name" : "ID") + " \"" + value + "\"");
            }
            ACLLink resolved = linked == null ? new ACLLink(value, "") : linked;
            found.putIfAbsent(resolved.id(), resolved);
        }
        return List.copyOf(found.values());
    }
}
