package dev.praetor.server.endpoint.acl;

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
import dev.praetor.server.watch.ViewRule;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.acl.GetAclRow;
import dev.praetor.state.acl.ListAclRows;
import java.util.List;
import java.util.Set;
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
                                new ListAclRows<>(AclTables.ROLES, AclTables.ROLES_BY_NAME),
                                new WithPolicy(request.policy()),
                                ACLRoleListResponse::new)
                        .authorizedFor(permissions),
                request.options());
    }

    /** Returns roles for replication to another datacenter. */
    Reply<RpcResponse<ACLRoleBatchResponse>> batch(ACLRoleBatchGetRequest request, Permissions permissions) {
        Set<String> ids = request.roleIds() == null ? Set.of() : Set.copyOf(request.roleIds());
        return watches.read(
                Read.listing(
                                new ListAclRows<>(AclTables.ROLES, AclTables.ROLES_BY_NAME),
                                (roles, meta) -> new ACLRoleBatchResponse(
                                        roles.stream()
                                                .filter(role -> ids.contains(role.id()))
                                                .toList(),
                                        meta))
                        .authorizedFor(permissions),
                request.options());
    }

    /** Selects the roles that link to a policy, or all roles if the ID is empty. */
    private record WithPolicy(String policy) implements ViewRule<List<ACLRole>, List<ACLRole>> {

        @Override
        public List<ACLRole> apply(List<ACLRole> roles) {
            return policy.isEmpty()
                    ? roles
                    : roles.stream()
                            .filter(role -> hasLink(role.policies(), policy))
                            .toList();
        }
    }

    /** Whether any link has the ID. */
    static boolean hasLink(@Nullable List<ACLLink> links, String id) {
        return links != null && links.stream().anyMatch(link -> link.id().equalsIgnoreCase(id));
    }
}
