package dev.praetor.server.recovery;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.recovery.RaftPosition;
import dev.praetor.model.recovery.ServerStatus;
import dev.praetor.model.request.DCSpecificRequestCodec;
import dev.praetor.protocol.RecoveryMethods;
import dev.praetor.protocol.RpcException;

/**
 * Keeps the leader from adding a server that has another history. A server of another cluster or generation would never
 * accept the log, and a server of a fork would lose its data. Thread-safe and non-blocking.
 *
 * <p>The leader queries the server itself, because gossip can be out of date. A server that has just started does not
 * gossip its cluster ID yet, so it looks like one without data.
 */
record PeerAdmission(String self, StatusClient servers) {
    /** Completes if a server may be added. */
    Reply<Void> admit(String id) {
        if (servers.position().peers().contains(id)) {
            return Reply.done();
        }
        return servers.call(id, RecoveryMethods.STATUS, DCSpecificRequestCodec.ZERO, RecoveryCoordinator.SURVEY_TIMEOUT)
                .then(status -> Reply.by(servers.executor(), servers::position).then(own -> check(id, own, status)));
    }

    private Reply<Void> check(String id, RaftPosition own, ServerStatus other) {
        if (!other.id().equals(id)) {
            throw new RpcException("its address belongs to server " + other.id());
        }
        String cluster = other.raft().cluster();
        if (!cluster.isEmpty() && !cluster.equals(own.cluster())) {
            throw new RpcException("it belongs to a different Raft cluster, " + cluster + " instead of " + own.cluster()
                    + " (see docs/operate/failures/split-cluster.md)");
        }
        if (ForkCheck.isOutdatedBy(self, own, other)) {
            throw new RpcException("it has newer Raft data than this server, which seems to run on an old copy of"
                    + " its data directory (see docs/operate/failures/damaged-files.md#old-copies)");
        }
        return Reply.done();
    }
}
