package dev.praetor.server.endpoint.operator;

import dev.praetor.base.reply.Reply;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.model.operator.AutopilotHealth;
import dev.praetor.model.operator.AutopilotServer;
import dev.praetor.model.operator.AutopilotServerState;
import dev.praetor.model.operator.AutopilotServerStats;
import dev.praetor.model.operator.AutopilotState;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.wire.GoTime;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.autopilot.Autopilot;
import dev.praetor.server.autopilot.AutopilotOverview;
import dev.praetor.server.autopilot.KnownServer;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Responses;
import java.util.Map;
import java.util.TreeMap;

/** Polls all servers and returns autopilot's full state (http-api.md row 122). */
public record OperatorAutopilotState(Autopilot autopilot) implements ServiceMethod<DCSpecificRequest, AutopilotState> {

    @Override
    public Reply<RpcResponse<AutopilotState>> call(DCSpecificRequest request, Permissions permissions) {
        return autopilot.pollNow().map(this::toResponse);
    }

    private RpcResponse<AutopilotState> toResponse(AutopilotOverview overview) {
        Map<String, AutopilotServerState> servers = new TreeMap<>();
        overview.servers()
                .forEach((id, server) ->
                        servers.put(id, state(server, overview.nodeType(server), autopilot.meta(server.known()))));
        return Responses.unshared(new AutopilotState(
                overview.healthy(),
                overview.failureTolerance(),
                servers,
                overview.leader(),
                overview.voters(),
                autopilot.conflictingClusters()));
    }

    private static AutopilotServerState state(
            AutopilotOverview.Server server, String nodeType, Map<String, String> meta) {
        KnownServer known = server.known();
        return new AutopilotServerState(
                new AutopilotServer(
                        known.id(),
                        known.name(),
                        known.address(),
                        status(known.status()),
                        known.version(),
                        meta,
                        known.raftVersion(),
                        server.role().equals("leader"),
                        nodeType),
                server.role(),
                new AutopilotServerStats(
                        server.stats().lastContact(),
                        server.stats().lastTerm(),
                        server.stats().lastIndex()),
                new AutopilotHealth(server.healthy(), GoTime.encode(server.stableSince())),
                server.missingFeatures().isEmpty() ? null : server.missingFeatures(),
                known.zone().isEmpty() ? null : known.zone());
    }

    private static String status(MemberStatus status) {
        return switch (status) {
            case NONE -> "unknown";
            case ALIVE -> "alive";
            case LEAVING -> "leaving";
            case LEFT -> "left";
            case FAILED -> "failed";
        };
    }
}
