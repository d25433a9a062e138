package dev.praetor.server.endpoint.agentless;

import dev.praetor.base.reply.Reply;
import dev.praetor.check.CheckRules;
import dev.praetor.model.agentless.CheckHeartbeat;
import dev.praetor.model.history.Author;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.agentless.CheckTracker;
import dev.praetor.server.auth.Authors;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.RecentLeadership;
import dev.praetor.server.endpoint.Responses;

/** Receives the heartbeat of a cluster-owned TTL check. */
record AgentlessUpdate(CheckTracker tracker, RecentLeadership leadership)
        implements ServiceMethod<CheckHeartbeat, Boolean> {

    @Override
    public Reply<RpcResponse<Boolean>> call(CheckHeartbeat request, Permissions permissions) {
        if (!CheckRules.isExplicitStatus(request.status())) {
            throw new RpcException("Invalid check status: '" + request.status() + "'");
        }
        return tracker.heartbeat(
                        request,
                        state -> OwnedPermissions.requireCheck(permissions, state, request.checkId()),
                        () -> Authors.of(permissions, Author.REQUEST))
                .then(exists -> leadership.confirm().map(_ -> Responses.unshared(exists)));
    }
}
