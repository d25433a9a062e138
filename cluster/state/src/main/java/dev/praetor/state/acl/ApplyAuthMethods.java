package dev.praetor.state.acl;

import dev.praetor.model.acl.ACLAuthMethod;
import dev.praetor.model.acl.ACLAuthMethodBatchSetRequest;
import dev.praetor.model.acl.ACLAuthMethodBuilder;
import dev.praetor.state.command.CommandHandler;
import dev.praetor.state.table.Transaction;
import org.jspecify.annotations.Nullable;

/** Writes auth methods. */
public final class ApplyAuthMethods implements CommandHandler<ACLAuthMethodBatchSetRequest> {

    @Override
    public @Nullable Object apply(ACLAuthMethodBatchSetRequest command, Transaction transaction) {
        if (command.authMethods() != null) {
            command.authMethods().forEach(method -> write(method, transaction));
        }
        return null;
    }

    private static void write(ACLAuthMethod method, Transaction transaction) {
        ACLAuthMethod existing =
                transaction.table(AclTables.AUTH_METHODS).rows().get(AclTables.key(method.name()));
        transaction.put(
                AclTables.AUTH_METHODS,
                ACLAuthMethodBuilder.from(method)
                        .raftIndex(RowIndexes.of(existing == null ? null : existing.raftIndex(), transaction))
                        .build());
    }
}
