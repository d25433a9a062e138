package dev.praetor.server.endpoint.operator;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.operator.AutopilotSetConfigRequest;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.state.modules.MessageType;

/**
 * Replaces the autopilot configuration. With check-and-set, returns whether it succeeded; otherwise returns false
 * (wire-rpc.md section 5).
 */
public record OperatorAutopilotSetConfiguration(Proposals proposals)
        implements ServiceMethod<AutopilotSetConfigRequest, Boolean> {

    @Override
    public Reply<RpcResponse<Boolean>> call(AutopilotSetConfigRequest request, Permissions permissions) {
        AutopilotSetConfigRequest command = new AutopilotSetConfigRequest(
                request.datacenter(), request.config(), request.cas(), Responses.NO_TOKEN);
        return proposals
                .propose(MessageType.AUTOPILOT, command, "raft apply failed: ")
                .map(applied -> Responses.unshared(applied.result() instanceof Boolean succeeded && succeeded));
    }
}
