package dev.praetor.state.acl;

import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLPolicyBatchSetRequest;
import dev.praetor.model.acl.ACLPolicyBuilder;
import dev.praetor.state.command.CommandHandler;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.table.Transaction;
import org.jspecify.annotations.Nullable;

/** Writes policies. Their names are unique. */
public final class ApplyPolicies implements CommandHandler<ACLPolicyBatchSetRequest> {

    @Override
    public @Nullable Object apply(ACLPolicyBatchSetRequest command, Transaction transaction) {
        transaction.protect();
        if (command.policies() != null) {
            command.policies().forEach(policy -> write(policy, transaction));
        }
        return null;
    }

    private static void write(ACLPolicy policy, Transaction transaction) {
        ACLPolicy sameName = transaction
                .table(AclTables.POLICIES)
                .rows(AclTables.POLICIES_BY_NAME)
                .get(AclTables.key(policy.name()));
        if (sameName != null && !sameName.id().equalsIgnoreCase(policy.id())) {
            throw new CommandRejectedException("A policy with name \"" + policy.name() + "\" already exists");
        }
        ACLPolicy existing = transaction.table(AclTables.POLICIES).rows().get(AclTables.key(policy.id()));
        transaction.put(
                AclTables.POLICIES,
                ACLPolicyBuilder.from(policy)
                        .raftIndex(RowIndexes.of(existing == null ? null : existing.raftIndex(), transaction))
                        .build());
    }
}
