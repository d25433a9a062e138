package dev.praetor.server.heartbeat;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.heartbeat.AgentReports;
import dev.praetor.protocol.HeartbeatMethods;
import dev.praetor.protocol.RpcException;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.route.PeerCalls;
import java.time.Duration;

/** Both ends of a report to the leader, and its authentication. The leader calls itself directly. Thread-safe. */
record ReportCalls(ServerContext context, LivenessTask task, PeerCalls peers) {

    private static final Duration CONFIRM_TIMEOUT = Duration.ofSeconds(5);

    Reply<Boolean> send(String leader, AgentReports reports, Duration timeout) {
        return leader.equals(context.settings().nodeId())
                ? task.report(reports)
                : peers.call(leader, HeartbeatMethods.REPORT, reports, timeout);
    }

    Reply<Boolean> receive(AgentReports reports) {
        if (!reports.first()) {
            return task.report(reports);
        }
        return peers.confirm(HeartbeatMethods.CONFIRM, reports.session(), CONFIRM_TIMEOUT)
                .then(confirmed -> confirmed ? task.report(reports) : Reply.failed(notFromPeer()));
    }

    private static RpcException notFromPeer() {
        return new RpcException("only a Raft peer may report agents");
    }
}
