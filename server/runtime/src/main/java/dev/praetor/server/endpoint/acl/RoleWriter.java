package dev.praetor.server.endpoint.acl;

import com.google.re2j.Pattern;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.ACLRole;
import dev.praetor.model.acl.ACLRoleBatchDeleteRequest;
import dev.praetor.model.acl.ACLRoleBatchSetRequest;
import dev.praetor.model.acl.ACLRoleBuilder;
import dev.praetor.model.acl.ACLRoleDeleteRequest;
import dev.praetor.model.acl.ACLRoleSetRequest;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.ContentHash;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.endpoint.Uuids;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.modules.MessageType;
import java.util.List;

/** Creates, updates and deletes roles (http-api.md rows 12, 14 and 15). Thread-safe. */
final class RoleWriter {

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-]{1,256}");
    private static final IdentityRules IDENTITIES = new IdentityRules(IdentityRules.Owner.ROLE, false);

    private final AclTools tools;
    private final Links links;

    RoleWriter(AclTools tools) {
        this.tools = tools;
        this.links = new Links(tools);
    }

    Reply<RpcResponse<ACLRole>> set(ACLRoleSetRequest request, Permissions permissions) {
        ACLRole role = request.role();
        if (role.name().isEmpty()) {
            throw new RpcException("Invalid Role: no Name is set");
        }
        if (!NAME.matcher(role.name()).matches()) {
            throw new RpcException("Invalid Role: invalid Name. Only alphanumeric characters, '-' and '_' are allowed");
        }
        if (!role.id().isEmpty()) {
            requireReplaceable(role.id());
        }
        ACLRole sameName = tools.find(AclTables.ROLES, AclTables.ROLES_BY_NAME, role.name());
        if (sameName != null && !sameName.id().equals(role.id())) {
            // Consul capitalizes the message only for a new role.
            String subject = role.id().isEmpty() ? "A Role with Name " : "A role with name ";
            throw new RpcException("Invalid Role: " + subject + GoQuote.quote(role.name()) + " already exists");
        }
        ACLRole written = ContentHash.with(ACLRoleBuilder.from(role)
                .id(role.id().isEmpty() ? tools.newId() : role.id())
                .policies(links.policies(role.policies(), false))
                .serviceIdentities(IDENTITIES.services(role.serviceIdentities()))
                .nodeIdentities(IDENTITIES.nodes(role.nodeIdentities()))
                .templatedPolicies(IDENTITIES.templated(role.templatedPolicies()))
                .build());
        return tools.write(
                MessageType.ACL_ROLE_SET,
                new ACLRoleBatchSetRequest(List.of(written), false),
                "role upsert",
                AclTables.ROLES,
                written.id());
    }

    private void requireReplaceable(String id) {
        if (!Uuids.isValid(id)) {
            throw new RpcException("Role ID invalid UUID");
        }
        if (tools.find(AclTables.ROLES, id) == null) {
            throw new RpcException("cannot find role " + id);
        }
    }

    /** Tokens keep their now dangling links to the role. */
    Reply<RpcResponse<String>> delete(ACLRoleDeleteRequest request, Permissions permissions) {
        AclIds.require(request.roleId(), "role");
        ACLRole role = tools.requireExisting(AclTables.ROLES, request.roleId(), "role");
        return tools.propose(
                        MessageType.ACL_ROLE_DELETE, new ACLRoleBatchDeleteRequest(List.of(role.id())), "role delete")
                .map(_ -> Responses.unshared(role.name()));
    }
}
