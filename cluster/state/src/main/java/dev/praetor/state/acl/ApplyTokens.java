package dev.praetor.state.acl;

import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBatchSetRequest;
import dev.praetor.model.acl.ACLTokenBuilder;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.state.command.CommandHandler;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.feature.UsedFeatures;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Transaction;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes tokens. A token's accessor ID and secret are immutable and unique. */
public final class ApplyTokens implements CommandHandler<ACLTokenBatchSetRequest> {

    /** The error for a login that would grant no permissions. */
    public static final String NO_PRIVILEGES = "Token has no privileges";

    @Override
    public @Nullable Object apply(ACLTokenBatchSetRequest command, Transaction transaction) {
        transaction.protect();
        if (command.tokens() != null) {
            for (ACLToken token : command.tokens()) {
                ACLToken existing = find(transaction, token);
                if (!command.cas() || indexMatches(existing, token)) {
                    validate(token, command, transaction);
                    write(token, existing, transaction);
                }
            }
        }
        return null;
    }

    private static @Nullable ACLToken find(StateReader state, ACLToken token) {
        return state.table(AclTables.TOKENS).rows().get(AclTables.key(token.accessorId()));
    }

    /** Returns whether the check-and-set index matches. Index 0 means that the token must not exist. */
    private static boolean indexMatches(@Nullable ACLToken existing, ACLToken token) {
        long expectedIndex = token.raftIndex().modifyIndex();
        return existing == null
                ? expectedIndex == 0
                : expectedIndex == existing.raftIndex().modifyIndex();
    }

    private static void validate(ACLToken token, ACLTokenBatchSetRequest command, Transaction transaction) {
        if (command.fromReplication() && token.local()) {
            throw new CommandRejectedException("Cannot replicate local tokens");
        }
        if (!command.allowMissingLinks()) {
            Links.requirePolicies(transaction, token.policies());
            Links.requireRoles(transaction, token.roles());
        }
        if (!token.authMethod().isEmpty()
                && !command.fromReplication()
                && transaction.table(AclTables.AUTH_METHODS).rows().get(AclTables.key(token.authMethod())) == null) {
            throw new CommandRejectedException("No such auth method with Name: " + token.authMethod());
        }
        if (command.prohibitUnprivileged() && !hasPrivileges(Links.resolve(transaction, token))) {
            throw new CommandRejectedException(ErrorCode.TOKEN_WITHOUT_PRIVILEGES, NO_PRIVILEGES);
        }
    }

    private static boolean hasPrivileges(ACLToken token) {
        return has(token.policies())
                || has(token.roles())
                || has(token.serviceIdentities())
                || has(token.nodeIdentities())
                || has(token.templatedPolicies());
    }

    private static boolean has(@Nullable List<?> grants) {
        return grants != null && !grants.isEmpty();
    }

    /** Returns whether tokens keep their identity. Below that version, some servers could not store it. */
    public static boolean storesIdentities(StateReader state) {
        return UsedFeatures.version(state).includes(ClusterVersion.V5);
    }

    private static ACLTokenBuilder storable(ACLToken token, StateReader state) {
        ACLTokenBuilder builder = ACLTokenBuilder.from(token);
        return token.identity().isEmpty() || storesIdentities(state)
                ? builder
                : builder.identity("").identityName("");
    }

    /** Writes a token whose links were checked. */
    static void write(ACLToken token, @Nullable ACLToken existing, Transaction transaction) {
        if (existing != null && !existing.secretId().equals(token.secretId())) {
            throw new CommandRejectedException("The ACL Token SecretID field is immutable");
        }
        ACLToken sameSecret = transaction
                .table(AclTables.TOKENS)
                .rows(AclTables.TOKENS_BY_SECRET)
                .get(AclTables.secretKey(token.secretId()));
        if (sameSecret != null && !sameSecret.accessorId().equalsIgnoreCase(token.accessorId())) {
            throw new CommandRejectedException("another token has the same SecretID");
        }
        transaction.put(
                AclTables.TOKENS,
                storable(token, transaction)
                        .raftIndex(RowIndexes.of(existing == null ? null : existing.raftIndex(), transaction))
                        .build());
    }
}
