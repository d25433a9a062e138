package dev.praetor.server.endpoint.operator;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.operator.AutopilotConfig;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.autopilot.Autopilot;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Responses;

/** Returns the autopilot configuration. */
public record OperatorAutopilotGetConfiguration(Autopilot autopilot)
        implements ServiceMethod<DCSpecificRequest, AutopilotConfig> {

    @Override
    public Reply<RpcResponse<AutopilotConfig>> call(DCSpecificRequest request, Permissions permissions) {
        return Reply.of(Responses.unshared(autopilot.config()));
    }
}
