package dev.praetor.agent.http.handler.agent;

import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.gossip.cluster.ForceLeave;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.error.ErrorMessages;
import dev.praetor.model.heartbeat.ForceLeaveRequest;
import dev.praetor.model.removal.RemoveRequest;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.JoinMethods;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@code PUT /v1/agent/force-leave/<node>}: marks a failed member as left (http-api.md row 52). A live member refutes
 * it. A server searches the LAN and WAN pools, a client only the LAN pool.
 *
 * @param enrollment revokes pruned nodes; null unless {@code init} or {@code join} set up this agent
 */
public record ForceLeaveHandler(
        CommonParameters parameters,
        AgentDescription agent,
        RemoteMembers remote,
        @Nullable Router enrollment) implements Handler {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    @Override
    public Reply<Response> handle(Request request) {
        parameters.rejectPartition(request);
        boolean prune = request.parameters().hasDestructive("prune");
        boolean wan = request.parameters().hasDestructive("wan");
        if (wan && !agent.server()) {
            throw new HttpError(500, "Must be a server to force-leave a node from the WAN cluster");
        }
        String name = request.argumentText();
        String pool = wan ? "(WAN) " : "";
        LOG.atInfo().addKeyValue("node", name).log("{}Force leaving node", pool);
        ForceLeave forceLeave = new ForceLeave(agent.pools(), agent.node().datacenter());
        Reply<Boolean> left;
        if (wan) {
            left = forceLeave.inWanPool(name, prune);
        } else if (prune && enrollment != null) {
            left = revokeAndPrune(enrollment, forceLeave, request);
        } else {
            left = leave(forceLeave, request, prune);
        }
        return left.map(found -> {
            if (found) {
                return Response.empty();
            }
            // Consul omits the name from this message for the WAN pool.
            String message = "agent: No node found with name '" + (wan ? "" : name) + "'";
            LOG.atWarn().addKeyValue("node", name).addKeyValue("error", message).log("{}Failed to remove node", pool);
            throw new HttpError(500, message);
        });
    }

    /** Revokes first, while the leader can still tell whether the node is alive. Pruning in a pool needs no leader. */
    private Reply<Boolean> revokeAndPrune(Router router, ForceLeave forceLeave, Request request) {
        String name = request.argumentText();
        RemoveRequest removal = new RemoveRequest(
                agent.node().datacenter(), name, "", false, new WriteRequest(parameters.token(request)));
        return router.call(JoinMethods.REMOVE, removal, parameters.caller(request))
                .map(RpcResponse::value)
                .otherwise(cause -> switch (ErrorCode.of(cause)) {
                    case CONFLICT -> Reply.failed(new HttpError(409, ErrorMessages.original(cause)));
                    case PERMISSION_DENIED, TOKEN_NOT_FOUND, TOKEN_UNVERIFIED -> Reply.failed(cause);
                    default -> leave(forceLeave, request, true).then(_ -> Reply.failed(notRevoked(cause)));
                })
                .then(revoked -> leave(forceLeave, request, true).map(found -> found || revoked));
    }

    private Reply<Boolean> leave(ForceLeave local, Request request, boolean prune) {
        WriteRequest token = new WriteRequest(parameters.token(request));
        return remote.forceLeave(
                local, new ForceLeaveRequest("", request.argumentText(), prune, token), parameters.caller(request));
    }

    private static HttpError notRevoked(Throwable cause) {
        return new HttpError(
                500,
                "Pruned the node, but failed to revoke its certificate; try again when the servers are upgraded and"
                        + " have a leader: "
                        + cause.getMessage());
    }
}
