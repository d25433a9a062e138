package dev.praetor.server.endpoint.intention;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.intention.Intention;
import dev.praetor.model.intention.IntentionQueryCheck;
import dev.praetor.model.intention.IntentionQueryCheckResponse;
import dev.praetor.model.intention.IntentionQueryRequest;
import dev.praetor.model.intention.Intentions;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.state.config.FindIntentions;
import java.util.List;

/**
 * Checks whether one service may connect to another. Requires only read access to the destination service, because the
 * response does not reveal the intentions.
 *
 * @param allowByDefault whether to allow a connection that matches no intention
 */
public record IntentionCheck(Consensus consensus, boolean allowByDefault)
        implements ServiceMethod<IntentionQueryRequest, IntentionQueryCheckResponse> {

    @Override
    public Reply<RpcResponse<IntentionQueryCheckResponse>> call(
            IntentionQueryRequest request, Permissions permissions) {
        IntentionQueryCheck check = request.check();
        if (check == null) {
            throw new RpcException("Check must be specified on args");
        }
        Namespaces.require("source namespace", check.sourceNamespace());
        Namespaces.require("destination namespace", check.destinationNamespace());
        if (!check.sourceType().equals(Intention.CONSUL)) {
            throw new RpcException("unsupported SourceType: " + GoQuote.quote(check.sourceType()));
        }
        permissions.require(Resource.SERVICE, Access.READ, check.destinationName());
        Reply<Void> confirmed = consensus.mustConfirm(request.options()) ? consensus.readIndex() : Reply.done();
        return confirmed.map(_ -> Responses.unshared(new IntentionQueryCheckResponse(allows(check, permissions))));
    }

    private boolean allows(IntentionQueryCheck check, Permissions permissions) {
        List<Intention> intentions = FindIntentions.toDestination(consensus.snapshot(), check.destinationName());
        IntentionPermissions.requireStoredDestination(
                permissions, Resource.SERVICE, check.destinationName(), intentions);
        return Intentions.isAllowed(intentions, check.sourceName(), allowByDefault);
    }
}
