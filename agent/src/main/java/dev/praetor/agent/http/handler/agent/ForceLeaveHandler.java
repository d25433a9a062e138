package dev.praetor.agent.http.handler.agent;

import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.server.members.ForceLeave;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@code PUT /v1/agent/force-leave/<node>}: marks a failed member as left (http-api.md row 52). A live member refutes
 * it. A server searches the LAN and WAN pools, a client only the LAN pool.
 */
public final class ForceLeaveHandler implements Handler {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    private final CommonParameters parameters;
    private final AgentDescription agent;

    public ForceLeaveHandler(CommonParameters parameters, AgentDescription agent) {
        this.parameters = parameters;
        this.agent = agent;
    }

    @Override
    public Reply<Response> handle(Request request) {
        parameters.rejectPartition(request);
        boolean prune = request.parameters().has("prune");
        boolean wan = request.parameters().has("wan");
        if (wan && !agent.server()) {
            throw new HttpError(500, "Must be a server to force-leave a node from the WAN cluster");
        }
        String name = request.argumentText();
        String pool = wan ? "(WAN) " : "";
        LOG.atInfo().addKeyValue("node", name).log("{}Force leaving node", pool);
        ForceLeave forceLeave = new ForceLeave(agent.pools(), agent.node().datacenter());
        Reply<Boolean> left = wan ? forceLeave.inWanPool(name, prune) : forceLeave.inBothPools(name, prune);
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
}
