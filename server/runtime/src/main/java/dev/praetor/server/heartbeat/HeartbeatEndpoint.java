package dev.praetor.server.heartbeat;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.heartbeat.AgentDetails;
import dev.praetor.model.heartbeat.HeartbeatRequest;
import dev.praetor.model.heartbeat.HeartbeatResponse;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.join.JoinTables;
import dev.praetor.state.table.Names;

/** Checks a heartbeat before it counts. Thread-safe. */
record HeartbeatEndpoint(HeartbeatTokens tokens, AgentRules rules, ProcessAdmission admission)
        implements ServiceMethod<HeartbeatRequest, HeartbeatResponse> {

    /** @param caller has no token's permissions, because the token is resolved only if it is needed */
    @Override
    public Reply<RpcResponse<HeartbeatResponse>> call(HeartbeatRequest request, Permissions caller) {
        rules.validate(request);
        String certified = caller.certifiedNode();
        if (!certified.isEmpty() && !Names.same(certified, request.agent().name())) {
            throw new RpcException(
                    ErrorCode.PERMISSION_DENIED,
                    "Permission denied: the certificate of node " + GoQuote.quote(certified)
                            + " cannot send another node's heartbeats");
        }
        Reply<HeartbeatResponse> reply = !certified.isEmpty() && isCertificateEnough(request.agent())
                ? Reply.defer(() -> receive(request))
                : tokens.guard(request, () -> receive(request));
        return reply.map(Responses::unshared);
    }

    /**
     * A revoked certificate's connection is closed, but a node that this server does not know yet needs its token. So does
     * one with another node's ID, because registering it would remove that node.
     */
    private boolean isCertificateEnough(AgentDetails agent) {
        StateSnapshot state = rules.consensus().snapshot();
        Node holder = CatalogReads.nodeById(state, agent.id());
        return JoinTables.node(state, agent.name()) != null
                && (holder == null || Names.same(holder.node(), agent.name()));
    }

    private Reply<HeartbeatResponse> receive(HeartbeatRequest request) {
        AgentDetails agent = request.agent();
        String objection = rules.members().isAlive(agent) ? null : rules.objection(agent);
        if (objection != null) {
            throw new RpcException(objection);
        }
        return admission.receive(request);
    }
}
