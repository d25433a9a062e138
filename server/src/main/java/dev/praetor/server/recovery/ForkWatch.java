package dev.praetor.server.recovery;

import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Forks;
import dev.praetor.consensus.QuorumRecovery;
import dev.praetor.consensus.SerialLoop;
import dev.praetor.gossip.MemberEvent;
import dev.praetor.gossip.PoolListener;
import dev.praetor.gossip.UserEvent;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.gossip.cluster.RaftClusters;
import dev.praetor.model.recovery.RaftPosition;
import dev.praetor.model.recovery.ServerStatus;
import dev.praetor.protocol.RpcException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps an old copy from adding healthy servers, and starts a repair if a {@link ForkVerdict} goes against this server.
 * It compares configurations at startup, when gossip finds a server, and while Raft rejects a leader. Thread-safe;
 * checks run one at a time on a virtual thread.
 */
final class ForkWatch implements PoolListener {
    /** Every rejected heartbeat asks for a check. */
    private static final Duration MIN_INTERVAL = Duration.ofMillis(500);

    private final String self;
    private final Consensus consensus;
    private final QuorumRecovery raft;
    private final StatusClient servers;
    private final SerialLoop loop = new SerialLoop(Thread::startVirtualThread, this::check);

    ForkWatch(String self, Consensus consensus, QuorumRecovery raft, StatusClient servers) {
        this.self = self;
        this.consensus = consensus;
        this.raft = raft;
        this.servers = servers;
    }

    void start() {
        raft.forks().beforeAdding(this::admit);
        raft.forks().onRejection(loop::wake);
        consensus.onLeadership(_ -> loop.wake());
    }

    @Override
    public void member(MemberEvent event) {
        if (event.member().tag("role").equals(Pools.SERVER_ROLE)) {
            loop.wake();
        }
    }

    @Override
    public void event(UserEvent event) {}

    private ForkVerdict verdict() {
        RaftPosition own = raft.position();
        Forks.Entry since = raft.forks().votersSince();
        return new ForkVerdict(self, own, since.term(), since.index());
    }

    /** A server that already has this cluster's ID has data, which an old copy would overwrite by adding it. */
    private Reply<Void> admit(String id) {
        ForkVerdict verdict = verdict();
        if (raft.forks().isForced()
                || !verdict.leadsAlone()
                || verdict.own().peers().contains(id)
                || servers.alive().stream()
                        .noneMatch(server -> server.id().equals(id)
                                && !server.member().tag(RaftClusters.TAG).isEmpty())) {
            return Reply.done();
        }
        Reply<StatusSurvey> sent = Reply.by(servers.executor(), () -> survey(Set.of(id)));
        return sent.then(survey -> {
            if (survey.statuses().stream().anyMatch(status -> verdict().isOutdatedBy(id, status.raft()))) {
                loop.wake();
                throw new RpcException("it has newer Raft data than this server, which seems to run on an old copy of"
                        + " its data directory (see docs/operate/failures/damaged-files.md#old-copies)");
            }
            return survey.reports().isEmpty() && survey.outdated().isEmpty()
                    ? Reply.failed(new RpcException("it has Raft data, but has not reported its status yet"))
                    : Reply.done();
        });
    }

    private StatusSurvey survey(Set<String> ids) throws InterruptedException {
        return servers.survey(ids, RecoveryCoordinator.SURVEY_TIMEOUT, _ -> false);
    }

    private void check() {
        String rejected = raft.forks().rejectedLeader();
        if (raft.forks().isForced() || (rejected.isEmpty() && !verdict().leadsAlone())) {
            return;
        }
        Set<String> ids = servers.knownServers();
        ids.remove(self);
        if (ids.isEmpty()) {
            return;
        }
        try {
            Map<String, RaftPosition> others =
                    survey(ids).statuses().stream().collect(Collectors.toMap(ServerStatus::id, ServerStatus::raft));
            List<String> majority = verdict().majority(rejected, others);
            if (!majority.isEmpty()) {
                consensus.repair("this server's Raft log conflicts with that of the majority ("
                        + majority.stream().map(servers::name).collect(Collectors.joining(", "))
                        + "), as it does when a data directory is restored from an old copy");
            }
            Thread.sleep(MIN_INTERVAL);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
