package dev.praetor.server.endpoint.kv;

import dev.praetor.base.go.GoDuration;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.model.kv.ExpiringKeyRequest;
import dev.praetor.model.kv.SetExpiringKey;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.TicketedWrite;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.state.kv.KeyTtlCommands;
import org.jspecify.annotations.Nullable;

/** Writes a key with a TTL. The log holds the deadline, so leader changes and restarts do not move it. */
record KvsSetExpiring(Proposals proposals, Clock clock) implements TicketedWrite<ExpiringKeyRequest, Boolean> {

    @Override
    public Reply<RpcResponse<Boolean>> call(ExpiringKeyRequest request, Permissions permissions) {
        if (request.dirEnt().key().isEmpty()) {
            throw new RpcException("Must provide key");
        }
        if (!ExpiringKeyRequest.isValidTtl(request.ttl())) {
            throw new RpcException(
                    "Invalid ttl " + GoDuration.format(request.ttl()) + ": must be " + ExpiringKeyRequest.TTL_RANGE);
        }
        long deadline = clock.wallMillis() + Math.ceilDiv(request.ttl().toNanos(), 1_000_000);
        return proposals
                .by(permissions)
                .propose(
                        KeyTtlCommands.SET_EXPIRING_KEY,
                        new SetExpiringKey(
                                RestoredCas.translate(request.dirEnt(), proposals.state()), request.cas(), deadline),
                        errorPrefix())
                .map(applied -> RpcResponse.written(responseTo(applied.result(), permissions), applied.index()));
    }

    @Override
    public Boolean responseTo(@Nullable Object result, Permissions permissions) {
        return Boolean.TRUE.equals(result);
    }

    @Override
    public String errorPrefix() {
        return "raft apply failed: ";
    }
}
