package dev.praetor.migration.standby;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.protocol.auth.TokenResolver;
import dev.praetor.rpc.delivery.LeaderHold;
import dev.praetor.server.auth.remote.RemoteTokenResolver;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Resolves tokens like a client agent while Consul has the current state. */
record SwitchedTokens(TokenResolver local, RemoteTokenResolver consul, BooleanSupplier inConsul)
        implements TokenResolver {
    @Override
    public Permissions of(String token) {
        if (inConsul.getAsBoolean()) {
            // The local state is empty or an old copy, in which a deleted token may still exist.
            throw new RpcException(ErrorCode.NO_LEADER, LeaderHold.NO_LEADER + ": a standby has no tokens of its own");
        }
        return local.of(token);
    }

    @Override
    public @Nullable Reply<Permissions> resolveAsync(String token) {
        return inConsul.getAsBoolean() ? consul.of(token) : local.resolveAsync(token);
    }
}
