package dev.praetor.server.endpoint.intention;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.intention.Intention;
import dev.praetor.model.intention.IntentionCodec;
import dev.praetor.model.intention.IntentionRequest;
import dev.praetor.server.auth.Permissions;
import dev.praetor.server.endpoint.Answers;
import dev.praetor.server.route.RpcException;
import dev.praetor.server.route.RpcResponse;
import dev.praetor.server.route.ServiceMethod;

/** Writes or deletes an intention. Returns its ID, or an empty string if it has none. */
public final class IntentionApply implements ServiceMethod<IntentionRequest, String> {

    private final ByNames byNames;
    private final ById byId;

    IntentionApply(ByNames byNames, ById byId) {
        this.byNames = byNames;
        this.byId = byId;
    }

    @Override
    public Reply<RpcResponse<String>> call(IntentionRequest request, Permissions rights) {
        Intention given = request.intention() == null ? IntentionCodec.ZERO : request.intention();
        if (!given.sourcePeer().isEmpty()) {
            throw new RpcException("SourcePeer field is not supported on this endpoint. Use config entries instead");
        }
        return switch (request.op()) {
            case IntentionRequest.CREATE -> byId.create(given, rights).map(Answers::own);
            case IntentionRequest.UPDATE -> byId.update(given, rights).map(_ -> Answers.own(given.id()));
            case IntentionRequest.UPSERT -> byNames.write(given, rights).map(_ -> Answers.own(""));
            case IntentionRequest.DELETE ->
                given.id().isEmpty()
                        ? byNames.delete(given, rights).map(_ -> Answers.own(""))
                        : byId.delete(given.id(), rights).map(_ -> Answers.own(given.id()));
            default -> throw new RpcException("Invalid Intention operation: " + request.op());
        };
    }
}
