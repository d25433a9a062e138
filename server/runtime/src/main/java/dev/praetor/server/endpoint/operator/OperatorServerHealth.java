package dev.praetor.server.endpoint.operator;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.operator.AutopilotHealthReply;
import dev.praetor.model.operator.AutopilotServerHealth;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.wire.GoTime;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.autopilot.Autopilot;
import dev.praetor.server.autopilot.AutopilotOverview;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Responses;
import java.util.List;

/** Polls all servers and reports their health (http-api.md row 121). */
public record OperatorServerHealth(Autopilot autopilot)
        implements ServiceMethod<DCSpecificRequest, AutopilotHealthReply> {

    @Override
    public Reply<RpcResponse<AutopilotHealthReply>> call(DCSpecificRequest request, Permissions permissions) {
        return autopilot.pollNow().map(this::toResponse);
    }

    private RpcResponse<AutopilotHealthReply> toResponse(AutopilotOverview overview) {
        List<AutopilotServerHealth> servers = overview.servers().values().stream()
                .map(OperatorServerHealth::health)
                .toList();
        return Responses.unshared(new AutopilotHealthReply(
                overview.healthy(), overview.failureTolerance(), servers, autopilot.conflictingClusters()));
    }

    private static AutopilotServerHealth health(AutopilotOverview.Server server) {
        return new AutopilotServerHealth(
                server.known().id(),
                server.known().name(),
                server.known().address(),
                server.known().status().number(),
                server.known().version(),
                server.role().equals("leader"),
                server.stats().lastContact(),
                server.stats().lastTerm(),
                server.stats().lastIndex(),
                server.healthy(),
                server.isVoter(),
                GoTime.encode(server.stableSince()),
                server.missingFeatures().isEmpty() ? null : server.missingFeatures());
    }
}
