package dev.praetor.state.join;

import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.join.JoinErrors;
import dev.praetor.model.join.JoinTokenCommand;
import dev.praetor.model.join.StoredJoinToken;
import dev.praetor.model.join.StoredJoinTokenBuilder;
import dev.praetor.state.command.CommandHandler;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.table.Transaction;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates or deletes a join token, and deletes those that have expired. */
final class ApplyJoinToken implements CommandHandler<JoinTokenCommand> {

    /** Bounds the table, and with it the work of this command. */
    static final int MAX_TOKENS = 1_000;

    @Override
    public @Nullable Object apply(JoinTokenCommand command, Transaction transaction) {
        List<StoredJoinToken> all = JoinTables.tokens(transaction);
        List<StoredJoinToken> expired =
                all.stream().filter(token -> !token.isUsable(command.now())).toList();
        StoredJoinToken token = command.token();
        switch (command.op()) {
            case JoinTokenCommand.CREATE -> {
                if (all.size() - expired.size() >= MAX_TOKENS) {
                    throw new CommandRejectedException(
                            ErrorCode.CONFLICT,
                            JoinErrors.CONFLICT + "the limit of " + MAX_TOKENS
                                    + " join tokens is reached; delete some, or create one with several uses");
                }
                expired.forEach(each -> remove(each, transaction));
                write(token, token.uses(), transaction);
            }
            case JoinTokenCommand.DELETE -> {
                expired.forEach(each -> remove(each, transaction));
                remove(token, transaction);
            }
            default -> throw new CommandRejectedException("invalid join token operation: " + command.op());
        }
        return null;
    }

    /** Stores a token with the given remaining uses, or deletes it if there are none. */
    static void write(StoredJoinToken token, int uses, Transaction transaction) {
        if (uses <= 0) {
            remove(token, transaction);
            return;
        }
        transaction.put(
                JoinTables.TOKENS,
                StoredJoinTokenBuilder.from(token)
                        .uses(uses)
                        .modifyIndex(transaction.index())
                        .build());
    }

    private static void remove(StoredJoinToken token, Transaction transaction) {
        transaction.remove(JoinTables.TOKENS, JoinTables.tokenKey(token.id()));
    }
}
