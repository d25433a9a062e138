package dev.praetor.server.endpoint.operator;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.operator.AutopilotConfig;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.server.auth.Permissions;
import dev.praetor.server.autopilot.Autopilot;
import dev.praetor.server.endpoint.Answers;
import dev.praetor.server.route.RpcResponse;
import dev.praetor.server.route.ServiceMethod;

/** Returns the autopilot configuration. */
public record OperatorAutopilotGetConfiguration(Autopilot autopilot)
        implements ServiceMethod<DCSpecificRequest, AutopilotConfig> {

    @Override
    public Reply<RpcResponse<AutopilotConfig>> call(DCSpecificRequest request, Permissions rights) {
        return Reply.of(Answers.own(autopilot.config()));
    }
}
