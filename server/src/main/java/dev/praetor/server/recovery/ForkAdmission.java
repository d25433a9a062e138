package dev.praetor.server.recovery;

import dev.praetor.base.reply.Reply;
import dev.praetor.gossip.cluster.RaftClusters;
import dev.praetor.model.recovery.RaftPosition;
import dev.praetor.protocol.RpcException;
import java.util.Set;

/** Keeps a sole voter from adding a server of a fork, whose data it would overwrite. Thread-safe and non-blocking. */
record ForkAdmission(String self, StatusClient servers) {
    /** Completes if a server may be added. One that gossips no cluster ID has no data to lose. */
    Reply<Void> admit(String id) {
        RaftPosition own = servers.position();
        if (!ForkCheck.leadsAlone(self, own)
                || own.peers().contains(id)
                || servers.alive().stream()
                        .noneMatch(server -> server.id().equals(id)
                                && !server.member().tag(RaftClusters.TAG).isEmpty())) {
            return Reply.done();
        }
        Reply<StatusSurvey> sent = Reply.by(
                servers.executor(), () -> servers.survey(Set.of(id), RecoveryCoordinator.SURVEY_TIMEOUT, _ -> false));
        return sent.then(survey -> {
            if (survey.statuses().stream().anyMatch(other -> ForkCheck.isOutdatedBy(self, servers.position(), other))) {
                throw new RpcException("it has newer Raft data than this server, which seems to run on an old copy of"
                        + " its data directory (see docs/operate/failures/damaged-files.md#old-copies)");
            }
            return survey.reports().isEmpty() && survey.outdated().isEmpty()
                    ? Reply.failed(new RpcException("it has Raft data, but has not reported its status yet"))
                    : Reply.done();
        });
    }
}
