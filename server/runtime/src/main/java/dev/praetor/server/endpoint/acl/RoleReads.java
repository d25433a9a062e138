package dev.praetor.server.endpoint.acl;

import dev.praetor.base.Lists;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.ACLLink;
import dev.praetor.model.acl.ACLRole;
import dev.praetor.model.acl.ACLRoleBatchGetRequest;
import dev.praetor.model.acl.ACLRoleBatchResponse;
import dev.praetor.model.acl.ACLRoleGetRequest;
import dev.praetor.model.acl.ACLRoleListRequest;
import dev.praetor.model.acl.ACLRoleListResponse;
import dev.praetor.model.acl.ACLRoleResponse;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.acl.GetAclRow;
import dev.praetor.state.acl.GetAclRows;
import dev.praetor.state.acl.ListAclRows;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Reads roles (http-api.md rows 11, 13 and 16). Thread-safe. */
record RoleReads(Watches watches) {

    Reply<RpcResponse<ACLRoleResponse>> get(ACLRoleGetRequest request, Permissions permissions) {
        boolean byName = request.roleId().isEmpty();
        if (!byName) {
            AclIds.require(request.roleId(), "role");
        }
        return watches.read(
                Read.row(
                                new GetAclRow<>(
                                        AclTables.ROLES,
                                        byName ? AclTables.ROLES_BY_NAME : null,
                                        byName ? request.roleName() : request.roleId()),
                                ACLRoleResponse::new)
                        .authorizedFor(permissions),
                request.options());
    }

    Reply<RpcResponse<ACLRoleListResponse>> list(ACLRoleListRequest request, Permissions permissions) {
        if (!request.policy().isEmpty()) {
            AclIds.require(request.policy(), "role");
        }
        return watches.read(
                Read.listing(
                                new ListAclRows<>(
                                        AclTables.ROLES, AclTables.ROLES_BY_NAME, new WithPolicy(request.policy())),
                                ACLRoleListResponse::new)
                        .authorizedFor(permissions),
                request.options());
    }

    /** Returns roles for replication to another datacenter. */
    Reply<RpcResponse<ACLRoleBatchResponse>> batch(ACLRoleBatchGetRequest request, Permissions permissions) {
        return watches.read(
                Read.listing(
                                new GetAclRows<>(AclTables.ROLES, Lists.orEmpty(request.roleIds())),
                                ACLRoleBatchResponse::new)
                        .authorizedFor(permissions),
                request.options());
    }

    /** Selects the roles that link to a policy, or all roles if the ID is empty. */
    private record WithPolicy(String policy) implements Predicate<ACLRole> {
        @Override
        public boolean test(ACLRole role) {
            return policy.isEmpty() || hasLink(role.policies(), policy);
        }
    }

    /** Whether any link has the ID. */
    static boolean hasLink(@Nullable List<ACLLink> links, String id) {
        for (int i = 0; links != null && i < links.size(); i++) {
            if (links.get(i).id().equalsIgnoreCase(id)) {
                return true;
            }
        }
        return false;
    }
}
