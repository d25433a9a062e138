package dev.praetor.server.endpoint.intention;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.intention.Intention;
import dev.praetor.model.intention.IntentionCodec;
import dev.praetor.model.intention.IntentionRequest;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Responses;

/** Writes or deletes an intention. Returns its ID, or an empty string if it has none. */
public final class IntentionApply implements ServiceMethod<IntentionRequest, String> {

    private final WritesByName byName;
    private final WritesById byId;

    IntentionApply(WritesByName byName, WritesById byId) {
        this.byName = byName;
        this.byId = byId;
    }

    @Override
    public Reply<RpcResponse<String>> call(IntentionRequest request, Permissions permissions) {
        Intention intention = request.intention() == null ? IntentionCodec.ZERO : request.intention();
        if (!intention.sourcePeer().isEmpty()) {
            throw new RpcException("SourcePeer field is not supported on this endpoint. Use config entries instead");
        }
        return switch (request.op()) {
            case IntentionRequest.CREATE -> byId.create(intention, permissions).map(Responses::unshared);
            case IntentionRequest.UPDATE ->
                byId.update(intention, permissions).map(_ -> Responses.unshared(intention.id()));
            case IntentionRequest.UPSERT -> byName.write(intention, permissions).map(_ -> Responses.unshared(""));
            case IntentionRequest.DELETE ->
                intention.id().isEmpty()
                        ? byName.delete(intention, permissions).map(_ -> Responses.unshared(""))
                        : byId.delete(intention.id(), permissions).map(_ -> Responses.unshared(intention.id()));
            default -> throw new RpcException("Invalid Intention operation: " + request.op());
        };
    }
}
