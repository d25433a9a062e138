package dev.praetor.server.replicas;

import dev.praetor.base.Build;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.task.Tasks;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.recovery.StorageReport;
import dev.praetor.model.recovery.VoterState;
import dev.praetor.model.replicas.HashRequest;
import dev.praetor.model.replicas.HashResponse;
import dev.praetor.model.replicas.ReplicaResult;
import dev.praetor.server.module.ServerContext;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This server's part in every comparison: it responds with its hashes, collects the others' and acts on the verdict. Thread-safe. */
final class Participant {
    private static final Logger LOG = LoggerFactory.getLogger("agent.server.replicas");

    private final ServerContext context;
    private final Checkpoints checkpoints;
    private final Results results;
    private final Peers peers;
    private final SelfRepair repair;
    private final String incarnation =
            Long.toHexString(ThreadLocalRandom.current().nextLong());

    Participant(ServerContext context, Checkpoints checkpoints, Results results) {
        this.context = context;
        this.checkpoints = checkpoints;
        this.results = results;
        peers = new Peers(context, this::respond);
        repair = new SelfRepair(
                context, peers, new RepairLimit(context.settings().dataDirectory()));
    }

    Peers peers() {
        return peers;
    }

    /** Returns this server's progress with a checkpoint. The first call for one joins its comparison. */
    HashResponse respond(HashRequest request) {
        String id = context.settings().nodeId();
        Consensus consensus = context.consensus();
        StorageReport storage = consensus.storageReport();
        VoterState state = VoterState.of(storage);
        if (!state.storesEntries()) {
            return HashResponse.failed(id, storage.isRepairing() ? "it is being repaired" : "its disk has stalled");
        }
        boolean slow = state == VoterState.SLOW;
        String version = Build.current().label();
        boolean ready =
                !repair.isPending() && (consensus.leadership().leaderId().equals(id) || consensus.hasCaughtUp());
        HashJob job = checkpoints.find(request.checkpoint());
        if (job == null) {
            return new HashResponse(id, version, incarnation, ready, false, null, "", false, slow);
        }
        if (request.hurried()) {
            job.hurry();
        }
        join(job);
        return new HashResponse(
                id, version, incarnation, ready, true, job.hashes(), job.error(), job.isConcluded(), slow);
    }

    /** Starts to hash and to collect hashes. Idempotent. */
    void join(HashJob job) {
        if (job.start()) {
            peers.collect(job).whenDone(outcome -> {
                if (outcome instanceof Outcome.Success<List<Replica>>(List<Replica> replicas)) {
                    Tasks.run("replica_verdict", () -> conclude(job, replicas));
                }
                job.conclude();
            });
        }
    }

    private void conclude(HashJob job, List<Replica> replicas) {
        results.add(job.index(), replicas);
        Verdict verdict = new Verdict(replicas);
        LOG.atDebug()
                .addKeyValue("index", job.index())
                .addKeyValue("status", verdict.status())
                .log("compared the replicas");
        if (!job.error().isEmpty()) {
            LOG.warn("this server's state was not compared with the others', because {}", job.error());
        }
        for (ReplicaResult result : verdict.results()) {
            if (!result.tables().isEmpty()) {
                LOG.atError()
                        .addKeyValue("server", result.node())
                        .addKeyValue("tables", String.join(",", result.tables()))
                        .addKeyValue("index", job.index())
                        .log(
                                result.is(ReplicaResult.DIFFERS)
                                        ? "a server's state differs from the majority's"
                                        : "the servers' states differ, and no majority agrees; run praetor doctor");
            }
        }
        verdict.result(context.settings().nodeId()).ifPresent(own -> repair.consider(job, own));
    }
}
