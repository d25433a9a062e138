package dev.praetor.state.acl;

import dev.praetor.model.acl.ACLRole;
import dev.praetor.model.acl.ACLRoleBatchSetRequest;
import dev.praetor.model.acl.ACLRoleBuilder;
import dev.praetor.state.command.CommandHandler;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.table.Transaction;
import org.jspecify.annotations.Nullable;

/** Writes roles. Their names are unique. */
public final class ApplyRoles implements CommandHandler<ACLRoleBatchSetRequest> {

    @Override
    public @Nullable Object apply(ACLRoleBatchSetRequest command, Transaction transaction) {
        transaction.protect();
        if (command.roles() != null) {
            command.roles().forEach(role -> write(role, command.allowMissingLinks(), transaction));
        }
        return null;
    }

    private static void write(ACLRole role, boolean allowMissingLinks, Transaction transaction) {
        ACLRole sameName =
                transaction.table(AclTables.ROLES).rows(AclTables.ROLES_BY_NAME).get(AclTables.key(role.name()));
        if (sameName != null && !sameName.id().equalsIgnoreCase(role.id())) {
            throw new CommandRejectedException("A role with name \"" + role.name() + "\" already exists");
        }
        if (!allowMissingLinks) {
            Links.requirePolicies(transaction, role.policies());
        }
        ACLRole existing = transaction.table(AclTables.ROLES).rows().get(AclTables.key(role.id()));
        transaction.put(
                AclTables.ROLES,
                ACLRoleBuilder.from(role)
                        .raftIndex(RowIndexes.of(existing == null ? null : existing.raftIndex(), transaction))
                        .build());
    }
}
