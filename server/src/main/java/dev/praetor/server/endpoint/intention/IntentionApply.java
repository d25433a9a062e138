package dev.praetor.server.endpoint.intention;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.intention.Intention;
import dev.praetor.model.intention.IntentionCodec;
import dev.praetor.model.intention.IntentionRequest;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.server.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Responses;

/** Writes or deletes an intention. Returns its ID, or an empty string if it has none. */
public final class IntentionApply implements ServiceMethod<IntentionRequest, String> {

    private final WritesByName byNames;
    private final WritesById byId;

    IntentionApply(WritesByName byNames, WritesById byId) {
        this.byNames = byNames;
        this.byId = byId;
    }

    @Override
    public Reply<RpcResponse<String>> call(IntentionRequest request, Permissions permissions) {
        Intention given = request.intention() == null ? IntentionCodec.ZERO : request.intention();
        if (!given.sourcePeer().isEmpty()) {
            throw new RpcException("SourcePeer field is not supported on this endpoint. Use config entries instead");
        }
        return switch (request.op()) {
            case IntentionRequest.CREATE -> byId.create(given, permissions).map(Responses::unshared);
            case IntentionRequest.UPDATE -> byId.update(given, permissions).map(_ -> Responses.unshared(given.id()));
            case IntentionRequest.UPSERT -> byNames.write(given, permissions).map(_ -> Responses.unshared(""));
            case IntentionRequest.DELETE ->
                given.id().isEmpty()
                        ? byNames.delete(given, permissions).map(_ -> Responses.unshared(""))
                        : byId.delete(given.id(), permissions).map(_ -> Responses.unshared(given.id()));
            default -> throw new RpcException("Invalid Intention operation: " + request.op());
        };
    }
}
