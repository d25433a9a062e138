package dev.praetor.server.heartbeat;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.heartbeat.AgentReports;
import dev.praetor.model.heartbeat.ReportSession;
import dev.praetor.protocol.HeartbeatMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RpcException;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.server.cluster.ServerLinks;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.route.PeerClient;
import java.time.Duration;

/** Both ends of a report to the leader, and its authentication. The leader calls itself directly. Thread-safe. */
record ReportCalls(ServerContext context, LivenessTask task) {

    private static final Duration CONFIRM_TIMEOUT = Duration.ofSeconds(5);

    Reply<Boolean> send(String leader, AgentReports reports, Duration timeout) {
        return leader.equals(context.settings().nodeId())
                ? task.report(reports)
                : call(leader, HeartbeatMethods.REPORT, reports, timeout);
    }

    Reply<Boolean> receive(AgentReports reports) {
        if (!reports.first()) {
            return task.report(reports);
        }
        ReportSession session = reports.session();
        if (context.consensus().members().stream().noneMatch(peer -> peer.id().equals(session.server()))) {
            return Reply.failed(notFromPeer());
        }
        return call(session.server(), HeartbeatMethods.CONFIRM, session, CONFIRM_TIMEOUT)
                .then(confirmed -> confirmed ? task.report(reports) : Reply.failed(notFromPeer()));
    }

    private static RpcException notFromPeer() {
        return new RpcException("only a Raft peer may report agents");
    }

    private <Q> Reply<Boolean> call(String server, Method<Q, Boolean> method, Q request, Duration timeout) {
        ServerLinks links = context.tools().links();
        ServerAddress address = links == null ? null : links.servers().server(server);
        if (links == null || address == null) {
            return Reply.failed(new RpcException("server address is unknown"));
        }
        return new PeerClient(links.calls()).call(address, method, request, timeout);
    }
}
