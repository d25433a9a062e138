package dev.praetor.state.acl;

import dev.praetor.model.acl.ACLTokenBootstrapRequest;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.command.CommandHandler;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.system.Counter;
import dev.praetor.state.system.Counters;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Transaction;
import org.jspecify.annotations.Nullable;

/** Creates the initial management token. Another bootstrap requires the reset index (semantics.md 11.5). */
public final class ApplyBootstrap implements CommandHandler<ACLTokenBootstrapRequest> {

    /** The error for a repeated bootstrap. */
    public static final String NOT_ALLOWED = "ACL bootstrap no longer allowed";

    @Override
    public @Nullable Object apply(ACLTokenBootstrapRequest command, Transaction transaction) {
        @Unsigned long expectedResetIndex = resetIndex(transaction);
        if (expectedResetIndex != 0 && command.resetIndex() != expectedResetIndex) {
            throw command.resetIndex() == 0
                    ? new CommandRejectedException(ErrorCode.ALREADY_BOOTSTRAPPED, NOT_ALLOWED)
                    : new CommandRejectedException("Invalid ACL bootstrap reset index");
        }
        transaction.protect();
        ApplyTokens.write(command.token(), null, transaction);
        Counters.raise(transaction, Counter.ACL_BOOTSTRAP, transaction.index());
        return null;
    }

    /** Returns the index that permits another bootstrap, or 0 before the first. */
    public static @Unsigned long resetIndex(StateReader state) {
        return Counters.get(state, Counter.ACL_BOOTSTRAP);
    }
}
