package dev.praetor.state.acl;

import dev.praetor.model.acl.ACLAuthMethodBatchDeleteRequest;
import dev.praetor.state.command.CommandHandler;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.Table;
import dev.praetor.state.table.Transaction;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Deletes auth methods, along with their tokens and binding rules. */
public final class RemoveAuthMethods implements CommandHandler<ACLAuthMethodBatchDeleteRequest> {

    @Override
    public @Nullable Object apply(ACLAuthMethodBatchDeleteRequest command, Transaction transaction) {
        if (command.authMethodNames() != null) {
            for (String name : command.authMethodNames()) {
                if (transaction.remove(AclTables.AUTH_METHODS, AclTables.key(name)) != null) {
                    removeByMethod(
                            name,
                            AclTables.TOKENS,
                            token -> token.authMethod(),
                            token -> token.accessorId(),
                            transaction);
                    removeByMethod(
                            name, AclTables.BINDING_RULES, rule -> rule.authMethod(), rule -> rule.id(), transaction);
                }
            }
        }
        return null;
    }

    private static <R> void removeByMethod(
            String method,
            Table<R> table,
            Function<R, String> methodOf,
            Function<R, String> id,
            Transaction transaction) {
        List<R> rows = transaction.table(table).rows().prefix(new byte[0]).toList();
        for (R row : rows) {
            if (Names.same(methodOf.apply(row), method)) {
                transaction.remove(table, AclTables.key(id.apply(row)));
            }
        }
    }
}
