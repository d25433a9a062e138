package dev.praetor.state.acl;

import dev.praetor.model.acl.ACLBindingRule;
import dev.praetor.model.acl.ACLBindingRuleBatchSetRequest;
import dev.praetor.model.acl.ACLBindingRuleBuilder;
import dev.praetor.state.command.CommandHandler;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.table.Transaction;
import org.jspecify.annotations.Nullable;

/** Writes binding rules. Each rule's auth method must exist. */
public final class ApplyBindingRules implements CommandHandler<ACLBindingRuleBatchSetRequest> {

    @Override
    public @Nullable Object apply(ACLBindingRuleBatchSetRequest command, Transaction transaction) {
        transaction.protect();
        if (command.bindingRules() != null) {
            command.bindingRules().forEach(rule -> write(rule, transaction));
        }
        return null;
    }

    private static void write(ACLBindingRule rule, Transaction transaction) {
        if (transaction.table(AclTables.AUTH_METHODS).rows().get(AclTables.key(rule.authMethod())) == null) {
            throw new CommandRejectedException("failed inserting acl binding rule: auth method not found");
        }
        ACLBindingRule existing =
                transaction.table(AclTables.BINDING_RULES).rows().get(AclTables.key(rule.id()));
        transaction.put(
                AclTables.BINDING_RULES,
                ACLBindingRuleBuilder.from(rule)
                        .raftIndex(RowIndexes.of(existing == null ? null : existing.raftIndex(), transaction))
                        .build());
    }
}
