package dev.praetor.server.endpoint.kv;

import dev.praetor.base.Bytes;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.TicketedWrite;
import dev.praetor.server.endpoint.LockDelays;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.endpoint.StoreDeletion;
import dev.praetor.state.command.Command;
import dev.praetor.state.modules.MessageType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes or deletes a key, or deletes a tree. Returns whether a conditional operation succeeded; a plain set or delete
 * returns false (wire-rpc.md section 5). Acquiring a key during its lock delay returns false for any session, without
 * proposing a command (semantics.md 2.6, 2.9).
 */
public record KvsApply(Proposals proposals, LockDelays lockDelays, StoreDeletion storeDeletion)
        implements TicketedWrite<KVSRequest, Boolean> {

    private static final String DELETE_TREE = "delete-tree";
    private static final String LOCK = "lock";

    @Override
    public Reply<RpcResponse<Boolean>> call(KVSRequest request, Permissions permissions) {
        if (request.dirEnt().key().isEmpty() && !request.op().equals(DELETE_TREE)) {
            return Reply.failed(new RpcException("Must provide key"));
        }
        KeyPermissions.requireChange(permissions, request.op(), request.dirEnt().key());
        KVSRequest command = new KVSRequest(
                request.datacenter(),
                request.op(),
                RestoredCas.translate(request.dirEnt(), proposals.state()),
                Responses.NO_TOKEN);
        if (StoreDeletion.isRequested(request.op(), request.dirEnt())) {
            return storeDeletion.prepare().then(_ -> write(proposals, command, permissions));
        }
        return request.op().equals(LOCK) ? acquire(command, permissions) : write(proposals, command, permissions);
    }

    private Reply<RpcResponse<Boolean>> acquire(KVSRequest command, Permissions permissions) {
        Bytes key = command.dirEnt().key();
        return proposals.holding(
                lockDelays.precondition(List.of(key), new Command(MessageType.KVS, command)),
                command,
                held -> lockDelays.remaining(key).isPositive()
                        ? Reply.of(Responses.unshared(false))
                        : write(held, command, permissions));
    }

    private Reply<RpcResponse<Boolean>> write(Proposals target, KVSRequest command, Permissions permissions) {
        return target.by(permissions)
                .propose(MessageType.KVS, command, errorPrefix())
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
