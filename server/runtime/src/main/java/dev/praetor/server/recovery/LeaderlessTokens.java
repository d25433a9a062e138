package dev.praetor.server.recovery;

import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.QuorumRecovery;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.migration.MigrationRecord;
import dev.praetor.model.migration.StoredMigration;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.protocol.auth.TokenResolver;
import dev.praetor.server.auth.StateTokenResolver;
import dev.praetor.server.module.ServerContext;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.migration.MigrationStateModule;
import dev.praetor.state.modules.MessageType;
import java.util.Set;

/**
 * Resolves tokens without a leader. A restarted server applies its log only once a leader commits it, so until then
 * tokens come from a private replay of the log. Thread-safe.
 *
 * @param migrating whether this server has {@code migration.from_consul}
 */
record LeaderlessTokens(ServerContext context, boolean migrating) {
    /** These commands write most of the data and cannot affect a token. */
    private static final Set<CommandType> SKIPPED = Set.of(MessageType.KVS, MessageType.TXN, MessageType.REGISTER);

    /** Resolves a token. Fails with {@link RpcException} if it does not exist. */
    Reply<Permissions> of(String token) {
        QuorumRecovery raft = context.consensus().recovery();
        AclSettings acl = context.settings().acl();
        if (!acl.enabled() || raft == null || context.consensus().lastContactMillis() >= 0) {
            return resolve(token);
        }
        Reply<Permissions> logged = Reply.by(Thread::startVirtualThread, () -> raft.loggedState(SKIPPED))
                .then(state -> isStandby(state)
                        ? resolve(token)
                        : Reply.of(new StateTokenResolver(
                                        () -> state, context.clock(), context.datacenter(), acl.allowByDefault())
                                .of(token)));
        // A secondary datacenter may not replicate tokens.
        return logged.otherwise(cause -> context.isPrimaryDatacenter() ? Reply.failed(explain(cause)) : resolve(token));
    }

    /** A server without a Raft configuration has no tokens, so "ACL not found" would blame a valid one. */
    private Throwable explain(Throwable cause) {
        boolean hasJoined = migrating || !context.consensus().members().isEmpty();
        return hasJoined || ErrorCode.of(cause) != ErrorCode.TOKEN_NOT_FOUND
                ? cause
                : new RpcException("this server has not joined a cluster, so it has no tokens yet; start the other"
                        + " servers, and check that this one can reach an address in retry_join. If they run,"
                        + " repeat this request on one that has its data");
    }

    /** A standby's log has no tokens, or an old copy of Consul's. */
    boolean isStandby(StateSnapshot state) {
        StoredMigration stored = MigrationStateModule.read(state);
        return migrating && (stored == null || stored.isIn(MigrationRecord.STANDBY));
    }

    /** No leader may ever return to verify a missing token, so the local state decides. */
    private Reply<Permissions> resolve(String token) {
        return context.tokens()
                .resolve(token)
                .otherwise(cause -> ErrorCode.of(cause) == ErrorCode.TOKEN_UNVERIFIED
                        ? Reply.failed(TokenResolver.unknown(token))
                        : Reply.failed(cause instanceof TryAgainException ? RpcException.from(cause) : cause));
    }
}
