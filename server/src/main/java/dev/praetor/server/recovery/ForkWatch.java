package dev.praetor.server.recovery;

import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.QuorumRecovery;
import dev.praetor.consensus.SerialLoop;
import dev.praetor.gossip.MemberEvent;
import dev.praetor.gossip.PoolListener;
import dev.praetor.gossip.UserEvent;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.model.recovery.RaftPosition;
import dev.praetor.model.recovery.ServerStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Starts a repair if a {@link ForkVerdict} goes against this server. It compares configurations at startup, when gossip
 * finds a server, and while Raft rejects a leader. Thread-safe; checks run one at a time on a virtual thread.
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

    private void check() {
        RaftPosition before = raft.position();
        String rejected = raft.forks().rejectedLeader();
        if (raft.forks().isForced() || (rejected.isEmpty() && !ForkVerdict.leadsAlone(self, before))) {
            return;
        }
        Set<String> ids = servers.knownServers();
        ids.remove(self);
        if (ids.isEmpty()) {
            return;
        }
        try {
            Map<String, RaftPosition> others =
                    servers.survey(ids, RecoveryCoordinator.SURVEY_TIMEOUT, _ -> false).statuses().stream()
                            .collect(Collectors.toMap(ServerStatus::id, ServerStatus::raft));
            RaftPosition after = raft.position();
            List<String> majority = ForkVerdict.majority(self, after, rejected, others);
            if (!majority.isEmpty()
                    && before.voters().equals(after.voters())
                    && before.oldVoters().equals(after.oldVoters())) {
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
