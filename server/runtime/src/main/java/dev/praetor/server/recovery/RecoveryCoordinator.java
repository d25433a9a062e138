package dev.praetor.server.recovery;

import dev.praetor.base.memory.MemoryLimitException;
import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.QuorumRecovery;
import dev.praetor.model.recovery.ClusterIds;
import dev.praetor.model.recovery.LostServer;
import dev.praetor.model.recovery.RecoveryDecision;
import dev.praetor.model.recovery.RecoveryPlan;
import dev.praetor.model.recovery.RecoveryRequest;
import dev.praetor.model.recovery.RecoveryResult;
import dev.praetor.model.recovery.ServerStatus;
import dev.praetor.model.recovery.Survivor;
import dev.praetor.protocol.RecoveryMethods;
import dev.praetor.protocol.RpcException;
import dev.praetor.rpc.RemoteException;
import dev.praetor.server.module.ServerContext;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/** Plans and starts recoveries from lost quorum. Thread-safe. Methods block, so call them on virtual threads. */
final class RecoveryCoordinator {
    /** A server that takes longer to respond counts as lost. */
    static final Duration SURVEY_TIMEOUT = Duration.ofSeconds(3);

    private static final Duration FORWARD_TIMEOUT = Duration.ofMinutes(10);

    /** A follower reports its leader for six heartbeat intervals after the last contact. */
    private static final int LEADER_SILENCE_HEARTBEATS = 7;

    private final ServerContext context;
    private final StatusClient servers;
    private final AtomicBoolean running = new AtomicBoolean();

    RecoveryCoordinator(ServerContext context, StatusClient servers) {
        this.context = context;
        this.servers = servers;
    }

    RecoveryPlan plan() throws InterruptedException {
        String cluster = servers.position().cluster();
        StatusSurvey survey = servers.survey(SURVEY_TIMEOUT);
        RecoveryPlan plan = RecoveryPlanner.plan(cluster, survey, servers::name);
        if (RecoveryPlanner.followerOfLostLeader(cluster, survey) == null) {
            return plan;
        }
        // Either the leader has only just stopped, or it is alive and only this server cannot reach it.
        Thread.sleep(context.consensus().heartbeatInterval().multipliedBy(LEADER_SILENCE_HEARTBEATS));
        survey = servers.survey(SURVEY_TIMEOUT);
        ServerStatus follower = RecoveryPlanner.followerOfLostLeader(cluster, survey);
        if (follower != null) {
            throw RecoveryPlanner.conflict("quorum is not lost; server " + follower.node() + " follows the leader "
                    + servers.name(follower.raft().leader()));
        }
        return RecoveryPlanner.plan(cluster, survey, servers::name);
    }

    /** Recovers here, or forwards the request to the survivor with the newest log. */
    Reply<RecoveryResult> recover(RecoveryRequest request) throws InterruptedException {
        if (!running.compareAndSet(false, true)) {
            throw RecoveryPlanner.conflict("another recovery is in progress");
        }
        try {
            Survivor leader = confirm(request).survivors().getFirst();
            if (leader.id().equals(context.settings().nodeId())) {
                return lead(request);
            }
            if (request.forwarded()) {
                throw RecoveryPlanner.conflict(
                        "the survivors disagree on which of them has the newest log; check the network between them");
            }
            return forward(request, leader);
        } finally {
            running.set(false);
        }
    }

    private RecoveryPlan confirm(RecoveryRequest request) throws InterruptedException {
        RecoveryPlan plan = plan();
        Set<String> lost = plan.lost().stream().map(LostServer::id).collect(Collectors.toCollection(TreeSet::new));
        if (!lost.equals(new TreeSet<>(Objects.requireNonNullElse(request.lost(), List.<String>of())))) {
            throw RecoveryPlanner.conflict("Lost differs from the plan, in which the lost servers are " + lost);
        }
        return plan;
    }

    private Reply<RecoveryResult> forward(RecoveryRequest request, Survivor leader) {
        RecoveryRequest forwarded =
                new RecoveryRequest(request.datacenter(), request.lost(), true, request.writeRequest());
        return servers.call(leader.id(), RecoveryMethods.RECOVER, forwarded, FORWARD_TIMEOUT)
                .otherwise(cause -> Reply.failed(
                        cause instanceof RemoteException
                                ? RpcException.from(cause)
                                : new RpcException("the recovery may have started, but server " + leader.node()
                                        + " did not confirm it: " + cause.getMessage())));
    }

    private Reply<RecoveryResult> lead(RecoveryRequest request) throws InterruptedException {
        QuorumRecovery raft = context.consensus().recovery();
        Path dataDirectory = context.settings().dataDirectory();
        if (raft == null || dataDirectory == null) {
            throw RecoveryPlanner.conflict("this server keeps its Raft log in memory");
        }
        String cluster = raft.position().cluster();
        Path snapshot = saveSnapshot(raft, new LastCopy(context, dataDirectory));
        // Servers may have returned while the snapshot was written.
        List<Survivor> survivors = confirm(request).survivors();
        if (!survivors.getFirst().id().equals(context.settings().nodeId())) {
            throw RecoveryPlanner.conflict(
                    "server " + survivors.getFirst().node() + " now has the newest log; try again");
        }
        RecoveryDecision decision = new RecoveryDecision(
                ClusterIds.next(cluster, context.tools().random()),
                context.settings().nodeId(),
                survivors.stream().map(Survivor::id).toList(),
                survivors.stream().mapToLong(Survivor::lastIndex).max().orElseThrow());
        try {
            return raft.adopt(decision)
                    .map(_ -> new RecoveryResult(context.settings().nodeName(), snapshot.toString()));
        } catch (IllegalStateException changed) {
            throw RecoveryPlanner.conflict(String.valueOf(changed.getMessage()));
        }
    }

    private Path saveSnapshot(QuorumRecovery raft, LastCopy copy) {
        try {
            return copy.save(raft.loggedState(Set.of()));
        } catch (IOException | MemoryLimitException cause) {
            throw new RpcException("the recovery did not start: failed to save a snapshot in " + copy.directory()
                    + " on server " + context.settings().nodeName() + ": " + cause.getMessage());
        }
    }
}
